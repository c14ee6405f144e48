package io.spike.store.metadata;

import io.spike.api.Backoff;
import io.spike.api.PublishedCredential;
import io.spike.api.RotationObservation;
import io.spike.api.RotationRule;
import io.spike.store.proto.SecretTerms;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;

/** A secret's rotation rule and status, with their transitions. Immutable. Times are in nanoseconds since 1970. */
public final class StoredRotation {

  private static final Backoff BACKOFF = Backoff.of(Duration.ofSeconds(10), Duration.ofHours(1));
  private static final int MAX_ERROR_LENGTH = 400;
  private static final int MAX_WARNINGS = 6;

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
        message.getEverySeconds(), message.getMaxWaitSeconds(),
        message.getWindow().isEmpty() ? null : message.getWindow(),
        derivedKeys().stream().filter(StoredDerivedKey::isActive).map(StoredDerivedKey::key).toList());
  }

  public List<StoredDerivedKey> derivedKeys() {
    return message.getDerivedKeysList().stream().map(StoredDerivedKey::decode).toList();
  }

  /** Completes {@link #withRule} from feature level 6. */
  public StoredRotation changed(long now, long firstVersion, List<StoredDerivedKey> derivedKeys) {
    return new StoredRotation(message.toBuilder().setChanged(now).setFirstVersion(firstVersion).clearDerivedKeys()
        .addAllDerivedKeys(derivedKeys.stream().map(StoredDerivedKey::encode).toList()));
  }

  /** When the rule was last set; 0 if that was below feature level 6. */
  public long changedAt() {
    return message.getChanged();
  }

  public long createdAt() {
    return message.getCreated();
  }

  /** The version that was current when the rule got its target and keys; 0 if that was below feature level 6. */
  public long firstVersion() {
    return message.getFirstVersion();
  }

  /** The newest version that {@link #credentials} accounts for; 0 if no controller has reported them. */
  public long examinedVersion() {
    return message.getExaminedVersion();
  }

  public List<PublishedCredential> credentials() {
    return message.getCredentialsList().stream()
        .map(each -> new PublishedCredential(each.getUser(), each.getFirstVersion(), each.getLastVersion(),
            PublishedCredential.State.valueOf(each.getState().name()), each.getMerged(),
            each.getGenerated() == 0 ? null : instant(each.getGenerated()), each.getAcceptedBy()))
        .toList();
  }

  public StoredRotation observed(RotationObservation found) {
    if (found.examinedVersion() == 0) {
      return this;
    }
    SecretTerms.Rotation.Builder next = message.toBuilder().setExaminedVersion(found.examinedVersion())
        .clearCredentials();
    for (PublishedCredential each : found.credentials()) {
      next.addCredentials(SecretTerms.Credential.newBuilder().setUser(each.user()).setFirstVersion(each.firstVersion())
          .setLastVersion(each.lastVersion()).setState(SecretTerms.Credential.State.valueOf(each.state().name()))
          .setMerged(each.merged()).setAcceptedBy(each.acceptedBy())
          .setGenerated(nanos(Objects.requireNonNullElse(each.generatedAt(), Instant.EPOCH))));
    }
    return new StoredRotation(next);
  }

  /** What the last rotation could not do. */
  public List<String> warnings() {
    return List.copyOf(message.getWarningsList());
  }

  /** When the last rotation for a leak finished; 0 if none has since credentials were listed. */
  public long revokedAt() {
    return message.getRevoked();
  }

  private static Instant instant(long nanos) {
    return Instant.EPOCH.plusNanos(nanos);
  }

  private static long nanos(Instant time) {
    return TimeUnit.NANOSECONDS.convert(Duration.between(Instant.EPOCH, time));
  }

  static String shorten(String text) {
    return text.length() <= MAX_ERROR_LENGTH ? text : text.substring(0, MAX_ERROR_LENGTH - 3) + "...";
  }

  /** Clears failures, because the change may be their remedy. */
  public StoredRotation withRule(RotationRule rule) {
    return new StoredRotation(withoutFailure().setTarget(rule.target()).clearKeys().addAllKeys(rule.keys())
        .setUserKey(rule.userKey()).setLength((int) rule.length()).setEverySeconds(rule.everySeconds())
        .setMaxWaitSeconds(rule.maxWaitSeconds())
        .setWindow(Objects.requireNonNullElse(rule.window(), message.getWindow())));
  }

  /** Forgets the rotation in progress and the earlier credentials, for a rule with another target or other keys. */
  public StoredRotation abandoned() {
    return new StoredRotation(
        message.toBuilder().clearStarted().clearLeasedUntil().clearOldestValidVersion().clearVersion()
            .clearExaminedVersion().clearCredentials().clearWarnings());
  }

  /**
   * Ends a backoff, so that the requester gets a new result. A routine request joins the rotation in progress, because
   * a second rotation would end the credential that applications hold. A revocation needs a rotation of its own, since
   * the pending credential may have leaked too.
   */
  public StoredRotation requested(long now, boolean revoke) {
    long number = message.getLastRequest() + 1;
    boolean joins = isRunning() && !revoke && message.getLastRevocationRequest() <= message.getStartedRequest();
    return new StoredRotation(message.toBuilder().setLastRequest(number).clearRetryAt()
        .setStartedRequest(joins ? number : message.getStartedRequest())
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

  /** No longer lists these users' credentials as working, because a controller may end them and then crash. */
  public StoredRotation withUntestedUsers(List<String> users) {
    SecretTerms.Rotation.Builder next = message.toBuilder().clearCredentials();
    for (SecretTerms.Credential each : message.getCredentialsList()) {
      next.addCredentials(each.getState() == SecretTerms.Credential.State.WORKING && users.contains(each.getUser())
          ? each.toBuilder().setState(SecretTerms.Credential.State.UNTESTED).build()
          : each);
    }
    return new StoredRotation(next);
  }

  public StoredRotation finished(long now, long version, boolean keepsPrevious) {
    boolean endsRevocation = isRevocationRequested()
        && message.getLastRevocationRequest() <= message.getStartedRequest();
    return new StoredRotation(withoutFailure().clearStarted().clearLeasedUntil().setRotated(now).setVersion(version)
        .setCompletedRequest(message.getStartedRequest())
        .setRevoked(endsRevocation && examinedVersion() != 0 ? now : revokedAt()).setRequested(now)
        .setOldestValidVersion(keepsPrevious ? firstVersionOfCurrentCredential() : 0));
  }

  public StoredRotation finished(long now, long version, boolean keepsPrevious, RotationObservation found) {
    StoredRotation next = observed(found).finished(now, version, keepsPrevious);
    return new StoredRotation(next.message.toBuilder().clearWarnings()
        .addAllWarnings(found.warnings().stream().limit(MAX_WARNINGS).map(StoredRotation::shorten).toList()));
  }

  /** A rotation in progress stays so, because its pending value may already be the one that works. */
  public StoredRotation failed(long now, String error) {
    return new StoredRotation(message.toBuilder().setFailures(message.getFailures() + 1).setError(shorten(error))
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

  /** The version that the last rotation published under the rule's present keys; 0 if there is none. */
  public long publishedVersion() {
    return message.getVersion();
  }

  public long rotatedAt() {
    return message.getRotated();
  }

  public boolean canStart(long now) {
    return nextAttempt(now) != 0 && nextAttempt(now) <= now;
  }

  /** 0 without a schedule. */
  public long dueAt() {
    return message.getEverySeconds() == 0
        ? 0
        : Math.max(message.getCreated(), message.getRotated()) + TimeUnit.SECONDS.toNanos(message.getEverySeconds());
  }

  /** When a controller has work to do; 0 if it has none. */
  public long nextAttempt(long now) {
    long work = isRunning() ? message.getStarted() : isRequested() ? message.getRequested() : dueAt();
    long earliest = work == 0 ? 0 : Math.max(work, Math.max(message.getLeasedUntil(), message.getRetryAt()));
    if (work == 0 || isRunning() || isRequested()) {
      return earliest;
    }
    long open = nextOpen(Math.max(earliest, now));
    return open == now ? earliest : open;
  }

  /** The first time from this one on at which the window allows a routine rotation. */
  public long nextOpen(long time) {
    return nanos(rule().nextOpen(instant(time)));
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
