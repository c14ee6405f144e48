package io.spike.nexus.inspect.exposure;

import io.spike.api.AuditGap;
import io.spike.api.SecretUse;
import io.spike.nexus.inspect.exposure.SecretLookup.VersionAt;
import io.spike.store.EventStore;
import io.spike.store.index.SecretUseSummary;
import io.spike.store.secret.Secret;
import io.spike.store.secret.VersionEntries;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Collects, for one page, the secrets that identities know through their use of other secrets. Not thread-safe. */
final class CopyExposure {

  /** Keeps a page within the size that clients accept. */
  private static final int MAX_ROWS = 10_000;

  private final EventStore store;
  private final SecretLookup secrets;
  private final ValueExposureCheck exposure;
  private final CopyLocator locator;
  private final CopyGaps gaps;
  private final SettingMatches settingMatches;
  private final BiPredicate<SecretUseSummary, String> wouldList;
  private final Map<Long, Set<List<String>>> directUsers = new HashMap<>();
  private final Map<List<String>, Exposed> rows = new LinkedHashMap<>();

  /**
   * Through {@code use}, an identity knows the values that {@code holder} has under {@code keys}.
   *
   * @param assumed whether the link was inferred from a move
   */
  record Exposed(SecretUseSummary use, VersionAt holder, Set<String> keys, boolean assumed) {}

  /** @param wouldList whether the report would have a row for a use and a path, if ordinary settings counted */
  CopyExposure(EventStore store, ValueComparison comparison, BiPredicate<SecretUseSummary, String> wouldList) {
    this.store = store;
    this.secrets = comparison.secrets;
    this.exposure = comparison.exposure;
    this.locator = comparison.locator;
    this.gaps = comparison.gaps;
    this.settingMatches = comparison.settingMatches;
    this.wouldList = wouldList;
  }

  /** Adds the other secrets that serve a value of these uses, if {@code counts} accepts the use and that secret's path. */
  void follow(String path, Collection<SecretUseSummary> exposed, BiPredicate<SecretUseSummary, String> counts) {
    if (!exposed.isEmpty()) {
      secrets.find(path).ifPresent(secret -> follow(path, secret, exposed, counts, true));
    }
  }

  /**
   * The same for identities that may still read the path, if its secret is deleted: they have lost the values too. Every
   * deleted secret is pruned in the end, so that alone is no gap.
   */
  void followIfDeleted(String path, Collection<SecretUseSummary> exposed,
      BiPredicate<SecretUseSummary, String> counts) {
    if (!exposed.isEmpty()) {
      secrets.find(path).filter(secret -> !secret.isLive())
          .ifPresent(secret -> follow(path, secret, exposed, counts, false));
    }
  }

  private void follow(String path, Secret secret, Collection<SecretUseSummary> exposed,
      BiPredicate<SecretUseSummary, String> counts, boolean reportsRemoval) {
    Map<Long, List<SecretUseSummary>> byVersion = exposed.stream()
        .collect(Collectors.groupingBy(use -> use.newestRecord().access().version()));
    VersionEntries.of(secret, byVersion.keySet(), store.log()::requireEntry).forEach((number, sequence) -> {
      VersionAt known = new VersionAt(path, secret, number, sequence);
      for (CopyLocator.Holder holder : locator.holdersOf(known)) {
        List<SecretUseSummary> uses = byVersion.getOrDefault(number, List.of());
        if (holder.isSetting()) {
          uses.forEach(use -> countSetting(use, holder.version().path()));
        } else {
          uses.stream().filter(use -> counts.test(use, holder.version().path()))
              .forEach(use -> add(use, holder.version(), holder.keys(), holder.isAssumed()));
        }
      }
      // Checked again, because it may have been destroyed meanwhile. A live secret is itself listed as assumed.
      if (reportsRemoval && !secret.isLive() && !secrets.hasValue(known)) {
        gaps.addRemoved(known);
      }
    });
  }

  /** Adds the uses of other secrets that have a value of this secret's current version. */
  void traceBack(String path, Predicate<SecretUseSummary> counts) {
    secrets.currentOf(path).ifPresent(current -> locator.copiesOf(current).stream()
        .filter(copy -> !copy.version().path().equals(path))
        .forEach(copy -> locator.usesOf(copy.version()).filter(counts).forEach(use -> {
          if (copy.isSetting()) {
            countSetting(use, copy.version().path());
          } else {
            add(use, current, copy.ownKeys(), false);
          }
        })));
    secrets.currentOf(path).ifPresent(current -> secrets.credentials(path).ifPresent(credentials -> credentials.stored()
        .derivedKeys().stream()
        .map(stored -> stored.key().fullPath(path)).distinct().flatMap(this::usedVersions)
        .filter(version -> exposure.liveDerivations(version).stream().anyMatch(each -> each.sourcePath().equals(path)))
        .flatMap(locator::usesOf).filter(counts).toList()
        .forEach(use -> add(use, current, CopyLocator.rotatedKeys(credentials), false))));
  }

  /** See {@link CopyLocator#findPossibleSources}. */
  Optional<Stream<String>> findPossibleSources(List<String> paths) {
    return locator.findPossibleSources(paths);
  }

  private Stream<VersionAt> usedVersions(String path) {
    Set<Long> numbers = locator.usesOf(path).stream()
        .map(use -> use.newestRecord().access().version())
        .collect(Collectors.toSet());
    return secrets.find(path).stream().flatMap(secret -> VersionEntries.of(secret, numbers, store.log()::requireEntry)
        .entrySet().stream().map(each -> new VersionAt(path, secret, each.getKey(), each.getValue())));
  }

  private void add(SecretUseSummary use, VersionAt holder, Set<String> keys, boolean assumed) {
    if (directUsers.computeIfAbsent(holder.sequence(),
        _ -> locator.usesOf(holder).map(CopyExposure::userOf).collect(Collectors.toSet())).contains(userOf(use))) {
      return;
    }
    if (rows.size() >= MAX_ROWS) {
      gaps.addTruncated(use.newestRecord().access().path());
      return;
    }
    // Reads and writes stay apart, because clients list readers alone.
    rows.computeIfAbsent(List.of(use.identity(), holder.path(), use.newestRecord().access().operation()),
        _ -> new Exposed(use, holder, new TreeSet<>(), assumed)).keys().addAll(keys);
  }

  /** Counts a secret that shares only ordinary settings with a used version. */
  void countSetting(SecretUseSummary use, String path) {
    if (!settingMatches.contains(path) && wouldList.test(use, path)) {
      settingMatches.add(path);
    }
  }

  /** The number of such secrets, without those that these rows expose. */
  int settingMatches(List<SecretUse> listed) {
    listed.stream().filter(use -> use.state() == SecretUse.State.CURRENT).map(SecretUse::path)
        .forEach(settingMatches::exclude);
    return settingMatches.count();
  }

  /** Several logins can share an ID, and only one of them may have lost access. */
  private static List<String> userOf(SecretUseSummary use) {
    return List.of(use.identity(), use.newestRecord().access().login());
  }

  /** Whether to continue on another page, if the query can. */
  boolean isPageFull() {
    return rows.size() >= MAX_ROWS / 2;
  }

  Collection<Exposed> rows() {
    return rows.values();
  }

  List<AuditGap> gaps() {
    return gaps.list();
  }
}
