package io.spike.nexus.inspect.exposure;

import io.spike.api.AuditGap;
import io.spike.nexus.inspect.exposure.SecretLookup.VersionAt;
import io.spike.nexus.secret.LiveCredentials;
import io.spike.store.EventStore;
import io.spike.store.entry.PayloadType;
import io.spike.store.index.SecretUseSummary;
import io.spike.store.secret.Secret;
import io.spike.store.secret.VersionEntries;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Collects, for one page, the secrets that identities know through their use of other secrets. Not thread-safe. */
final class CopyExposure {

  /** Keeps a page within the size that clients accept. */
  private static final int MAX_ROWS = 10_000;

  private final EventStore store;
  private final SecretLookup secrets;
  private final ValueExposureCheck exposure;
  private final MoveFinder moves;
  private final Function<CopyGaps, CopyFinder> finderFactory;
  private final Function<String, List<SecretUseSummary>> usesOfPath;
  private final CopyGaps gaps = new CopyGaps();
  private final Map<String, List<SecretUseSummary>> uses = new HashMap<>();
  private final Map<Long, Set<List<String>>> directUsers = new HashMap<>();
  private final Map<List<String>, Exposed> rows = new LinkedHashMap<>();
  private @Nullable CopyFinder finder;

  /**
   * Through {@code use}, an identity knows the values that {@code holder} has under {@code keys}.
   *
   * @param assumed whether the link was inferred from a move
   */
  record Exposed(SecretUseSummary use, VersionAt holder, Set<String> keys, boolean assumed) {}

  /**
   * Decrypts nothing until there is a use to follow.
   *
   * @param usesOfPath the uses of a secret in the query's time range
   */
  CopyExposure(EventStore store, SecretLookup secrets, ValueExposureCheck exposure, MoveFinder moves,
      Function<CopyGaps, CopyFinder> finderFactory,
      Function<String, List<SecretUseSummary>> usesOfPath) {
    this.store = store;
    this.secrets = secrets;
    this.exposure = exposure;
    this.moves = moves;
    this.finderFactory = finderFactory;
    this.usesOfPath = usesOfPath;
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
      boolean assumed = !hasValue(known);
      for (CopyFinder.Copy copy : assumed ? copiesAfterMove(known) : copiesOf(known)) {
        if (!copy.version().path().equals(path) && isCurrent(copy.version())) {
          byVersion.getOrDefault(number, List.of()).stream().filter(use -> counts.test(use, copy.version().path()))
              .forEach(use -> add(use, copy.version(), copy.keys(), assumed));
        }
      }
      for (SecretLookup.Derivation derived : exposure.liveDerivations(known)) {
        currentOf(derived.sourcePath()).ifPresent(source -> byVersion.getOrDefault(number, List.of()).stream()
            .filter(use -> counts.test(use, source.path()))
            .forEach(use -> add(use, source, rotatedKeys(derived.credentials()), false)));
      }
      // Checked again, because it may have been destroyed meanwhile. A live secret is itself listed as assumed.
      if (reportsRemoval && !secret.isLive() && !hasValue(known)) {
        gaps.addRemoved(known);
      }
    });
  }

  /** The destination of a move stands in for the removed version. */
  private List<CopyFinder.Copy> copiesAfterMove(VersionAt removed) {
    List<CopyFinder.Copy> copies = new ArrayList<>();
    Optional<VersionAt> next = moves.findDestination(removed).map(secrets::writtenAt);
    while (next.isPresent() && !hasValue(next.get())) {
      VersionAt moved = next.get();
      currentOf(moved.path()).filter(_ -> !exposure.isReplacedByRotation(moved))
          .ifPresent(current -> copies.add(new CopyFinder.Copy(current, Set.of(), Set.of())));
      next = moves.findDestination(moved).map(secrets::writtenAt);
    }
    next.ifPresent(moved -> copies.addAll(copiesOf(moved)));
    return copies;
  }

  /** Adds the uses of other secrets that have a value of this secret's current version. */
  void traceBack(String path, Predicate<SecretUseSummary> counts) {
    currentOf(path).ifPresent(current -> copiesOf(current).stream().filter(copy -> !copy.version().path().equals(path))
        .forEach(
            copy -> usesOf(copy.version()).filter(counts).forEach(use -> add(use, current, copy.ownKeys(), false))));
    currentOf(path).ifPresent(current -> secrets.credentials(path).ifPresent(credentials -> credentials.stored()
        .derivedKeys().stream()
        .map(stored -> stored.key().fullPath(path)).distinct().flatMap(this::usedVersions)
        .filter(version -> exposure.liveDerivations(version).stream().anyMatch(each -> each.sourcePath().equals(path)))
        .flatMap(this::usesOf).filter(counts).toList()
        .forEach(use -> add(use, current, rotatedKeys(credentials), false))));
  }

  private static Set<String> rotatedKeys(LiveCredentials credentials) {
    return Set.copyOf(credentials.stored().rule().keys());
  }

  private Stream<VersionAt> usedVersions(String path) {
    Set<Long> numbers = uses.computeIfAbsent(path, usesOfPath).stream()
        .map(use -> use.newestRecord().access().version())
        .collect(Collectors.toSet());
    return secrets.find(path).stream().flatMap(secret -> VersionEntries.of(secret, numbers, store.log()::requireEntry)
        .entrySet().stream().map(each -> new VersionAt(path, secret, each.getKey(), each.getValue())));
  }

  private Optional<VersionAt> currentOf(String path) {
    return secrets.find(path).flatMap(
        secret -> secrets.current(secret)
            .map(version -> new VersionAt(path, secret, version.number(), version.sequence())));
  }

  private List<CopyFinder.Copy> copiesOf(VersionAt version) {
    if (finder == null) {
      finder = finderFactory.apply(gaps);
    }
    return finder.find(version, () -> usesOf(version).filter(use -> use.newestRecord().isRead()).toList());
  }

  private boolean isCurrent(VersionAt version) {
    return secrets.current(version.secret()).filter(current -> current.number() == version.number()).isPresent()
        || secrets.mayStillWork(version.path(), version.number());
  }

  private boolean hasValue(VersionAt version) {
    return store.log().hasPayload(version.sequence(), PayloadType.VALUE);
  }

  private Stream<SecretUseSummary> usesOf(VersionAt version) {
    return uses.computeIfAbsent(version.path(), usesOfPath).stream()
        .filter(use -> use.newestRecord().access().version() == version.number());
  }

  private void add(SecretUseSummary use, VersionAt holder, Set<String> keys, boolean assumed) {
    if (directUsers.computeIfAbsent(holder.sequence(),
        _ -> usesOf(holder).map(CopyExposure::userOf).collect(Collectors.toSet())).contains(userOf(use))) {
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
