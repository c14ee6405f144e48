package io.spike.nexus.secret;

import io.spike.api.ErrorCode;
import io.spike.api.ReadMetadataRequest;
import io.spike.api.RotateSecretRequest;
import io.spike.api.RotationReportRequest;
import io.spike.api.RotationResponse;
import io.spike.api.RotationRule;
import io.spike.api.SecretType;
import io.spike.api.SetRotationRequest;
import io.spike.nexus.access.Operation;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Failure;
import io.spike.nexus.call.Result;
import io.spike.nexus.log.LogWriter;
import io.spike.store.EventStore;
import io.spike.store.cluster.FeatureLevel;
import io.spike.store.log.LogPosition;
import io.spike.store.metadata.StoredRotation;
import io.spike.store.tenant.TenantPath;
import java.time.Duration;

/** Changes the rotation rule and status in a secret's metadata. It rotates nothing itself. Thread-safe. */
public final class RotationService {

  private static final int MAX_ERROR_LENGTH = 400;

  private final EventStore store;
  private final SecretService secrets;
  private final LogWriter writer;

  private interface Transition {
    StoredRotation apply(StoredRotation old) throws Failure;
  }

  public RotationService(EventStore store, SecretService secrets, LogWriter writer) {
    this.writer = writer;
    this.store = store;
    this.secrets = secrets;
  }

  public Result<RotationResponse> set(Call call, SetRotationRequest request) throws Exception {
    writer.awaitFeatureLevel(FeatureLevel.ROTATION_RULES, call.deadline());
    SecretState secret = find(call, request.path());
    RotationRule rule = request.rule();
    if (request.force() && !call.principal().isAdministrator()) {
      throw call.permissions().explainedDenial("only a superuser or the tenant's pilot may force this change");
    }
    if (rule != null) {
      requireLive(secret);
      if (secret.attributes().type() == SecretType.WORKLOAD) {
        throw Failure.badRequest("the rotation controller cannot read a secret that is bound to one workload; "
            + "restrict it with a policy instead");
      }
    }
    return update(call, request.path(), request, fields -> {
      StoredRotation old = fields.rotation().orElse(null);
      if (old != null && (rule == null || !isSameCredential(old.rule(), rule))) {
        requireSettled(old, request.force());
        old = old.abandoned();
      }
      return rule == null
          ? fields.withoutRotation()
          : fields.withRotation(old == null ? StoredRotation.of(rule, secret.time()) : old.withRule(rule));
    });
  }

  private static boolean isSameCredential(RotationRule a, RotationRule b) {
    return a.target().equals(b.target()) && a.keys().equals(b.keys()) && a.userKey().equals(b.userKey());
  }

  /** Without its rule, a pending credential would never be published, and a previous one would work unnoticed. */
  private static void requireSettled(StoredRotation old, boolean force) throws Failure {
    if (old.hasOtherValidCredentials() && !force) {
      throw Failure.badRequest((old.isRunning() ? "a rotation is in progress" : "the previous credential still works")
          + "; run 'spike secret rotate --revoke' first, or have an administrator use --force");
    }
  }

  public Result<RotationResponse> request(Call call, RotateSecretRequest request) throws Exception {
    SecretState secret = find(call, request.path());
    requireLive(secret);
    return change(call, request.path(), request,
        old -> unblock(old, secret).requested(secret.time(), request.revoke()));
  }

  public Result<RotationResponse> resume(Call call, ReadMetadataRequest request) throws Exception {
    SecretState secret = find(call, request.path());
    return change(call, request.path(), request, old -> unblock(old, secret));
  }

  private StoredRotation unblock(StoredRotation stored, SecretState secret) throws Failure {
    return switch (RotationBlock.of(stored, secret)) {
      case NONE -> stored;
      case RESTORE -> stored.resumed(secret.time());
      case REHEARSAL -> throw Failure.badRequest(RotationBlock.REHEARSAL.message + "; use the original cluster");
    };
  }

  public Result<RotationResponse> report(Call call, RotationReportRequest report) throws Exception {
    SecretState secret = find(call, report.path());
    // Policies from before rotation may grant execute on every path, for the cipher.
    if (!call.permissions().allows(Operation.SECRET_PUT, report.path(), store.state())) {
      throw call.permissions().explainedDenial("a rotation controller also needs the write permission");
    }
    long now = secret.time();
    return change(call, report.path(), report, old -> {
      requireCurrent(old.id().equals(report.id()) && RotationBlock.of(old, secret) == RotationBlock.NONE);
      return switch (report.event()) {
        case START -> {
          requireCurrent(old.canStart(now) && report.version() == secret.currentVersionNumber());
          yield old.started(now, Duration.ofSeconds(report.leaseSeconds()));
        }
        case FINISH -> {
          requireCurrent(old.isRunning());
          yield old.finished(now, report.version(), report.keepsPrevious());
        }
        case FAIL -> {
          requireCurrent(old.isRunning() || old.canStart(now));
          yield old.failed(now, report.error().substring(0, Math.min(report.error().length(), MAX_ERROR_LENGTH)));
        }
      };
    });
  }

  private static void requireCurrent(boolean isCurrent) throws Failure {
    if (!isCurrent) {
      throw Failure.of(ErrorCode.ENTITY_EXISTS, "the rotation is not due, or has changed; read its status again");
    }
  }

  private static void requireLive(SecretState secret) throws Failure {
    if (secret.currentVersionNumber() == 0) {
      throw Failure.badRequest("the secret has no current version; write or undelete it first");
    }
  }

  private SecretState find(Call call, String path) throws Exception {
    try (
        SecretDescription found = secrets.describe(call, TenantPath.parse(path), VersionSelection.CURRENT, 0).value()) {
      return found.secret();
    }
  }

  private Result<RotationResponse> change(Call call, String path, Record request, Transition transition)
      throws Exception {
    return update(call, path, request, fields -> fields.withRotation(transition.apply(fields.rotation().orElseThrow(
        () -> Failure.notFound(
            "the secret has no rotation rule; add one with 'spike secret rotation set', with --target for a key from a provider or database")))));
  }

  private Result<RotationResponse> update(Call call, String path, Record request, MetadataUpdate update)
      throws Exception {
    TenantPath at = TenantPath.parse(path);
    LogPosition position = secrets.updateMetadata(call, at, VersionSelection.CURRENT, update,
        new RequestDigest().addText(request));
    return new Result<>(new RotationResponse(secrets.latest(at).rotation(path), null), position);
  }
}
