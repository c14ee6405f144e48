package io.spike.nexus.incident;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toSet;

import io.spike.api.CredentialPlace;
import io.spike.nexus.inspect.exposure.ExposedValues;
import io.spike.nexus.inspect.value.ValueField;
import io.spike.nexus.inspect.value.VersionFields;
import io.spike.store.incident.Finding;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/** Splits the versions that the subject knows into credentials, and finds the places that serve each. Not thread-safe. */
final class CredentialSearch {

  /** How far its credentials stand for the item of a secret or a copy, from best to worst. */
  enum Coverage {
    /** Each matching value belongs to a credential. */
    COMPARED,
    /** A version cannot be compared, but an earlier scan has listed its credentials. */
    RECORDED,
    /** The item may expose something else. */
    PARTIAL
  }

  private final ScanContext scan;
  private final EntryNames names;
  private final CredentialIndex index;
  private final RemovedVersions removed;
  private final boolean addsCredentials;
  private final Map<List<Long>, Optional<List<ExposedValues.Shared>>> comparisons = new HashMap<>();
  private final Map<Long, List<ExposedValues.Copy>> copies = new HashMap<>();
  private final Map<Long, Map<Long, Set<String>>> keysByHash = new HashMap<>();
  private final Set<Credential> uncompared = new HashSet<>();

  CredentialSearch(ScanContext scan, CredentialIndex index, boolean addsCredentials) {
    this.scan = scan;
    this.names = scan.names();
    this.index = index;
    this.removed = new RemovedVersions(scan);
    this.addsCredentials = addsCredentials;
  }

  Coverage followSecret(Item item) {
    Coverage coverage = worst(item.finding.entries().stream().map(entry -> follow(item, entry, entry)));
    removed.standInsFor(item).forEach(entry -> follow(item, entry, entry));
    return coverage;
  }

  /** @param visible the copies that the viewer may compare */
  Coverage followCopy(Item item, List<Finding.Copy> visible) {
    return worst(item.finding.copies().stream().map(copy -> visible.contains(copy)
        ? follow(item, copy.source(), copy.holder())
        : recorded(copy.source(), copy.holder())));
  }

  private static Coverage worst(Stream<Coverage> all) {
    return all.max(Comparator.naturalOrder()).orElse(Coverage.PARTIAL);
  }

  private Coverage follow(Item item, long source, long holder) {
    boolean mayAdd = addsCredentials && !index.isFull() && index.isVisible(source) && index.isVisible(holder);
    VersionFields known = index.fieldsOf(source).orElse(null);
    if (known == null) {
      return recorded(source, holder);
    }
    if (!known.isComplete() || (scan.isAuthoritative() && !mayAdd && index.in(names.secretOf(source)).isEmpty())) {
      return Coverage.PARTIAL;
    }
    BiFunction<Long, ValueField, Optional<Credential>> credentialOf = (entry, field) -> mayAdd
        ? Optional.of(index.add(source, entry, field, item.finding))
        : index.find(source, field);
    boolean isExplained = true;
    if (source == holder) {
      List<Optional<Credential>> own = known.all().stream().filter(known::isCredential)
          .map(field -> credentialOf.apply(source, field)).toList();
      isExplained = own.isEmpty() ? known.hasOnlyMarkedValues() : own.stream().allMatch(Optional::isPresent);
    }
    List<ExposedValues.Shared> served = compare(source, holder).orElse(null);
    if (served == null) {
      return worst(Stream.of(recorded(source, holder), isExplained ? Coverage.RECORDED : Coverage.PARTIAL));
    }
    if (source == holder) {
      // A closed incident or a person's decision on the whole secret is not revisited for a setting.
      followSettings(item, source, known, served, mayAdd && !scan.incident().isClosed() && item.decision().isEmpty());
      isExplained |= !known.all().isEmpty() && !known.hasUnlistedValues()
          && known.all().stream().allMatch(field -> field.isMarked() || index.at(source, field).isPresent());
    }
    for (ExposedValues.Shared version : served) {
      VersionFields held = index.fieldsOf(version.entry()).orElse(null);
      if (held == null) {
        return Coverage.PARTIAL;
      }
      for (Map.Entry<Long, Set<String>> match : version.matches().entrySet()) {
        // A password can also be known from a value that looks like a setting.
        boolean isInSource = known.matching(match.getKey()).stream().anyMatch(known::isCredential);
        VersionFields owner = isInSource ? known : held;
        List<Optional<Credential>> matching = owner.matching(match.getKey()).stream()
            .filter(field -> owner.isComplete() && owner.isCredential(field))
            .map(field -> credentialOf.apply(isInSource ? source : version.entry(), field)).toList();
        isExplained &= !matching.isEmpty() && matching.stream().allMatch(Optional::isPresent);
        matching.stream().flatMap(Optional::stream).distinct()
            .forEach(each -> addPlaces(each, version, match.getValue()));
      }
    }
    return isExplained ? Coverage.COMPARED : Coverage.PARTIAL;
  }

