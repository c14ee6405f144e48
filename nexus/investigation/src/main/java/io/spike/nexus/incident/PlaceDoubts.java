package io.spike.nexus.incident;

import io.spike.nexus.inspect.exposure.Exposure;
import io.spike.nexus.inspect.value.ValueField;
import io.spike.store.incident.Finding;
import io.spike.store.projection.DecryptedDescriptor;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Finds the reasons for which a place could have been planted, or could match by chance. Not thread-safe. */
final class PlaceDoubts {

  /** People choose shorter passwords, and choose the same ones. */
  private static final int MIN_UNIQUE_BYTES = 12;

  private final ScanContext scan;
  private final EntryNames names;
  private final PlaceHistory history;
  private final Predicate<DecryptedDescriptor> isBySubject;
  private final Map<Version, Long> firstUses = new HashMap<>();
  private final Map<Credential, List<Long>> sourcesByCredential = new HashMap<>();
  private final Map<Credential, Boolean> isCommon = new HashMap<>();

  private record Version(String path, long number) {}

  PlaceDoubts(ScanContext scan, Suspects suspects, PlaceHistory history) {
    this.scan = scan;
    this.names = scan.names();
    this.history = history;
    this.isBySubject = suspects.authors();
    new ActivitySearch(scan, false).find(suspects.trails()).stream()
        .filter(each -> Exposure.of(each.operation()) == Exposure.VALUES)
        .forEach(each -> firstUses.merge(new Version(each.access().path(), each.access().version()),
            each.uses().firstTime(), Math::min));
  }

  List<String> ofMatch(Occurrence occurrence) {
    List<Long> sources = sourcesByCredential.computeIfAbsent(occurrence.credential(), this::sourcesOf);
    List<String> doubts = new ArrayList<>();
    int tenant = names.header(occurrence.entry()).tenant();
    if (!sources.isEmpty() && sources.stream().noneMatch(source -> names.header(source).tenant() == tenant)) {
      doubts.add("it is in another tenant than the exposed secret");
    }
    PlaceHistory.Arrival arrival = history.arrivalOf(occurrence);
    if (sources.isEmpty()
        || (names.timeOf(arrival.entry()) > exposedAt(sources.getFirst()) && !isInStandIn(occurrence, arrival))) {
      doubts.add(arrival.isExact() && hasUses(occurrence.credential())
          ? "it got the value after the exposure"
          : "it may have got the value after the exposure");
    }
    if (isCommon.computeIfAbsent(occurrence.credential(), PlaceDoubts::isCommon) && !isOnlySource(occurrence)) {
      doubts.add("the value is short or a common word, so the match may be a coincidence");
    }
    return doubts;
  }

  /** A later edit by someone else does not clear this: the subject may have chosen the host beside the password. */
  Optional<String> ofWriters(Occurrence occurrence) {
    PlaceHistory.Arrival arrival = history.arrivalOf(occurrence);
    long since = isInStandIn(occurrence, arrival) ? 0 : arrival.entry();
    return Stream
        .concat(Stream.of(occurrence.entry()), scan.incident().item(names.secretOf(occurrence.entry())).stream()
            .flatMap(secret -> secret.finding.entries().tailSet(since, true).descendingSet().stream()))
        .filter(entry -> isBySubject.test(names.descriptor(entry))).findFirst()
        .map(entry -> scan.subjectName() + " wrote version " + names.header(entry).version());
  }

  /** The versions from which the subject has the value, first exposure first. Its own copies are none. */
  private List<Long> sourcesOf(Credential credential) {
    LeakSource leak = new LeakSource(scan);
    List<Long> matches = leak.matchesOf(credential);
    if (!matches.isEmpty()) {
      return leak.isOldestOriginal(matches) ? matches.subList(0, 1) : List.of();
    }
    List<Long> all = credential.item.finding.entries().stream().sorted(Comparator.comparingLong(this::exposedAt))
        .toList();
    return Stream.concat(all.stream().limit(1), all.stream().skip(1)
        .filter(entry -> hasUses(credential) && hasKeys(entry) && !isBySubject.test(names.descriptor(entry)))).toList();
  }

  /** False for a leak, whose time no record shows. */
  private static boolean hasUses(Credential credential) {
    return credential.item.finding.first() != 0;
  }

  private boolean hasKeys(long entry) {
    return names.hasKeys(names.header(entry).tenant());
  }

  /** The earliest time at which the subject can have had a version's values. */
  private long exposedAt(long source) {
    long written = names.timeOf(source);
    Finding secret = scan.incident().item(names.secretOf(source)).map(item -> item.finding).orElse(null);
    // A leaked token's later read does not date the leak of the values beside it.
    if (secret == null || secret.first() == 0 || new LeakSource(scan).isMatch(source)) {
      return Math.max(written, scan.opening().since());
    }
    if (!scan.isKnown(source)) {
      return secret.first();
    }
    // An export leaves no record of single versions.
    boolean hasRecords = hasKeys(source)
        && secret.origins().stream().flatMap(origin -> scan.incident().item(origin).stream())
            .noneMatch(origin -> origin.kind() == Finding.Kind.EXPORT);
    return Math.max(written, hasRecords
        ? firstUses.getOrDefault(new Version(names.fullPath(source), names.header(source).version()), secret.first())
        : secret.first());
  }

  /** Whether the place is in the version that is assumed to be like a removed one, and so is where the subject got the value. */
  private boolean isInStandIn(Occurrence occurrence, PlaceHistory.Arrival arrival) {
    return occurrence.credential().item.finding.entries().stream().anyMatch(
        source -> !scan.isKnown(source) && arrival.entry() <= source
            && names.secretOf(source) == names.secretOf(occurrence.entry()));
  }

  private static boolean isCommon(Credential credential) {
    return credential.fields.values().stream().noneMatch(ValueField::isDistinctive)
        || credential.fields.values().stream().anyMatch(field -> field.levels().getLast().length() < MIN_UNIQUE_BYTES);
  }

  /** Counts earlier versions too, so that replacing one of two places does not clear the other. */
  private boolean isOnlySource(Occurrence occurrence) {
    Finding finding = occurrence.credential().item.finding;
    long secret = names.secretOf(occurrence.entry());
    List<Long> entries = finding.references().stream().map(Finding.Reference::entry)
        .filter(entry -> names.secretOf(entry) == secret).toList();
    return Stream.concat(finding.entries().stream(), new LeakSource(scan).matchesOf(occurrence.credential()).stream())
        .allMatch(source -> names.secretOf(source) == secret)
        && Set.copyOf(entries).size() == entries.size();
  }
}
