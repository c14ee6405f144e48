package io.spike.nexus.secret;

import io.spike.api.LoginResult;
import io.spike.api.PublishedCredential;
import io.spike.api.Rotation;
import io.spike.api.RotationRule;
import io.spike.api.RotationVerification;
import io.spike.nexus.log.Clocks;
import io.spike.store.metadata.StoredLoginTest;
import io.spike.store.metadata.StoredRotation;
import io.spike.store.tenant.TenantPath;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/** Describes a stored rotation rule at one moment. Times are in nanoseconds since 1970. */
final class RotationStatus {
  /** How late a controller may be before the rule is overdue. */
  private static final long GRACE = Duration.ofMinutes(10).toNanos();

  private final String path;
  private final StoredRotation stored;
  private final RotationRule rule;
  private final SecretState secret;
  private final LiveCredentials credentials;
  private final RotationBlock block;
  private final long now;

  private record Summary(Rotation.State state, String error) {}

  RotationStatus(String path, StoredRotation stored, SecretState secret) {
    this.path = path;
    this.stored = stored;
    this.rule = stored.rule();
    this.secret = secret;
    this.credentials = new LiveCredentials(stored, secret);
    this.block = RotationBlock.of(stored, secret);
    this.now = secret.time();
  }

  Rotation describe() {
    RotationVerification verification = secret.related().loginTest(TenantPath.parse(path).path())
        .filter(_ -> !rule.target().isEmpty() || !rule.derivedKeys().isEmpty())
        .map(test -> verification(test.under(stored, secret.origin().restoreSequence()))).orElse(null);
    Summary summary = summarize(verification);
    // Without a next attempt, no version of the controller changes the target.
    return new Rotation(path, rule, summary.state, time(stored.rotatedAt()), stored.publishedVersion(),
        credentials.oldestValidVersion(), time(stored.dueAt()),
        time(isLive() && block == RotationBlock.NONE ? stored.nextAttempt(now) : 0), stored.lastRequest(),
        stored.completedRequest(), stored.isRevocationRequested(), stored.id(), stored.failures(), summary.error,
        block == RotationBlock.RESTORE, verification);
  }

  private boolean isLive() {
    return secret.currentVersionNumber() != 0;
  }

  private RotationVerification verification(StoredLoginTest test) {
    List<SecretState> derived = rule.derivedPaths().stream().map(secret.related()::secret).toList();
    LoginResult login = test
        .resultFor(secret.currentVersionNumber(), derived.stream().map(SecretState::currentVersionNumber).toList())
        .orElse(null);
    long restoreTime = secret.origin().restoreTime();
    long lastChange = LongStream.concat(derived.stream().mapToLong(SecretState::updatedTime),
        LongStream.of(secret.updatedTime(), stored.activatedAt(), stored.changedAt(), test.requestedAt(), restoreTime))
        .max().orElseThrow();
    long newest = secret.selectedVersionNumber(VersionSelection.NEWEST);
    // A repeated import would refuse a secret that the controller has changed. Its older versions have dead passwords.
    boolean isImported = secret.version(VersionSelection.NEWEST, 0)
        .filter(version -> secret.related().isImported(version.stored(), secret.metadataSequence())).isPresent();
    boolean isPartlyImported = isImported && newest < Math.max(stored.examinedVersion(), stored.publishedVersion());
    boolean isReadOnly = isImported || block != RotationBlock.NONE;
    // A version that was written and deleted again leaves the result valid, but still has to be examined.
    boolean hasUnexamined = login != null && login.outcome() == LoginResult.Outcome.ACCEPTED && !isReadOnly
        && credentials.isTracked() && newest > stored.examinedVersion();
    long due = login == null || hasUnexamined ? Math.min(lastChange, now) : test.nextTest();
    boolean mayTest = due != 0 && !isPartlyImported && isLive() && !stored.isRunning()
        && block != RotationBlock.REHEARSAL;
    return new RotationVerification(login, time(login == null ? 0 : test.time()),
        time(mayTest ? due : 0), test.requestedAt() != 0,
        login == null ? "" : test.derivedError(), credentials.examinedVersion(),
        isReadOnly ? inheritedCredentials(login) : stored.credentials(),
        stored.warnings(),
        !rule.target().isEmpty() && Math.max(stored.createdAt(), stored.revokedAt()) < restoreTime, isReadOnly);
  }

