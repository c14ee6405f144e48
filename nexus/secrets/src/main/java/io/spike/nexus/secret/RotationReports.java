package io.spike.nexus.secret;

import io.spike.api.ErrorCode;
import io.spike.api.LoginResult;
import io.spike.api.Rotation;
import io.spike.api.RotationObservation;
import io.spike.api.RotationReportRequest;
import io.spike.api.RotationResponse;
import io.spike.api.RotationTestReport;
import io.spike.api.RotationVerification;
import io.spike.nexus.access.Operation;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Failure;
import io.spike.nexus.call.Result;
import io.spike.store.metadata.StoredRotation;
import io.spike.store.tenant.TenantPath;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Records what rotation controllers do and find. Thread-safe. */
public final class RotationReports {
  private final RotationRecords records;

  public RotationReports(RotationRecords records) {
    this.records = records;
  }

  public Result<RotationResponse> rotation(Call call, RotationReportRequest report) throws Exception {
    RotationObservation found = report.observation();
    SecretState secret = findForController(call, report.path(), found);
    long now = secret.time();
    Rotation seen = secret.rotation(report.path());
    // First, so that whoever waits for the rotation sees its test. Every controller logs in before it publishes.
    if (report.event() == RotationReportRequest.Event.FINISH && seen != null
        && !seen.id().isEmpty() && seen.id().equals(report.id())
        && (found != null || seen.rule().derivedKeys().isEmpty())) {
      RotationObservation tested = found != null
          ? found
          : RotationObservation.of(new LoginResult(LoginResult.Outcome.ACCEPTED, report.version(), ""),
              RotationObservation.DEFAULT_INTERVAL);
      records.changeTest(call, report.path(), old -> old.finished(call.principal().toString(), tested, now));
    }
    return records.changeRule(call, report.path(), report, old -> {
      requireCurrent(old.id().equals(report.id()) && RotationBlock.of(old, secret) == RotationBlock.NONE);
      return switch (report.event()) {
        case START -> {
          requireCurrent(old.canStart(now) && report.version() == secret.currentVersionNumber());
          if (!report.observes() && !old.rule().derivedKeys().isEmpty()) {
            throw Failure.badRequest("this controller would not update the rule's derived keys; upgrade it");
          }
          yield old.started(now, Duration.ofSeconds(report.leaseSeconds())).withUntestedUsers(report.affectedUsers());
        }
        case FINISH -> {
          requireCurrent(old.isRunning());
          yield found == null
              ? old.finished(now, report.version(), report.keepsPrevious())
              : old.finished(now, report.version(), report.keepsPrevious(), found);
        }
        case FAIL -> {
          requireCurrent(old.isRunning() || old.canStart(now));
          yield old.failed(now, report.error());
        }
      };
    });
  }

  public Result<RotationResponse> test(Call call, RotationTestReport report) throws Exception {
    String path = report.path();
    String tester = call.principal().toString();
    RotationObservation found = report.observation();
    SecretState secret = findForController(call, path, found);
    long now = secret.time();
    if (found == null) {
      return records.changeTest(call, path, old -> {
        requireCurrent(old.isInProgress(report.id()) || (old.leasedUntil() <= now && isTestDue(path)));
        return old.started(tester, report.id(), now + TimeUnit.SECONDS.toNanos(report.leaseSeconds()));
      });
    }
    StoredRotation seen = RotationRecords.requireRule(secret.metadata());
    requireCurrent(!seen.isRunning() && secret.related().loginTest(TenantPath.parse(path).path()).orElseThrow()
        .under(seen, secret.origin().restoreSequence()).isInProgress(report.id()));
    // Metadata is permanent, so it is written only for news.
    if (Optional.ofNullable(secret.rotation(path)).map(Rotation::verification).filter(status -> !status.readOnly())
        .isPresent()
        && !secret.metadata().withRotation(seen.observed(found)).equals(secret.metadata())) {
      records.changeRule(call, path, report, old -> {
        requireCurrent(!old.isRunning() && old.rotatedAt() == seen.rotatedAt() && old.changedAt() == seen.changedAt());
        return old.observed(found);
      });
    }
    return records.changeTest(call, path, old -> {
      requireCurrent(old.isInProgress(report.id()));
      return old.finished(tester, found, now).withRejectedAt(found.login().rejectedAt());
    });
  }

  private boolean isTestDue(String path) throws Failure {
    SecretState secret = records.latest(path);
    return Optional.ofNullable(secret.rotation(path)).map(Rotation::verification).map(RotationVerification::nextTest)
        .filter(next -> !next.isAfter(secret.instant())).isPresent();
  }

  private SecretState findForController(Call call, String path, @Nullable RotationObservation found) throws Exception {
    SecretState secret = records.find(call, path);
    // Policies from before rotation may grant execute on every path, for the cipher.
    if (!records.allows(call, Operation.SECRET_PUT, path)) {
      throw call.permissions().explainedDenial("a rotation controller also needs the write permission");
    }
    if (found != null) {
      if (!List.of("", LoginResult.AT_TARGET, LoginResult.AT_TEST_URL).contains(found.login().rejectedAt())) {
        throw Failure.badRequest("rejectedAt must be target, test-url or empty");
      }
      if (found.examinedVersion() < 0
          || found.examinedVersion() > secret.selectedVersionNumber(VersionSelection.NEWEST)) {
        throw Failure.badRequest("examinedVersion must be a version of the secret, or 0");
      }
    }
    return secret;
  }

  private static void requireCurrent(boolean isCurrent) throws Failure {
    if (!isCurrent) {
      throw Failure.of(ErrorCode.ENTITY_EXISTS, "the rotation is not due, or has changed; read its status again");
    }
  }
}