  /** Follows the doubtful values beside a credential within their own secret. Elsewhere, they would match by chance. */
  private void followSettings(Item item, long source, VersionFields known, List<ExposedValues.Shared> served,
      boolean mayAdd) {
    List<ValueField> settings = known.all().stream().filter(known::isSettingBesideCredential).toList();
    // A constant in a key that a rule derives can be changed only in the rule.
    Collection<String> managed = settings.isEmpty() || !mayAdd
        ? Set.of()
        : new SecretRemedies(scan).managedKeys(names.fullPath(source));
    Set<Credential> followed = new LinkedHashSet<>();
    for (ValueField field : settings) {
      if (mayAdd && index.hasRoomForSetting() && !managed.contains(field.key())
          && served.stream().anyMatch(version -> !keysWith(version, field.hashes()).isEmpty())) {
        followed.add(index.add(source, source, field, item.finding));
      } else {
        index.at(source, field).ifPresent(followed::add);
      }
    }
    followed.forEach(credential -> addSettingPlaces(credential, served));
  }

  /** Whoever may not read a version gets what the last scan has stored, because a comparison could confirm a guess. */
  private void addSettingPlaces(Credential credential, List<ExposedValues.Shared> served) {
    for (ExposedValues.Shared version : served) {
      if (index.isVisible(version.entry())) {
        addPlaces(credential, version, keysWith(version, credential.hashes));
      } else if (!Credential.wasReplaced(credential.item.finding)) {
        addPlaces(credential, version,
            credential.fields.values().stream().map(ValueField::key).collect(toSet()));
      }
    }
  }

  /** The keys that have an unmarked field with one of the hashes. */
  private Set<String> keysWith(ExposedValues.Shared version, Set<Long> hashes) {
    Map<Long, Set<String>> keys = keysByHash.computeIfAbsent(version.entry(),
        entry -> index.fieldsOf(entry).stream().flatMap(fields -> fields.all().stream())
            .filter(field -> !field.isMarked())
            .flatMap(field -> field.hashes().stream().map(hash -> Map.entry(hash, field.key())))
            .collect(groupingBy(Map.Entry::getKey, mapping(Map.Entry::getValue, toSet()))));
    return hashes.stream().flatMap(hash -> keys.getOrDefault(hash, Set.of()).stream()).collect(toSet());
  }

  private Coverage recorded(long source, long holder) {
    List<Credential> listed = index.in(names.secretOf(holder)).stream()
        .filter(each -> each.item.finding.entries().contains(source)).toList();
    uncompared.addAll(listed);
    return listed.isEmpty() || (source == holder && !removed.isTracked(source)) ? Coverage.PARTIAL : Coverage.RECORDED;
  }

  /** Follows a credential through its own references, if no item leads to all its places. */
  void followReferences(Credential credential, boolean searchesCopies) {
    Finding finding = credential.item.finding;
    boolean isWaived = !finding.entries().isEmpty()
        && finding.entries().stream().allMatch(source -> decisionsOn(credential, source)
            .anyMatch(decision -> finding.absentAt() == 0 || wasServed(credential, source, decision.entry())));
    boolean isFollowed = !uncompared.contains(credential) && finding.entries().stream()
        .anyMatch(source -> names.hasValue(source) && scan.isKnown(source)
            && scan.itemsOfSecret(source).noneMatch(Item::isAccepted));
    credential.hasAcceptedPlace |= isWaived;
    if (isWaived || isFollowed || credential.wasMarkedInRemovedVersions(names)) {
      return;
    }
    List<Finding.Reference> kept = credential.fields.reversed().keySet().stream()
        .sorted(Comparator.comparing((Finding.Reference each) -> !index.isVisible(each.entry()))
            .thenComparing(each -> Objects.requireNonNull(credential.fields.get(each)).isDoubtful()))
        .toList();
    if (kept.isEmpty()) {
      credential.hasUncheckedPlace = true;
      return;
    }
    Map<Long, Long> holders = new LinkedHashMap<>(credential.secrets);
    if (searchesCopies && index.isVisible(kept.getFirst().entry())) {
      copies.computeIfAbsent(kept.getFirst().entry(), scan.values()::copiesOf)
          .forEach(copy -> holders.putIfAbsent(names.secretOf(copy.entry()), copy.entry()));
    }
    // Anyone may compare the versions of one secret.
    Map<Long, Finding.Reference> bySecret = new HashMap<>();
    kept.forEach(each -> bySecret.putIfAbsent(names.secretOf(each.entry()), each));
    holders.forEach((secret, holder) -> followReference(credential,
        index.isVisible(holder) ? kept.getFirst() : bySecret.getOrDefault(secret, kept.getFirst()), holder));
  }