  /** The cluster that tested these credentials may have ended them since, so only a test in this cluster counts. */
  private List<PublishedCredential> inheritedCredentials(@Nullable LoginResult login) {
    long accepted = login != null && login.outcome() == LoginResult.Outcome.ACCEPTED ? login.version() : 0;
    return stored.credentials().stream()
        .map(each -> each.state() == PublishedCredential.State.WORKING && !each.covers(accepted)
            ? each.withState(PublishedCredential.State.UNTESTED, "")
            : each)
        .toList();
  }

  private Summary summarize(@Nullable RotationVerification verification) {
    if (block != RotationBlock.NONE) {
      return new Summary(isLive() && block == RotationBlock.RESTORE ? Rotation.State.OVERDUE : Rotation.State.PAUSED,
          block.message);
    }
    if (!isLive()) {
      return credentials.hasKnownLogin()
          ? new Summary(Rotation.State.FAILED, "the secret has no current version, but its credential was not revoked; "
              + "undelete or write it, and run 'spike secret rotate --revoke'")
          : new Summary(Rotation.State.PAUSED, stored.error());
    }
    Summary rotation = new Summary(rotationState(), stored.error());
    return verification == null || (rotation.state != Rotation.State.OK && rotation.state != Rotation.State.DUE)
        ? rotation
        : testProblem(verification).orElse(rotation);
  }

  private Rotation.State rotationState() {
    if (stored.failures() > 0) {
      return Rotation.State.FAILED;
    }
    if (stored.isRunning() || stored.isRequested()) {
      return now > stored.nextAttempt(now) + GRACE
          ? Rotation.State.OVERDUE
          : stored.isRunning() ? Rotation.State.RUNNING : Rotation.State.REQUESTED;
    }
    if (stored.dueAt() == 0 || stored.dueAt() > now) {
      return Rotation.State.OK;
    }
    long latest = stored.dueAt()
        + (secret.hasUnsettledRotation() ? TimeUnit.SECONDS.toNanos(rule.maxWaitSeconds()) : 0);
    return now > stored.nextOpen(latest) + GRACE ? Rotation.State.OVERDUE : Rotation.State.DUE;
  }

  private Optional<Summary> testProblem(RotationVerification verification) {
    LoginResult login = verification.login();
    String failure = login == null ? "" : switch (login.outcome()) {
      case ACCEPTED -> verification.derivedError();
      case REJECTED -> "the target rejected version " + login.version() + " (" + login.error()
          + "); run 'spike secret rotate', or correct it at the target and run 'spike secret rotation test'";
      case UNREACHABLE -> "the target is unreachable: " + login.error();
      case NOT_TESTED -> "cannot test version " + login.version() + ": " + login.error();
    };
    if (!failure.isEmpty()) {
      return Optional.of(new Summary(Rotation.State.FAILED, failure));
    }
    List<String> survivors = credentials.survivedRevocation().stream().map(PublishedCredential::label).toList();
    if (!survivors.isEmpty()) {
      return Optional.of(new Summary(Rotation.State.FAILED, "the revocation did not cover "
          + String.join(", ", survivors)
          + "; see the warnings of 'spike secret rotation get'"));
    }
    Instant next = verification.nextTest();
    if (next != null && now > Clocks.nanos(next) + GRACE) {
      return Optional.of(new Summary(Rotation.State.OVERDUE,
          "the credential has not been tested in time; check that a controller runs and may read this secret"));
    }
    return login == null ? Optional.of(new Summary(Rotation.State.DUE, "")) : Optional.empty();
  }

  private static @Nullable Instant time(long nanos) {
    return nanos == 0 ? null : Clocks.instant(nanos);
  }
}
