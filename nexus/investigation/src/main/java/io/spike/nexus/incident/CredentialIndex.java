package io.spike.nexus.incident;

import io.spike.nexus.inspect.value.ValueField;
import io.spike.nexus.inspect.value.VersionFields;
import io.spike.store.incident.Finding;
import io.spike.store.incident.Finding.Kind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The credentials of one incident by value, by reference and by secret. Adds new ones to the incident. Not thread-safe. */
final class CredentialIndex {

  private static final int MAX_CREDENTIALS = 5_000;
  /** Counted apart, so that settings never take the place of a credential. */
  private static final int MAX_SETTINGS = 1_000;

  private final ScanContext scan;
  private final EntryNames names;
  private final List<Credential> all = new ArrayList<>();
  private final Map<Finding.Reference, Credential> byReference = new HashMap<>();
  private final Map<Long, Set<Credential>> byHash = new HashMap<>();
  private final Map<Long, Set<Credential>> bySecret = new HashMap<>();
  private final Map<Long, Boolean> isVisibleByEntry = new HashMap<>();
  private int settings;

  CredentialIndex(ScanContext scan, List<Item> stored) {
    this.scan = scan;
    this.names = scan.names();
    // In the order of the entries, because large versions displace each other from the cache.
    Map<Finding.Reference, ValueField> found = new HashMap<>();
    stored.stream().flatMap(item -> item.finding.references().stream())
        .sorted(Comparator.comparingLong(Finding.Reference::entry))
        .forEach(each -> fieldsOf(each.entry()).flatMap(fields -> fields.at(each.position()))
            .ifPresent(field -> found.put(each, field)));
    for (Item item : stored) {
      Credential credential = new Credential(item);
      all.add(credential);
      item.finding.references().forEach(each -> index(credential, each, found.get(each)));
    }
  }

  Optional<VersionFields> fieldsOf(long entry) {
    return names.hasValue(entry) ? scan.values().fieldsOf(entry) : Optional.empty();
  }

  boolean isVisible(long entry) {
    return isVisibleByEntry.computeIfAbsent(entry, scan::maySeeCredentials);
  }

  boolean isFull() {
    return all.size() - settings >= MAX_CREDENTIALS;
  }

  boolean hasRoomForSetting() {
    return settings < MAX_SETTINGS;
  }

  /** Compares only with the credentials that are stored for this source, so it confirms no guess of another value. */
  Optional<Credential> find(long source, ValueField field) {
    return withValueOf(field).filter(each -> each.item.finding.entries().contains(source)).findFirst();
  }

  /** The stored credential that has exactly this field. */
  Optional<Credential> at(long entry, ValueField field) {
    return Optional.ofNullable(byReference.get(new Finding.Reference(entry, field.position())));
  }

  /**
   * Records that the subject knows a field of the version {@code holder} from the version {@code source}.
   *
   * @param uses the item through which it got that
   */
  Credential add(long source, long holder, ValueField field, Finding uses) {
    Finding.Reference reference = new Finding.Reference(holder, field.position());
    Credential known = at(holder, field).or(() -> withValueOf(field)
        .filter(each -> each.fields.keySet().stream().anyMatch(its -> isVisible(its.entry()))).findFirst())
        .orElse(null);
    Finding found = known == null
        ? newFinding(names, reference)
        : new Finding(known.item.finding.id(), Kind.CREDENTIAL, known.item.finding.tenant(), "", 0);
    uses.origins().forEach(found::addOrigin);
    scan.incident().add(found.addEntry(source).addUses(uses.first(), uses.last(), uses.count(), uses.actor()));
    Credential credential = known != null ? known : new Credential(scan.incident().item(found.id()).orElseThrow());
    if (known == null) {
      all.add(credential);
    }
    addOccurrence(credential, holder, field);
    return credential;
  }

  static Finding newFinding(EntryNames names, Finding.Reference first) {
    return Item
        .newFinding(Kind.CREDENTIAL, names.header(first.entry()).tenant(), first.entry() + " " + first.position(), "",
            0)
        .addReference(first);
  }

  /** @param field null if the version has the value only inside a longer one */
  void addOccurrence(Credential credential, long entry, @Nullable ValueField field) {
    Finding.Reference reference = new Finding.Reference(entry, field == null ? List.of() : field.position());
    if (isVisible(entry)) {
      credential.item.finding.addReference(reference);
    }
    index(credential, reference, field);
  }

  private void index(Credential credential, Finding.Reference reference, @Nullable ValueField field) {
    long secret = names.secretOf(reference.entry());
    credential.secrets.put(secret, reference.entry());
    bySecret.computeIfAbsent(secret, _ -> new LinkedHashSet<>()).add(credential);
    if (field != null) {
      byReference.putIfAbsent(reference, credential);
      credential.fields.put(reference, field);
      if (field.isDoubtful() && !credential.isBesideCredential
          && fieldsOf(reference.entry()).filter(fields -> fields.isSettingBesideCredential(field)).isPresent()) {
        credential.isBesideCredential = true;
        settings++;
      }
      credential.hashes.addAll(field.hashes());
      field.hashes().forEach(hash -> byHash.computeIfAbsent(hash, _ -> new LinkedHashSet<>()).add(credential));
    }
  }

  /** In an order that does not depend on the key of the hashes. */
  private Stream<Credential> withValueOf(ValueField field) {
    return field.hashes().stream().flatMap(hash -> byHash.getOrDefault(hash, Set.of()).stream())
        .sorted(Comparator.comparingLong(each -> each.item.finding.id()));
  }

  List<Credential> all() {
    return all;
  }

  /** Those that a secret has ever had. */
  Set<Credential> in(long secret) {
    return bySecret.getOrDefault(secret, Set.of());
  }
}
