package io.spike.nexus.incident;

import io.spike.api.CredentialPlace;
import io.spike.nexus.inspect.value.ValueField;
import io.spike.nexus.inspect.value.VersionFields;
import io.spike.store.incident.Finding;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;

/** One value that the subject knows, with what a scan has found out about it. Not thread-safe. */
final class Credential {

  final Item item;
  /** By those of its references whose version still has its value. */
  final SequencedMap<Finding.Reference, ValueField> fields = new LinkedHashMap<>();
  final Set<Long> hashes = new HashSet<>();
  /** The secrets that have ever had it, by {@link EntryNames#secretOf}, each with one of its entries. */
  final Map<Long, Long> secrets = new LinkedHashMap<>();
  final Set<CredentialPlace> places = new LinkedHashSet<>();
  /** The secrets of the {@link #places}. */
  final Set<Long> servedBy = new HashSet<>();
  /** Whether an accepted secret serves it, which is not among the places. */
  boolean hasAcceptedPlace;
  /** Whether a secret that had it could not be compared. */
  boolean hasUncheckedPlace;
  /** Whether some field is {@link VersionFields#isSettingBesideCredential}, which no comparison of versions finds. */
  boolean isBesideCredential;

  Credential(Item item) {
    this.item = item;
  }

  /** Whether a scan has seen it gone from all secrets, and none has had it since. */
  static boolean wasReplaced(Finding credential) {
    return credential.references().stream().allMatch(each -> each.entry() <= credential.absentAt());
  }

  boolean isValueOf(ValueField field) {
    return !Collections.disjoint(hashes, field.hashes());
  }

  /** The fields in the versions that the subject knows or, once those are removed, all others. */
  Map<Finding.Reference, ValueField> knownFields() {
    Map<Finding.Reference, ValueField> known = new LinkedHashMap<>(fields);
    known.keySet().removeIf(each -> !item.finding.entries().contains(each.entry()));
    return known.isEmpty() ? fields : known;
  }

  /** The items of the secrets that have had it. */
  List<Item> secretItems(ScanContext scan) {
    return secrets.values().stream().flatMap(scan::itemsOfSecret).toList();
  }

  /** Whether it comes only from versions that stand in for removed ones. */
  boolean isAssumed(ScanContext scan) {
    return !item.finding.entries().isEmpty() && item.finding.entries().stream().noneMatch(scan::isKnown);
  }

  /** Whether it was marked as not secret in versions that have since been removed. */
  boolean wasMarkedInRemovedVersions(EntryNames names) {
    Set<Long> sources = item.finding.entries();
    return item.evidence().isPresent()
        && (fields.isEmpty() || (!sources.isEmpty() && sources.stream().noneMatch(names::hasValue)));
  }

  /** Whether it had no row yet when a decision on one of its secrets was made. */
  boolean isNewerThan(Item.Decision decision) {
    return item.changedAt() == 0 || item.changedAt() > decision.entry();
  }

  static CredentialPlace placeOf(String path, long version, ValueField field) {
    ValueField.Range range = field.range();
    return new CredentialPlace(path, version, field.key(), field.name().equals(field.key()) ? "" : field.name(),
        field.naming() == ValueField.Naming.SHARED ? "" : field.name(), range.member(), range.offset(), range.length(),
        range.isNested(), field.naming() != ValueField.Naming.SPECIFIC);
  }
}
