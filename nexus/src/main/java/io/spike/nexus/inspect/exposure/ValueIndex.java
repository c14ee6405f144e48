package io.spike.nexus.inspect.exposure;

import io.spike.nexus.inspect.exposure.ValueFingerprints.Fingerprint;
import io.spike.nexus.inspect.exposure.VersionOrigins.Origin;
import io.spike.store.EventStore;
import io.spike.store.entry.Header;
import io.spike.store.log.LogReads;
import io.spike.store.log.LogState;
import io.spike.store.log.StoredEntry;
import io.spike.store.secret.Secret;
import io.spike.store.secret.SecretEvent;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.LongStream;

/**
 * Finds the versions that may contain a value, by 32 bits of its fingerprint. A candidate counts only once its stored
 * value is compared, so no result depends on a value that was removed. Lives in memory. Thread-safe.
 */
final class ValueIndex {

  private static final int ENTRIES_PER_READ = 256;

  private final EventStore store;
  private final Set<Integer> tenants;
  private final long clusterEpoch;
  private final ValueFingerprints fingerprints;
  private final List<Candidate> versions = new ArrayList<>();
  private final Map<Origin, Origin> origins = new HashMap<>();
  /** Sorted. The high half is from a digest, and the low half is an index into {@link #versions}. */
  private long[] slots = new long[16];
  private int size;
  private long indexedUpTo;
  private boolean hasDestroyedValues;

  /** The version that the entry at {@code sequence} wrote. */
  record Candidate(long sequence, Origin origin) {}

  /** Decrypts the versions that the secrets of these tenants keep. */
  ValueIndex(EventStore store, ValueSplitter splitter, Set<Integer> tenants) {
    this.store = store;
    this.tenants = tenants;
    this.fingerprints = new ValueFingerprints(store, splitter);
    LogState state = store.state();
    this.clusterEpoch = state.position().clusterEpoch();
    this.indexedUpTo = state.sequence();
    VersionOrigins finder = new VersionOrigins(store);
    for (int tenant : tenants) {
      for (int partition = 0; partition < LogReads.PARTITIONS; partition++) {
        LongStream.Builder firstEntries = LongStream.builder();
        store.log().forEachFirstEntry(tenant, partition, firstEntries);
        // In log order, neighbors share blocks on disk.
        firstEntries.build().sorted().forEach(first -> {
          Secret secret = secretOf(store.log().requireEntry(first).header());
          secret.versions().stream().filter(version -> version.hasValue() && version.sequence() <= state.sequence())
              .forEach(version -> add(version.sequence(), finder.of(secret, version.sequence())));
        });
      }
    }
    Arrays.sort(slots, 0, size);
  }

  boolean isFor(Set<Integer> requested) {
    return tenants.equals(requested) && clusterEpoch == store.state().position().clusterEpoch();
  }

  /** Adds the versions written since the last call, so that a secret that is moved between two pages is found. */
  synchronized void catchUp() {
    long end = store.state().sequence();
    int sorted = size;
    VersionOrigins finder = new VersionOrigins(store);
    try {
      while (indexedUpTo < end) {
        List<StoredEntry> entries = store.log().readEntries(indexedUpTo + 1, end, ENTRIES_PER_READ);
        for (StoredEntry stored : entries) {
          Header header = stored.header();
          if (tenants.contains(header.tenant())) {
            hasDestroyedValues |= stored.entry().event() instanceof SecretEvent.SecretDestroyed;
            if (stored.entry().event() instanceof SecretEvent.VersionAdded) {
              add(header.sequence(), finder.of(secretOf(header), header.sequence()));
            }
          }
          indexedUpTo = header.sequence();
        }
        if (entries.isEmpty()) {
          indexedUpTo = end;
        }
      }
    } finally {
      if (size != sorted) {
        Arrays.sort(slots, 0, size);
      }
    }
  }

  private Secret secretOf(Header header) {
    return store.log().secret(header.tenant(), header.stream()).orElseThrow();
  }

  private void add(long sequence, Origin origin) {
    for (Fingerprint each : fingerprints.of(sequence).orElse(List.of())) {
      if (size == slots.length) {
        slots = Arrays.copyOf(slots, size + size / 2);
      }
      slots[size++] = firstSlot(each.digest()) | versions.size();
    }
    versions.add(new Candidate(sequence, origins.computeIfAbsent(origin, _ -> origin)));
    if (versions.size() % ENTRIES_PER_READ == 0) {
      // Virtual threads are not preempted.
      Thread.yield();
    }
  }

  private static long firstSlot(ByteBuffer digest) {
    return (long) digest.getInt(0) << Integer.SIZE;
  }

  /** In log order, which is the same on every node. */
  synchronized List<Candidate> find(ByteBuffer digest) {
    long first = firstSlot(digest);
    int found = Arrays.binarySearch(slots, 0, size, first);
    List<Candidate> candidates = new ArrayList<>();
    for (int i = found < 0 ? -found - 1 : found; i < size && (slots[i] ^ first) >>> Integer.SIZE == 0; i++) {
      if (candidates.isEmpty() || slots[i] != slots[i - 1]) {
        candidates.add(versions.get((int) slots[i]));
      }
    }
    candidates.sort(Comparator.comparingLong(Candidate::sequence));
    return candidates;
  }

  synchronized List<Origin> origins() {
    return List.copyOf(origins.keySet());
  }

  synchronized boolean hasDestroyedValues() {
    return hasDestroyedValues;
  }

  ValueFingerprints fingerprints() {
    return fingerprints;
  }
}
