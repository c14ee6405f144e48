package io.spike.nexus.inspect.exposure;

import io.spike.nexus.inspect.exposure.ComparisonRules.Zone;
import io.spike.nexus.inspect.exposure.SecretLookup.VersionAt;
import io.spike.nexus.inspect.exposure.ValueFingerprints.Fingerprint;
import io.spike.nexus.inspect.exposure.VersionOrigins.Origin;
import io.spike.store.EventStore;
import io.spike.store.index.SecretUseSummary;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Finds the versions that share a value with a given one, as far as {@link ComparisonRules} allow. For one page; not thread-safe. */
final class CopyFinder {

  /** Per value. Without a limit, a port number would link every secret with every other. */
  private static final int MAX_COPIES = 100;
  /** A read is timed by its node's clock, and a write by the leader's. */
  private static final long CLOCK_SKEW_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final EventStore store;
  private final ValueIndex index;
  private final ComparisonRules rules;
  private final SecretLookup secrets;
  private final CopyGaps gaps;
  private final boolean onlyCurrent;
  private final VersionOrigins origins;
  private final Map<ByteBuffer, Map<Zone, Holders>> holdersByValue = new HashMap<>();
  private final Map<Long, Map<ByteBuffer, Set<String>>> keysByEntry = new HashMap<>();
  private final Map<Origin, Boolean> isPartialByOrigin = new HashMap<>();
  private final List<Origin> indexedOrigins;
  /** The zones that contain every indexed version. */
  private final Set<Zone> commonZones = new HashSet<>();

  /** A version that has a value under {@code keys}, which the given version has under {@code ownKeys}. */
  record Copy(VersionAt version, Set<String> keys, Set<String> ownKeys) {}

  CopyFinder(EventStore store, ValueIndex index, ComparisonRules rules, SecretLookup secrets, CopyGaps gaps,
      boolean onlyCurrent) {
    this.store = store;
    this.index = index;
    this.rules = rules;
    this.secrets = secrets;
    this.gaps = gaps;
    this.onlyCurrent = onlyCurrent;
    this.origins = new VersionOrigins(store);
    this.indexedOrigins = index.origins().stream().sorted(Comparator.comparingInt(Origin::tenant)).toList();
    indexedOrigins.stream().findFirst().map(rules::zonesOf).ifPresent(commonZones::addAll);
    indexedOrigins.forEach(origin -> commonZones.retainAll(rules.zonesOf(origin)));
  }

  /**
   * May include versions of the same secret, and a version more than once.
   *
   * @param reads supplies the reads of {@code version}
   */
  List<Copy> find(VersionAt version, Supplier<List<SecretUseSummary>> reads) {
    Origin origin = origins.of(version.secret(), version.sequence());
    boolean isPartial = checkCoverage(origin);
    List<Zone> zones = rules.zonesOf(origin);
    List<SecretUseSummary> readers = isPartial ? reads.get() : List.of();
    List<Copy> copies = new ArrayList<>();
    keysByValue(version).forEach((digest, ownKeys) -> {
      Map<Zone, Holders> byZone = holdersByValue.computeIfAbsent(digest, this::groupCandidates);
      Map<Long, VersionAt> found = new LinkedHashMap<>();
      for (Zone zone : zones) {
        Holders holders = byZone.get(zone);
        if (holders != null) {
          holders.take(version).forEach(holder -> found.put(holder.sequence(), holder));
        }
      }
      for (SecretUseSummary read : readers) {
        Holders holders = byZone.get(rules.writtenBy(read.identity(), origin.tenant()));
        if (holders != null) {
          holders.verified(version).stream()
              .filter(holder -> store.log().latestTimeOf(holder.sequence()) + CLOCK_SKEW_NANOS >= read.firstTime())
              .forEach(holder -> found.put(holder.sequence(), holder));
        }
      }
      found.values()
          .forEach(holder -> copies.add(new Copy(holder, keysByValue(holder).getOrDefault(digest, Set.of()), ownKeys)));
    });
    return copies;
  }

  /** Reports a gap, and returns true, if some version shares no zone with this origin. */
  private boolean checkCoverage(Origin origin) {
    List<Zone> zones = rules.zonesOf(origin);
    return isPartialByOrigin.computeIfAbsent(origin, _ -> {
      if (zones.stream().anyMatch(commonZones::contains)) {
        return false;
      }
      Optional<Origin> other = indexedOrigins.stream().filter(each -> Collections.disjoint(zones, rules.zonesOf(each)))
          .findFirst();
      other.ifPresent(each -> gaps
          .addNotCompared(store.tenants().name((rules.isReadable(origin) ? each : origin).tenant()).orElseThrow()));
      return other.isPresent();
    });
  }

  private Map<Zone, Holders> groupCandidates(ByteBuffer digest) {
    Map<Zone, Holders> byZone = new HashMap<>();
    for (ValueIndex.Candidate candidate : index.find(digest)) {
      for (Zone zone : rules.zonesOf(candidate.origin())) {
        byZone.computeIfAbsent(zone, _ -> new Holders(digest)).candidates.add(candidate);
      }
    }
    return byZone;
  }

  private Map<ByteBuffer, Set<String>> keysByValue(VersionAt version) {
    return keysByEntry.computeIfAbsent(version.sequence(), sequence -> {
      Set<String> ignored = secrets.ignoredKeys(version.path());
      Optional<List<Fingerprint>> values = index.fingerprints().of(sequence);
      Map<ByteBuffer, Set<String>> keys = new LinkedHashMap<>();
      values.orElse(List.of()).stream().filter(each -> !ignored.contains(each.key()))
          .forEach(each -> keys.computeIfAbsent(each.digest(), _ -> new HashSet<>()).add(each.key()));
      return keys;
    });
  }

  /** The versions of one zone that have one value. Limits apply per zone, so that they reveal nothing about others. */
  private final class Holders {

    private final ByteBuffer digest;
    private final List<ValueIndex.Candidate> candidates = new ArrayList<>();
    private @Nullable List<VersionAt> verified;
    private boolean isExhausted;

    Holders(ByteBuffer digest) {
      this.digest = digest;
    }

    /** Too many holders are returned only once. */
    List<VersionAt> take(VersionAt source) {
      if (isExhausted) {
        return List.of();
      }
      List<VersionAt> holders = verified(source);
      if (holders.size() > MAX_COPIES) {
        isExhausted = true;
        gaps.addTruncated(source.path());
      }
      return holders;
    }

    List<VersionAt> verified(VersionAt loaded) {
      if (verified == null) {
        verified = candidates.stream()
            .map(each -> each.sequence() == loaded.sequence() ? loaded : secrets.writtenAt(each.sequence()))
            .filter(each -> onlyCurrent
                ? each.secret().current() == each.number() || secrets.mayStillWork(each.path(), each.number())
                : each.secret().version(each.number()).isPresent())
            .filter(each -> keysByValue(each).containsKey(digest)).limit(MAX_COPIES + 1).toList();
      }
      return verified;
    }
  }
}
