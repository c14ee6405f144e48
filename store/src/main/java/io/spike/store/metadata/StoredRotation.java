package io.spike.store.metadata;

import io.spike.api.Backoff;
import io.spike.api.RotationRule;
import io.spike.store.proto.SecretTerms;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** A secret's rotation rule and status, with their transitions. Immutable. Times are in nanoseconds since 1970. */
public final class StoredRotation {

  private static final Backoff BACKOFF = Backoff.of(Duration.ofSeconds(10), Duration.ofHours(1));

  final SecretTerms.Rotation message;

  StoredRotation(SecretTerms.Rotation message) {
    this.message = message;
  }

  private StoredRotation(SecretTerms.Rotation.Builder message) {
    this(message.build());
  }

  public static StoredRotation of(RotationRule rule, long now) {
    return new StoredRotation(SecretTerms.Rotation.newBuilder().setCreated(now)).withRule(rule);
  }

  public RotationRule rule() {
    return new RotationRule(message.getTarget(), message.getKeysList(), message.getUserKey(), message.getLength(),
        message.getEverySeconds(), message.getMaxWaitSeconds());
  }

  /** Clears failures, because the change may be their remedy. */
  public StoredRotation withRule(RotationRule rule) {
    return new StoredRotation(withoutFailure().setTarget(rule.target()).clearKeys().addAllKeys(rule.keys())
        .setUserKey(rule.userKey()).setLength((int) rule.length()).setEverySeconds(rule.everySeconds())
        .setMaxWaitSeconds(rule.maxWaitSeconds()));
  }

  /** Forgets the rotation in progress and the earlier credentials, for a rule with another target or other keys. */
  public StoredRotation abandoned() {
    return new StoredRotation(
        message.toBuilder().clearStarted().clearLeasedUntil().clearOldestValidVersion().clearVersion());
  }

  /** Ends a backoff, so that the requester gets a new result. */
  public StoredRotation requested(long now, boolean revoke) {
    long number = message.getLastRequest() + 1;
    return new StoredRotation(message.toBuilder().setLastRequest(number).clearRetryAt()
        .setRequested(isRequested() ? message.getRequested() : now)
        .setLastRevocationRequest(revoke ? number : message.getLastRevocationRequest()));
  }

  /** Advances {@link #activatedAt} without requesting a rotation. */
  public StoredRotation resumed(long now) {
    return new StoredRotation(message.toBuilder().setRequested(now));
  }

  /** When the rule was last created, requested, resumed or carried out. */
  public long activatedAt() {
    return Math.max(message.getCreated(), message.getRequested());
  }

  /** From here on, the target may accept more credentials than the current one. */
  public StoredRotation started(long now, Duration lease) {
    SecretTerms.Rotation.Builder next = message.toBuilder().setLeasedUntil(lease.isZero() ? 0 : now + lease.toNanos());
    if (!isRunning()) {
      next.setStarted(now).setStartedRequest(message.getLastRequest());
      if (!message.getTarget().isEmpty() && message.getOldestValidVersion() == 0) {
        next.setOldestValidVersion(firstVersionOfCurrentCredential());
      }
    }
    return new StoredRotation(next);
  }

  public StoredRotation finished(long now, long version, boolean keepsPrevious) {
    return new StoredRotation(withoutFailure().clearStarted().clearLeasedUntil().setRotated(now).setVersion(version)
        .setCompletedRequest(message.getStartedRequest()).setRequested(now)
        .setOldestValidVersion(keepsPrevious ? firstVersionOfCurrentCredential() : 0));
  }

  /** A rotation in progress stays so, because its pending value may already be the one that works. */
  public StoredRotation failed(long now, String error) {
    return new StoredRotation(message.toBuilder().setFailures(message.getFailures() + 1).setError(error)
        .clearLeasedUntil().setRetryAt(now + BACKOFF.delay(message.getFailures()).toNanos()));
  }

  private SecretTerms.Rotation.Builder withoutFailure() {
    return message.toBuilder().clearFailures().clearError().clearRetryAt();
  }

  private long firstVersionOfCurrentCredential() {
    return Math.max(message.getVersion(), 1);
  }

  public boolean isRunning() {
    return message.getStarted() != 0;
  }

  public boolean isRequested() {
    return message.getLastRequest() > message.getCompletedRequest();
  }

  /** Identifies the rotation in progress; empty if there is none. */
  public String id() {
    return isRunning() ? Long.toString(message.getStarted()) : "";
  }

  /** Whether a target may accept credentials other than the current one. */
  public boolean hasOtherValidCredentials() {
    return message.getOldestValidVersion() != 0;
  }

  /** Whether the credential of a version that is not current may still work. */
  public boolean mayStillWork(long version) {
    return hasOtherValidCredentials() && version >= message.getOldestValidVersion()
        && (isRunning() || version < message.getVersion());
  }

  /** The version that the last rotation published under the rule's present keys; 0 if there is none. */
  public long publishedVersion() {
    return message.getVersion();
  }

  public long rotatedAt() {
    return message.getRotated();
  }

  public boolean canStart(long now) {
    return nextAttempt() != 0 && nextAttempt() <= now;
  }

  /** 0 without a schedule. */
  public long dueAt() {
    return message.getEverySeconds() == 0
        ? 0
        : Math.max(message.getCreated(), message.getRotated()) + TimeUnit.SECONDS.toNanos(message.getEverySeconds());
  }

  /** When a controller has work to do; 0 if it has none. */
  public long nextAttempt() {
    long work = isRunning() ? message.getStarted() : isRequested() ? message.getRequested() : dueAt();
    return work == 0 ? 0 : Math.max(work, Math.max(message.getLeasedUntil(), message.getRetryAt()));
  }

  public long oldestValidVersion() {
    return message.getOldestValidVersion();
  }

  public long lastRequest() {
    return message.getLastRequest();
  }

  public long completedRequest() {
    return message.getCompletedRequest();
  }

  /** Whether an open request is for a leak. */
  public boolean isRevocationRequested() {
    return message.getLastRevocationRequest() > message.getCompletedRequest();
  }

  public int failures() {
    return message.getFailures();
  }

  public String error() {
    return message.getError();
  }
}
