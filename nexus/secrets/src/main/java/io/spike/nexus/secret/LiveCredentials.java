package io.spike.nexus.secret;

import io.spike.api.PublishedCredential;
import io.spike.nexus.log.Clocks;
import io.spike.store.metadata.StoredRotation;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/**
 * Which of a secret's credentials its target may accept. Every version since the rule was set counts, whatever has
 * happened to it, until a controller reports otherwise. Times are in nanoseconds since 1970.
 */
public record LiveCredentials(StoredRotation stored, SecretState secret) {
  /** Whether a controller has listed the credentials. Otherwise only the start and the end of rotations are known. */
  public boolean isTracked() {
    return stored.examinedVersion() != 0;
  }

  private boolean hasTarget() {
    return !stored.rule().target().isEmpty();
  }

  /** All later versions may work. */
  long examinedVersion() {
    // An import can stop after the metadata.
    long newest = secret.selectedVersionNumber(VersionSelection.NEWEST);
    if (isTracked()) {
      return Math.min(stored.examinedVersion(), newest);
    }
    long published = stored.publishedVersion();
    return Math.min(newest, Math.max(firstVersion(),
        published == 0 || stored.oldestValidVersion() == 0 ? published : stored.oldestValidVersion()) - 1);
  }

  /** The version that was current when the rule was set, or an earlier one. */
  long firstVersion() {
    return stored.firstVersion() != 0
        ? stored.firstVersion()
        : secret.versions(VersionSelection.CURRENT).stream()
            .filter(version -> version.stored().live() && version.stored().created() <= stored.createdAt())
            .mapToLong(SecretState.Version::number).max().orElse(1);
  }

  private Stream<PublishedCredential> notRevoked() {
    return stored.credentials().stream().filter(each -> !each.isRevoked());
  }

  /** Whether a version's credential has not been revoked. */
  public boolean mayStillWork(long version) {
    return hasTarget() && (version > examinedVersion() || notRevoked().anyMatch(each -> each.covers(version))
        || (!isTracked() && stored.oldestValidVersion() != 0 && version >= stored.oldestValidVersion()));
  }

  /** Whether text that was written at this time can contain a credential that has not been revoked or replaced. */
  public boolean mayBeKnownAt(long time) {
    if (!hasTarget()) {
      return secret.fallbackVersion()
          .filter(current -> current.number() != stored.publishedVersion() || current.stored().created() <= time)
          .isPresent();
    }
    return secret.selectedVersionNumber(VersionSelection.NEWEST) > examinedVersion()
        || notRevoked().anyMatch(each -> existedAt(each, time));
  }

  private static boolean existedAt(PublishedCredential credential, long time) {
    Instant generated = credential.generatedAt();
    return generated == null || Clocks.nanos(generated) <= time;
  }

  /** Whether one that is not revoked was written by hand, and so can be that of any earlier version. */
  public boolean mayRepeat(long version) {
    return notRevoked().anyMatch(each -> each.generatedAt() == null && each.lastVersion() > version);
  }

  /** Whether such a credential can no longer be compared, because its values were destroyed or pruned. */
  public boolean hasRemovedValue() {
    return notRevoked().anyMatch(
        each -> each.generatedAt() == null && (each.merged() || secret.versions(VersionSelection.CURRENT).stream()
            .noneMatch(version -> each.covers(version.number()) && !version.isDestroyed())));
  }

  private Stream<PublishedCredential> previous() {
    return notRevoked().filter(each -> each.mayLogIn() && !each.covers(secret.currentVersionNumber()));
  }

  /** Whether a version has a replaced credential with which an application may still log in. */
  public boolean isPrevious(long version) {
    return isTracked()
        ? previous().anyMatch(each -> each.covers(version))
        : version != secret.currentVersionNumber() && mayStillWork(version)
            && (stored.isRunning() || version < stored.publishedVersion());
  }

  /** The same for a derived key that was written at this time. */
  public boolean wasPreviousCurrentAt(long time) {
    return previous().anyMatch(each -> existedAt(each, time))
        && notRevoked().filter(each -> each.covers(secret.currentVersionNumber()) && each.generatedAt() != null)
            .noneMatch(each -> existedAt(each, time));
  }

  /** The first version from which credentials other than the current one may log in; 0 if there are none. */
  public long oldestValidVersion() {
    return isTracked()
        ? previous().mapToLong(PublishedCredential::firstVersion).min()
            .orElse(stored.isRunning() ? stored.oldestValidVersion() : 0)
        : stored.oldestValidVersion();
  }

  /** Whether dropping the rule would hide a replaced credential that works, or that a revocation could not finish with. */
  boolean needsRule() {
    return oldestValidVersion() != 0
        || (stored.revokedAt() == stored.rotatedAt()
            && notRevoked().anyMatch(each -> each.lastVersion() < stored.publishedVersion()));
  }

  /** The earlier credentials that may log in although the last rotation was for a leak. */
  List<PublishedCredential> survivedRevocation() {
    return previous()
        .filter(each -> stored.revokedAt() == stored.rotatedAt() && each.lastVersion() < stored.publishedVersion())
        .toList();
  }

  /** Whether a controller has seen or published a credential that may still log in. */
  boolean hasKnownLogin() {
    return isTracked()
        ? notRevoked().anyMatch(PublishedCredential::mayLogIn)
        : hasTarget() && stored.publishedVersion() != 0;
  }
}
