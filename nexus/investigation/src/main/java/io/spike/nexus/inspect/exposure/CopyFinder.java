package io.spike.nexus.inspect.exposure;

import io.spike.nexus.inspect.exposure.ComparisonRules.Zone;
import io.spike.nexus.inspect.exposure.SecretLookup.VersionAt;
import io.spike.nexus.inspect.exposure.ValueIndex.Candidate;
import io.spike.nexus.inspect.exposure.VersionOrigins.Origin;
import io.spike.nexus.inspect.value.Probe;
import io.spike.nexus.inspect.value.ValueMatch;
import io.spike.nexus.inspect.value.ValueTable.Filter;
import io.spike.store.EventStore;
import io.spike.store.index.SecretUseSummary;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the versions that share a value with a given one, as far as {@link ComparisonRules} allow. For one page; not thread-safe. */
final class CopyFinder {

  /** Per value. Without a limit, a common value would link every secret with every other. */
  private static final int MAX_COPIES = 100;
  /** Per value in a report about one secret, whose work grows only with the number of copies. */
  private static final int MAX_COPIES_OF_ONE_SECRET = 5_000;
  /** Matches on settings are only counted, which is not worth decrypting much of the store. */
  private static final int MAX_SETTING_MATCHES = 500;
  private static final int MAX_POSSIBLE_SOURCES = 5_000;

  private final EventStore store;
  private final ValueIndex index;
  private final ComparisonRules rules;
  private final SecretLookup secrets;
  private final CopyGaps gaps;
  private final ComparisonOptions options;
  private final VersionComparer comparer;
  private final SearchCoverage coverage;
  private final Map<Lookup, Holders> holdersByLookup = new HashMap<>();
  private final Map<Long, Optional<VersionAt>> eligibleVersions = new HashMap<>();
  private final Map<Integer, Boolean> searchedTenants = new HashMap<>();
  private final Set<Long> settingMatches = new HashSet<>();

  /**
   * A version that has a value under {@code keys}, which the given version has under {@code ownKeys}.
   *
   * @param isSetting whether only ordinary settings match; then there are no keys
   */
  record Copy(VersionAt version, Set<String> keys, Set<String> ownKeys, boolean isSetting) {}

  /** @param zone null for the versions that the caller may read */
  private record Lookup(Probe probe, Filter filter, @Nullable Zone zone) {}

  /** Limits apply per lookup, and so per zone, so that they reveal nothing about other zones. */
  private static final class Holders {
    final List<VersionAt> versions = new ArrayList<>();
    boolean isExhausted;
  }

  CopyFinder(EventStore store, ValueIndex index, ComparisonRules rules, SecretLookup secrets, CopyGaps gaps,
      ComparisonOptions options) {
    this.store = store;
    this.index = index;
    this.rules = rules;
    this.secrets = secrets;
    this.gaps = gaps;
    this.options = options;
    this.comparer = new VersionComparer(index.fingerprints(), secrets, rules, gaps);
    this.coverage = new SearchCoverage(store, index, rules, gaps, this::eligibleVersion);
  }

  /**
   * May include versions of the same secret.
   *
   * @param reads supplies the reads of {@code version}
   */
  List<Copy> find(VersionAt version, Supplier<List<SecretUseSummary>> reads) {
    Origin origin = rules.originOf(version);
    List<SecretUseSummary> readers = coverage.check(version, origin) ? List.of() : reads.get();
    return comparer.sideOf(version).map(side -> new Search(version, side, origin, readers).run()).orElse(List.of());
  }

  /**
   * At least the paths of the kept versions that reveal a credential of these. Empty if they are too many, or unless the
   * caller may read every version: nothing is compared, so the result would confirm guesses.
   */
  Optional<Set<String>> findPossibleSources(List<VersionAt> versions) {
    if (!versions.stream().allMatch(rules::mayRead) || !index.origins().stream().allMatch(rules::isReadable)) {
      return Optional.empty();
    }
    List<Candidate> candidates = Stream.concat(index.withoutText().stream(),
        versions.stream().flatMap(version -> comparer.sideOf(version).stream())
            .flatMap(side -> index.probesOf(side, true).stream()).distinct()
            .flatMapToInt(
                probe -> Arrays.stream(index.find(probe, probe.isWholeCredential() ? Filter.ALL : Filter.CREDENTIALS)))
            .distinct().mapToObj(index::candidate))
        .limit(MAX_POSSIBLE_SOURCES + 1).toList();
    return candidates.size() > MAX_POSSIBLE_SOURCES
        ? Optional.empty()
        : Optional.of(candidates.stream().map(each -> secrets.writtenAt(each.sequence()).path())
            .collect(Collectors.toSet()));
  }

