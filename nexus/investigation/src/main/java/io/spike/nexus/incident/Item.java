package io.spike.nexus.incident;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.spike.store.crypto.Crypto;
import io.spike.store.entry.Header;
import io.spike.store.incident.Finding;
import io.spike.store.incident.Finding.Kind;
import io.spike.store.incident.IncidentChange.Evidence;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** One item of an incident as it is stored, with what a scan has since added. Not thread-safe. */
final class Item {

  /** Twelve hexadecimal digits. They are not consecutive, because that would reveal hidden items. */
  private static final long ID_MASK = (1L << 48) - 1;

  /** The expiry of tokens is computed from their last login, but storing each would cost an entry for each scan. */
  private static final long MAX_UNSTORED_LOGIN_NANOS = Duration.ofHours(1).toNanos();

  /** @param isAccepted whether the item was still exposed */
  record Decision(long entry, long time, boolean isAccepted) {}

  final Finding finding;
  private @Nullable Finding stored;
  private @Nullable Evidence evidence;
  private @Nullable Decision decision;
  private @Nullable Item resolvedThrough;
  private @Nullable Evidence storedEvidence;
  private boolean hasStoredResolution;
  private boolean isReopened;
  private long addedAt;
  private long changedAt;
  private long markReason;

  Item(Finding first) {
    finding = copyOf(first);
  }

  /** @param identity tells it from the other items of its kind and tenant; must not be a name inside the tenant */
  static Finding newFinding(Kind kind, int tenant, String identity, String name, long role) {
    byte[] hash = Crypto.sha256((kind + " " + tenant + " " + identity).getBytes(UTF_8));
    return new Finding(ByteBuffer.wrap(hash).getLong() & ID_MASK | 1, kind, tenant, name, role);
  }

  /** For a login or a SPIFFE ID. */
  static Finding newFinding(Kind kind, String who) {
    return newFinding(kind, 0, who.startsWith("spiffe://") ? who : who.toLowerCase(Locale.ROOT), who, 0);
  }

  /** For the secret, policy, issuer or key that an entry is about. */
  static Finding newFinding(Kind kind, Header about) {
    return newFinding(kind, about.tenant(), about.stream().toString(), "", 0);
  }

  static String formatId(long id) {
    return HexFormat.of().toHexDigits(id).substring(4);
  }

  private static Finding copyOf(Finding finding) {
    Finding copy = new Finding(finding.id(), finding.kind(), finding.tenant(), finding.name(), finding.role());
    copy.addAll(finding);
    return copy;
  }

  Kind kind() {
    return finding.kind();
  }

  /** A new exposure ends the resolution, which was about less. An accepted credential is accepted wherever it is. */
  void add(Finding found) {
    if (found.exposesMoreThan(finding) && !(kind() == Kind.CREDENTIAL && isAccepted())) {
      reopen();
    }
    finding.addAll(found);
  }

  void reopen() {
    isReopened |= hasStoredResolution;
    evidence = null;
    decision = null;
    markReason = 0;
  }

  void setMarkReason(long entry) {
    markReason = entry;
  }

  /** The entry with a person's reason for marking it as not secret; 0 if there is none. */
  long markReason() {
    return markReason;
  }

  void setEvidence(Evidence found) {
    evidence = found;
  }

  void setDecision(Decision made) {
    decision = made;
  }

  void setChangedAt(long entry) {
    addedAt = addedAt == 0 ? entry : addedAt;
    changedAt = entry;
  }

  /** Declares that the log has everything so far. */
  void markStored() {
    stored = copyOf(finding);
    storedEvidence = evidence;
    hasStoredResolution = evidence != null || decision != null;
    isReopened = false;
  }

  Optional<Finding> unstoredFacts() {
    if (stored == null) {
      return Optional.of(finding);
    }
    Finding added = finding.without(stored);
    long newer = finding.last() - stored.last();
    return Optional.of(added)
        .filter(_ -> added.size() > 0 || (newer > 0 && (isReopened || unstoredEvidence().isPresent()))
            || (kind() == Kind.TOKENS && newer > MAX_UNSTORED_LOGIN_NANOS));
  }

  Optional<Evidence> unstoredEvidence() {
    return evidence().filter(each -> isReopened || !each.equals(storedEvidence));
  }

  boolean isReopened() {
    return isReopened;
  }

  /** Whether the incident had it before an entry. */
  boolean isOlderThan(long entry) {
    return addedAt != 0 && addedAt < entry;
  }

  /** The last entry that added to it or reopened it. */
  long changedAt() {
    return changedAt;
  }

  Optional<Evidence> evidence() {
    return Optional.ofNullable(evidence);
  }

  Optional<Decision> decision() {
    return Optional.ofNullable(decision);
  }

  boolean isResolved() {
    return evidence != null || decision != null || resolvedThrough != null;
  }

  boolean isAccepted() {
    return decision != null && decision.isAccepted;
  }

  /** A secret can be resolved through its credentials, and the reverse. Each scan derives that again. */
  void resolveThrough(Item other) {
    resolvedThrough = other;
  }

  /** The item whose decision or evidence counts for this one. */
  Item resolution() {
    return Objects.requireNonNullElse(resolvedThrough, this);
  }

  /** Of a secret or a copy, the entry of one of its versions. */
  long secretEntry() {
    return kind() == Kind.SECRET ? finding.entries().last() : finding.copies().iterator().next().holder();
  }

  /** When the subject's use of this credential ended, or stopped to matter; empty if it may go on. */
  OptionalLong endedAt() {
    if (decision != null && decision.isAccepted) {
      return OptionalLong.of(decision.time);
    }
    return evidence == null || evidence.endedAt() == 0 ? OptionalLong.empty() : OptionalLong.of(evidence.endedAt());
  }
}
