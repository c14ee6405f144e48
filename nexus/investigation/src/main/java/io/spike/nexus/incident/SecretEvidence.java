package io.spike.nexus.incident;

import io.spike.api.DerivedKey;
import io.spike.api.PublishedCredential;
import io.spike.api.RotationRule;
import io.spike.store.EventStore;
import io.spike.store.entry.Header;
import io.spike.store.metadata.MetadataFields;
import io.spike.store.metadata.RecordKind;
import io.spike.store.metadata.StoredRotation;
import io.spike.store.projection.DecryptedDescriptor;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads a secret's permanent metadata history for a verified revocation. A pilot can report as a rotation controller, and
 * can mark a key as not secret, so nothing counts that the subject may have written.
 */
record SecretEvidence(EventStore store, Predicate<DecryptedDescriptor> isSuspect) {

  /**
   * @param entry the report of the revocation; 0 if there is none
   * @param isDoubtful whether the subject wrote the rule's status, and no revocation has finished since
   */
  record Revocation(long entry, String target, Set<String> managedKeys, boolean isDoubtful) {

    /** @param keys empty if they are unknown */
    boolean covers(Optional<Set<String>> keys) {
      return entry != 0 && keys.filter(managedKeys::containsAll).isPresent();
    }
  }

  /** Of the version that the entry at {@code written} wrote. */
  Revocation revocationOf(long written) {
    EntryNames names = new EntryNames(store);
    Header version = names.header(written);
    String record = RecordKind.SECRET_METADATA.name(names.descriptor(written).path());
    StoredRotation previous = rotationAt(store.metadata().sequence(version.tenant(), record, written));
    String target = previous == null ? "" : previous.rule().target();
    Revocation found = new Revocation(0, "", Set.of(), false);
    for (long entry : store.metadata().entries(version.tenant(), record, written)) {
      StoredRotation rotation = rotationAt(entry);
      target = target.isEmpty() && rotation != null ? rotation.rule().target() : target;
      // A revocation at another target says nothing about this credential.
      if (found.entry == 0 && rotation != null && !target.isEmpty() && rotation.rule().target().equals(target)) {
        boolean endsRevocation = rotation.revokedAt() != (previous == null ? 0 : previous.revokedAt());
        if (isSuspect.test(names.descriptor(entry))) {
          found = new Revocation(0, "", Set.of(), found.isDoubtful || changesCredentials(previous, rotation));
        } else if (endsRevocation || !found.isDoubtful) {
          found = new Revocation(isRevoked(rotation, version.version(), found.isDoubtful) ? entry : 0, target,
              managedKeys(rotation.rule()), false);
        }
      }
      previous = rotation;
    }
    return found;
  }

  private static boolean changesCredentials(@Nullable StoredRotation before, StoredRotation after) {
    return before == null
        ? after.examinedVersion() != 0
        : before.examinedVersion() != after.examinedVersion() || !before.credentials().equals(after.credentials());
  }

  /** @param mayBeUnlisted whether a forged report may have removed it, so that only a reset of all users shows its end */
  private static boolean isRevoked(StoredRotation rotation, long version, boolean mayBeUnlisted) {
    List<PublishedCredential> earlier = rotation.credentials().stream()
        .filter(each -> mayBeUnlisted ? each.lastVersion() < rotation.publishedVersion() : each.covers(version))
        .toList();
    return version >= rotation.firstVersion() && !earlier.isEmpty()
        && earlier.stream().allMatch(PublishedCredential::isVerifiablyRevoked);
  }

  static Set<String> managedKeys(RotationRule rule) {
    return Stream.concat(rule.credentialKeys().stream(), rule.derivedKeysIn("").stream().map(DerivedKey::key))
        .collect(Collectors.toSet());
  }

  private @Nullable StoredRotation rotationAt(long entry) {
    return fieldsAt(entry).rotation().orElse(null);
  }

  private MetadataFields fieldsAt(long entry) {
    return entry == 0 ? MetadataFields.NONE : RecordKind.SECRET_METADATA.decode(store.metadata().readContent(entry));
  }

  /** Tests whether the subject may have marked a name as not secret, in a secret or under a tenant's root. Not thread-safe. */
  BiPredicate<String, String> suspectMarks() {
    Map<String, Set<String>> byPath = new HashMap<>();
    return (path, name) -> byPath.computeIfAbsent(path, this::findSuspectMarks).contains(name);
  }

  private Set<String> findSuspectMarks(String path) {
    Map<String, Long> marks = new MarkHistory(store).entriesByName(path);
    marks.values().removeIf(entry -> !isSuspect.test(new EntryNames(store).descriptor(entry)));
    return marks.keySet();
  }
}