  private void followReference(Credential credential, Finding.Reference reference, long holder) {
    VersionFields known = index.fieldsOf(reference.entry()).orElse(null);
    List<ExposedValues.Shared> served = compare(reference.entry(), holder).orElse(null);
    if (known == null || served == null) {
      credential.hasUncheckedPlace |= credential.secrets.containsKey(names.secretOf(holder));
      return;
    }
    if (credential.isBesideCredential && credential.secrets.containsKey(names.secretOf(holder))) {
      addSettingPlaces(credential, served);
    }
    for (ExposedValues.Shared version : served) {
      version.matches().forEach((match, keys) -> {
        if (known.matching(match).stream().anyMatch(credential::isValueOf)) {
          addPlaces(credential, version, keys);
        }
      });
    }
  }

  private Optional<List<ExposedValues.Shared>> compare(long source, long holder) {
    return comparisons.computeIfAbsent(List.of(source, holder),
        _ -> names.hasKeys(names.header(holder).tenant()) ? scan.values().shared(source, holder) : Optional.empty());
  }

  private void addPlaces(Credential credential, ExposedValues.Shared version, Set<String> keys) {
    Set<String> remaining = new TreeSet<>(keys);
    if (!version.isCurrent()) {
      remaining.retainAll(new SecretRemedies(scan).managedKeys(version.path()));
    }
    List<CredentialPlace> places = new ArrayList<>();
    for (ValueField field : index.fieldsOf(version.entry()).filter(VersionFields::isComplete).map(VersionFields::all)
        .orElse(List.of())) {
      if (remaining.contains(field.key()) && !field.isMarked() && credential.isValueOf(field)) {
        index.addOccurrence(credential, version.entry(), field);
        places.add(Credential.placeOf(version.path(), version.version(), field));
      }
    }
    places.forEach(place -> remaining.remove(place.key()));
    for (String key : remaining) {
      index.addOccurrence(credential, version.entry(), null);
      places.add(new CredentialPlace(version.path(), version.version(), key, "", "", 0, 0, 0, false, false));
    }
    if (!places.isEmpty() && isSettled(credential, version.entry())) {
      credential.hasAcceptedPlace = true;
    } else if (!places.isEmpty()) {
      credential.servedBy.add(names.secretOf(version.entry()));
      if (index.isVisible(version.entry())) {
        credential.places.addAll(places);
      }
    }
  }

  /** A decision on a whole secret covers the credentials that it served then, and not those that were replaced. */
  private boolean isSettled(Credential credential, long entry) {
    return decisionsOn(credential, entry).anyMatch(decision -> wasServed(credential, entry, decision.entry())
        || (credential.item.finding.absentAt() == 0 && credential.isNewerThan(decision)));
  }

  private Stream<Item.Decision> decisionsOn(Credential credential, long entry) {
    return scan.itemsOfSecret(entry).flatMap(item -> item.decision().stream())
        .filter(decision -> decision.isAccepted() || credential.isAssumed(scan));
  }

  /** Whether the secret had the credential before a decision, and after any absence. */
  private boolean wasServed(Credential credential, long entry, long decision) {
    Finding finding = credential.item.finding;
    return finding.references().stream().map(Finding.Reference::entry)
        .anyMatch(
            each -> each > finding.absentAt() && each < decision && names.secretOf(each) == names.secretOf(entry));
  }
}
