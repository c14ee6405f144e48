package io.spike.nexus.inspect.exposure;

import io.spike.api.ScanProgress;
import io.spike.nexus.inspect.exposure.VersionOrigins.Origin;
import io.spike.nexus.inspect.value.Probe;
import io.spike.nexus.inspect.value.ValueMatch;
import io.spike.nexus.inspect.value.ValueTable;
import io.spike.store.EventStore;
import io.spike.store.entry.Header;
import io.spike.store.log.LogReads;
import io.spike.store.log.LogState;
import io.spike.store.log.StoredEntry;
import io.spike.store.secret.Secret;
import io.spike.store.secret.SecretEvent;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Finds the versions that may contain a value. A candidate counts only once its stored value is compared, so no result
 * depends on a value that was removed. Lives in memory. Thread-safe.
 */
final class ValueIndex {

  private static final int ENTRIES_PER_READ = 256;
  private static final long MAX_NANOS_WITHOUT_YIELD = TimeUnit.MILLISECONDS.toNanos(5);

  private final EventStore store;
  private final Set<Integer> tenants;
  private final long clusterEpoch;
  private final ValueFingerprints fingerprints;
  private final List<Candidate> versions = new ArrayList<>();
  private final Map<Origin, Origin> origins = new HashMap<>();
  /** Its IDs are indexes into {@link #versions}, which is in log order and so the same on every node. */
  private final ValueTable table = new ValueTable(Runtime.getRuntime().maxMemory() / 16);
  private final List<Candidate> withoutText = new ArrayList<>();
  private long indexedUpTo;
  private volatile long memoryBytes;
  private long lastYield = System.nanoTime();
  private boolean hasDestroyedValues;

  /** The version that the entry at {@code sequence} wrote. */
  record Candidate(long sequence, Origin origin) {}

  private record KeptVersion(long firstSequence, long sequence) {}

  /** Decrypts the versions that the secrets of these tenants keep. Does not yield, so call it on a platform thread. */
  ValueIndex(EventStore store, ValueSplitter splitter, Set<Integer> tenants, Consumer<ScanProgress> progress) {
    this.store = store;
    this.tenants = tenants;
    this.fingerprints = new ValueFingerprints(store, splitter);
    LogState state = store.state();
    this.clusterEpoch = state.position().clusterEpoch();
    this.indexedUpTo = state.sequence();
    VersionOrigins finder = new VersionOrigins(store);
    List<KeptVersion> kept = listKeptVersions();
    progress.accept(new ScanProgress("versions", 0, kept.size()));
    Map<Long, Origin> laterOrigins = new HashMap<>();
    // By secret, because its versions share their predecessors.
    kept.stream().filter(version -> version.sequence != version.firstSequence)
        .sorted(Comparator.comparingLong(KeptVersion::firstSequence)).forEach(
            version -> laterOrigins.put(version.sequence, intern(finder.of(version.firstSequence, version.sequence))));
    long[] sequences = kept.stream().mapToLong(KeptVersion::sequence).sorted().toArray();
    new ValueScan(store.log(), fingerprints).forEach(sequences, scanned -> {
      long sequence = scanned.header().sequence();
      Origin origin = laterOrigins.remove(sequence);
      add(new Candidate(sequence, origin != null ? origin : intern(finder.ofFirst(scanned.header()))),
          scanned.postings());
      progress.accept(new ScanProgress("versions", versions.size(), sequences.length));
    });
    table.sort();
  }

  private List<KeptVersion> listKeptVersions() {
    List<KeptVersion> kept = new ArrayList<>();
    for (int tenant : tenants) {
      for (int partition = 0; partition < LogReads.PARTITIONS; partition++) {
        store.log().forEachSecret(tenant, partition, secret -> {
          for (Secret.Version version : secret.versions()) {
            if (version.hasValue() && version.sequence() <= indexedUpTo) {
              kept.add(new KeptVersion(secret.firstSequence(), version.sequence()));
            }
          }
        });
      }
    }
    return kept;
  }

  boolean isFor(Set<Integer> requested) {
    return tenants.equals(requested) && clusterEpoch == store.state().position().clusterEpoch();
  }

  /** Adds the versions written since the last call, so that a secret that is moved between two pages is found. */
  synchronized void catchUp() {
    long end = store.state().sequence();
    VersionOrigins finder = new VersionOrigins(store);
    try {
      while (indexedUpTo < end) {
        List<StoredEntry> entries = store.log().readEntries(indexedUpTo + 1, end, ENTRIES_PER_READ);
        for (StoredEntry stored : entries) {
          Header header = stored.header();
          if (tenants.contains(header.tenant())) {
            hasDestroyedValues |= stored.entry().event() instanceof SecretEvent.SecretDestroyed;
            if (stored.entry().event() instanceof SecretEvent.VersionAdded) {
              yieldPeriodically();
              Candidate version = new Candidate(header.sequence(),
                  intern(finder.of(secretOf(header), header.sequence())));
              fingerprints.of(header.sequence()).ifPresent(values -> add(version, new ValueTable.Postings(values)));
            }
          }
          indexedUpTo = header.sequence();
        }
        if (entries.isEmpty()) {
          indexedUpTo = end;
        }
      }
    } finally {
      table.sort();
    }
  }

  private Secret secretOf(Header header) {
    return store.log().secret(header.tenant(), header.stream()).orElseThrow();
  }

  private Origin intern(Origin origin) {
    return origins.computeIfAbsent(origin, _ -> origin);
  }

  private void add(Candidate version, ValueTable.Postings postings) {
    if (!table.add(versions.size(), postings)) {
      withoutText.add(version);
    }
    versions.add(version);
    memoryBytes = table.memoryBytes();
  }

  /** Virtual threads are not preempted. */
  private void yieldPeriodically() {
    if (System.nanoTime() - lastYield > MAX_NANOS_WITHOUT_YIELD) {
      Thread.yield();
      lastYield = System.nanoTime();
    }
  }

  synchronized Set<Probe> probesOf(ValueMatch.Side source, boolean searchesText) {
    return table.probesOf(source, searchesText);
  }

  /** The IDs of the candidates, in log order. */
  synchronized int[] find(Probe probe, ValueTable.Filter filter) {
    return table.find(probe, filter);
  }

  synchronized Candidate candidate(int id) {
    return versions.get(id);
  }

  /** The versions that can be found only by their whole values, because of a limit. */
  synchronized List<Candidate> withoutText() {
    return List.copyOf(withoutText);
  }

  synchronized List<Origin> origins() {
    return List.copyOf(origins.keySet());
  }

  synchronized boolean hasDestroyedValues() {
    return hasDestroyedValues;
  }

  long memoryBytes() {
    return memoryBytes;
  }

  ValueFingerprints fingerprints() {
    return fingerprints;
  }
}
