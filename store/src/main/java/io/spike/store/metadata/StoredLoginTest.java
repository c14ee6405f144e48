package io.spike.store.metadata;

import io.spike.api.Backoff;
import io.spike.api.LoginResult;
import io.spike.api.RotationObservation;
import io.spike.store.proto.RotationTest;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * The last test of a rotation rule, with its transitions. It is a temporary record of its own, because a secret's
 * metadata is kept forever. Immutable. Times are in nanoseconds since 1970.
 */
public final class StoredLoginTest {
  public static final StoredLoginTest NONE = new StoredLoginTest(RotationTest.newBuilder());
  private static final Backoff BACKOFF = Backoff.of(Duration.ofSeconds(10), RotationObservation.MAX_INTERVAL);

  private final RotationTest message;

  private StoredLoginTest(RotationTest.Builder message) {
    this.message = message.build();
  }

  static StoredLoginTest decode(byte[] content) throws IOException {
    return new StoredLoginTest(RotationTest.parseFrom(content).toBuilder());
  }

  byte[] encode() {
    return message.toByteArray();
  }

  /** Drops everything that belongs to an earlier rule, or to the cluster from which this one was restored. */
  public StoredLoginTest under(StoredRotation rule, long restoreSequence) {
    return message.getRuleChanged() == rule.changedAt() && message.getRestoreSequence() == restoreSequence
        ? this
        : new StoredLoginTest(cleared().setRuleChanged(rule.changedAt()).setRestoreSequence(restoreSequence));
  }

  private RotationTest.Builder cleared() {
    return RotationTest.newBuilder().setRuleChanged(message.getRuleChanged())
        .setRestoreSequence(message.getRestoreSequence()).setTester(message.getTester());
  }

  public StoredLoginTest requested(long now) {
    return new StoredLoginTest(cleared().setRequested(now));
  }

  public StoredLoginTest started(String tester, String id, long leasedUntil) {
    return new StoredLoginTest(message.toBuilder().setTester(tester).setClaim(id).setLeasedUntil(leasedUntil));
  }

  public StoredLoginTest finished(String tester, RotationObservation found, long now) {
    LoginResult login = found.login();
    boolean isHealthy = login.outcome() == LoginResult.Outcome.ACCEPTED && found.derivedError().isEmpty();
    long wait = Math.min(TimeUnit.SECONDS.toNanos(found.intervalSeconds()),
        isHealthy ? Long.MAX_VALUE : BACKOFF.delay(message.getFailures()).toNanos());
    return new StoredLoginTest(cleared().setTester(tester).setTime(now).setVersion(login.version())
        .setOutcome(RotationTest.Outcome.valueOf(login.outcome().name()))
        .setError(StoredRotation.shorten(login.error()))
        .addAllDerivedVersions(found.derivedVersions()).setDerivedError(StoredRotation.shorten(found.derivedError()))
        .setFailures(isHealthy ? 0 : message.getFailures() + 1)
        .setNextTest(login.outcome() == LoginResult.Outcome.REJECTED ? 0 : now + wait));
  }

  /** Adds {@link LoginResult#rejectedAt()} to a finished test. */
  public StoredLoginTest withRejectedAt(String route) {
    return new StoredLoginTest(message.toBuilder().setRejectedAt(route));
  }

  /** Empty unless it tested these versions. */
  public Optional<LoginResult> resultFor(long version, List<Long> derivedVersions) {
    return message.getTime() != 0 && message.getVersion() == version
        && (message.getDerivedVersionsCount() == 0 || message.getDerivedVersionsList().equals(derivedVersions))
            ? Optional.of(
                new LoginResult(LoginResult.Outcome.valueOf(message.getOutcome().name()), version, message.getError(),
                    message.getRejectedAt()))
            : Optional.empty();
  }

  public boolean isInProgress(String id) {
    return message.getClaim().equals(id);
  }

  public long time() {
    return message.getTime();
  }

  /** 0 after a rejection. */
  public long nextTest() {
    return message.getNextTest();
  }

  public long leasedUntil() {
    return message.getLeasedUntil();
  }

  /** 0 without an open request. */
  public long requestedAt() {
    return message.getRequested();
  }

  public String derivedError() {
    return message.getDerivedError();
  }

  /** The controller's SPIFFE ID. */
  public String tester() {
    return message.getTester();
  }
}