  private Optional<VersionAt> eligibleVersion(Candidate candidate) {
    // A common value has holders in every tenant, whose paths would otherwise all be decrypted.
    if (!searchedTenants.computeIfAbsent(candidate.origin().tenant(), tenant -> store.tenants().name(tenant)
        .filter(name -> !name.isEmpty()).map(name -> options.listsCopiesIn().test("tenants/" + name + "/"))
        .orElse(true))) {
      return Optional.empty();
    }
    return eligibleVersions.computeIfAbsent(candidate.sequence(),
        sequence -> Optional.of(secrets.writtenAt(sequence)).filter(each -> options.listsCopiesIn().test(each.path()))
            .filter(each -> options.isAboutOneSecret()
                ? each.secret().version(each.number()).isPresent()
                : each.secret().current() == each.number() || secrets.mayStillWork(each.path(), each.number())));
  }

  /** For one version. */
  private final class Search {

    private final VersionAt source;
    private final ValueMatch.Side known;
    private final Origin origin;
    private final List<SecretUseSummary> readers;
    private final Map<Long, Optional<ValueMatch>> matches = new HashMap<>();
    private final Map<Long, Copy> copies = new LinkedHashMap<>();

    Search(VersionAt source, ValueMatch.Side known, Origin origin, List<SecretUseSummary> readers) {
      this.source = source;
      this.known = known;
      this.origin = origin;
      this.readers = readers;
    }

    List<Copy> run() {
      Set<Probe> probes = index.probesOf(known, rules.mayRead(source));
      for (Probe probe : probes) {
        for (VersionAt holder : holders(probe, options.countsSettings() ? Filter.ALL : Filter.CREDENTIALS)) {
          match(holder).map(match -> match.keys(options.countsSettings())).filter(keys -> !keys.isEmpty()).ifPresent(
              keys -> copies.put(holder.sequence(), new Copy(holder, keys.ofHolder(), keys.ofSource(), false)));
        }
      }
      for (Probe probe : probes) {
        if (!options.countsSettings() && settingMatches.size() < MAX_SETTING_MATCHES) {
          holders(probe, Filter.SETTINGS).forEach(this::addSetting);
        }
      }
      return List.copyOf(copies.values());
    }

    private void addSetting(VersionAt holder) {
      if (!holder.path().equals(source.path())
          && copies.putIfAbsent(holder.sequence(), new Copy(holder, Set.of(), Set.of(), true)) == null) {
        settingMatches.add(holder.sequence());
      }
    }

    private List<VersionAt> holders(Probe probe, Filter filter) {
      if (probe.searchesText()) {
        return take(new Lookup(probe, filter, null));
      }
      List<VersionAt> found = new ArrayList<>();
      coverage.zonesToSearch(origin).forEach(zone -> found.addAll(take(new Lookup(probe, filter, zone))));
      for (SecretUseSummary read : readers) {
        verified(new Lookup(probe, filter, rules.writtenBy(read.identity(), origin.tenant()))).versions.stream()
            .filter(holder -> rules.isWrittenAfter(holder, read)).forEach(found::add);
      }
      return found;
    }

    /** Too many holders are returned only once, unless all searches start from the same secret. */
    private List<VersionAt> take(Lookup lookup) {
      Holders holders = verified(lookup);
      if (holders.isExhausted) {
        return List.of();
      }
      if (holders.versions.size() > maxCopies(lookup)) {
        holders.isExhausted = !options.isAboutOneSecret();
        if (lookup.filter != Filter.SETTINGS) {
          gaps.addTruncated(source.path());
        }
      }
      return holders.versions;
    }

    private int maxCopies(Lookup lookup) {
      return options.isAboutOneSecret() && lookup.filter != Filter.SETTINGS ? MAX_COPIES_OF_ONE_SECRET : MAX_COPIES;
    }

    private Holders verified(Lookup lookup) {
      Holders holders = holdersByLookup.get(lookup);
      if (holders != null) {
        return holders;
      }
      holders = new Holders();
      Zone zone = lookup.zone;
      Predicate<VersionAt> isMatch = holder -> (zone != null || rules.mayRead(holder))
          && match(holder).filter(match -> !match.keys(lookup.filter != Filter.CREDENTIALS).isEmpty()).isPresent();
      int[] ids = index.find(lookup.probe, lookup.filter);
      for (int i = 0; i < ids.length && holders.versions.size() <= maxCopies(lookup); i++) {
        Candidate candidate = index.candidate(ids[i]);
        if (zone == null || rules.zonesOf(candidate.origin()).contains(zone)) {
          eligibleVersion(candidate).filter(isMatch).ifPresent(holders.versions::add);
        }
      }
      // Most values have one or two holders, and a large text has very many lookups.
      if (ids.length > 2) {
        holdersByLookup.put(lookup, holders);
      }
      return holders;
    }

    private Optional<ValueMatch> match(VersionAt holder) {
      return matches.computeIfAbsent(holder.sequence(), _ -> comparer.compareCandidate(source, known, holder));
    }
  }
}
