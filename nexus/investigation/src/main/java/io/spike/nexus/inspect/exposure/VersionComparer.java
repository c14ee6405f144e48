package io.spike.nexus.inspect.exposure;

import io.spike.nexus.inspect.exposure.SecretLookup.VersionAt;
import io.spike.nexus.inspect.value.ValueMatch;
import io.spike.nexus.inspect.value.ValueMatch.Side;
import io.spike.nexus.inspect.value.VersionValues;
import io.spike.store.tenant.TenantPath;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Compares two versions, and looks inside their values only if the caller may read both. Keeps the hashes of recently
 * used versions. For one query; not thread-safe.
 */
final class VersionComparer {

  private static final long MAX_CACHED_BYTES = Runtime.getRuntime().maxMemory() / 16;

  private final ValueFingerprints fingerprints;
  private final SecretLookup secrets;
  private final ComparisonRules rules;
  private final CopyGaps gaps;
  private final SequencedMap<Cached, VersionValues> cache = new LinkedHashMap<>(16, 0.75f, true);
  private long cachedBytes;

  private record Cached(long entry, boolean hasFields) {}

  VersionComparer(ValueFingerprints fingerprints, SecretLookup secrets, ComparisonRules rules, CopyGaps gaps) {
    this.fingerprints = fingerprints;
    this.secrets = secrets;
    this.rules = rules;
    this.gaps = gaps;
  }

  /** Of the version that an entry wrote; empty if its value was destroyed or pruned. */
  Optional<VersionValues> valuesOf(long entry) {
    return load(new Cached(entry, false), () -> fingerprints.of(entry));
  }

  /** The same with its fields and marks, which costs more. */
  Optional<VersionValues> withFields(VersionAt version) {
    // The keys of a request would let others test guesses of the names inside a text.
    return load(new Cached(version.sequence(), true), () -> fingerprints.withFields(version.sequence(),
        rules.mayRead(version) ? secrets.ignoredKeys(version.path()) : secrets.storedMarks(version.path())));
  }

  boolean hasOnlyMarkedValues(VersionAt version) {
    return !secrets.ignoredKeys(version.path()).isEmpty()
        && withFields(version).filter(values -> values.fields().hasOnlyMarkedValues()).isPresent();
  }

  private Optional<VersionValues> load(Cached entry, Supplier<Optional<VersionValues>> loader) {
    VersionValues cached = cache.get(entry);
    if (cached != null) {
      return Optional.of(cached);
    }
    Optional<VersionValues> loaded = loader.get();
    loaded.ifPresent(values -> {
      cache.put(entry, values);
      cachedBytes += values.memoryBytes();
      while (cachedBytes > MAX_CACHED_BYTES && cache.size() > 2) {
        cachedBytes -= cache.pollFirstEntry().getValue().memoryBytes();
      }
    });
    return loaded;
  }

  /** A version without its marked keys. */
  Optional<Side> sideOf(VersionAt version) {
    Set<String> marks = secrets.ignoredKeys(version.path());
    return (marks.isEmpty() ? valuesOf(version.sequence()) : withFields(version))
        .map(values -> new Side(values, marks));
  }

  /** Empty if a value is gone. Reports a gap if the caller may not read both. */
  Optional<ValueMatch> compare(VersionAt source, VersionAt holder) {
    if (!rules.mayRead(source) || !rules.mayRead(holder)) {
      gaps.addTextNotSearched(TenantPath.tenantOfPrefix((rules.mayRead(source) ? holder : source).path()));
    }
    // Within a secret, what matters is under which key the value is now.
    Optional<Side> known = source.path().equals(holder.path())
        ? valuesOf(source.sequence()).map(values -> new Side(values, Set.of()))
        : sideOf(source);
    return known.flatMap(side -> compareCandidate(source, side, holder));
  }

  /** Reports no gap to a caller who may not read both, because it would reveal that there is a candidate. */
  Optional<ValueMatch> compareCandidate(VersionAt source, Side known, VersionAt holder) {
    boolean searchesText = rules.mayRead(source) && rules.mayRead(holder);
    Optional<ValueMatch> match = sideOf(holder)
        .map(side -> new ValueMatch(known, side, searchesText, source.path().equals(holder.path())));
    if (match.filter(each -> !each.isComplete()).isPresent()) {
      gaps.addTextTooLarge((known.values().isComplete() ? holder : source).path());
    }
    return match;
  }
}
