package io.spike.store.projection;

import io.spike.store.tenant.TenantSetting;
import io.spike.store.tenant.TenantEvent;
import io.spike.store.crypto.PayloadCipher;
import io.spike.store.crypto.DecryptionException;
import io.spike.store.entry.Header;
import io.spike.store.entry.PayloadType;
import io.spike.store.log.LogState;
import io.spike.store.log.LogStore;
import io.spike.store.log.StoredEntry;
import io.spike.store.secret.SecretEvent;
import io.spike.store.tenant.TenantPath;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Keeps the decrypted paths of all secrets in memory for listings, since the store holds only their hashes. One thread
 * writes; any thread may read.
 */
public final class SecretPathProjection extends SynchronousProjection {

  /** In characters; far above what callers can write. */
  private static final int MAX_PATH = 4096;

  private final LogStore log;
  private final KeyRing keys;
  private final EntryDecryptor decryptor;
  private final TenantNames tenants;
  private final PathIndex paths = new PathIndex();
  /** For the entries being processed; used only by that thread. */
  private PayloadCipher cipher = new PayloadCipher();

  SecretPathProjection(LogStore log, KeyRing keys, EntryDecryptor decryptor, TenantNames tenants,
      SkippedEntries skipped) {
    super(skipped);
    this.log = log;
    this.keys = keys;
    this.decryptor = decryptor;
    this.tenants = tenants;
  }

  @Override
  public String name() {
    return "secret-names";
  }

  /**
   * Full paths that begin with {@code prefix}, sorted as strings.
   *
   * @param upTo only secrets whose first entry has at most this sequence
   */
  public List<String> find(String prefix, long upTo) {
    return paths.find(prefix, upTo);
  }

  /**
   * Whether {@code condition} holds for any full path that begins with {@code prefix}. Tests paths in order and stops
   * at the first match.
   */
  public boolean anyMatch(String prefix, Predicate<String> condition) {
    return paths.anyMatch(prefix, condition);
  }

  /**
   * The first full path that begins with {@code prefix} and is not before {@code from}; {@code upTo} as for
   * {@link #find}.
   */
  public Optional<String> first(String prefix, String from, long upTo) {
    return paths.first(prefix, from, upTo);
  }

  void clear() {
    paths.clear();
  }

  @Override
  public void apply(List<? extends StoredEntry> entries) {
    try {
      super.apply(entries);
    } finally {
      // It holds keys on the heap.
      cipher = new PayloadCipher();
    }
  }

  @Override
  void updateFrom(StoredEntry next) throws DecryptionException {
    switch (next.entry().event()) {
      case TenantEvent.TenantErased e -> removeTenant(e.tenant());
      case TenantEvent.TenantChanged e when e.changes().values().containsKey(TenantSetting.SEALED) -> {
        reloadTenant(e.tenant(), next.header().sequence());
      }
      default -> {
      }
    }
    if (keys.isUnavailable(next.header().tenant())) {
      return;
    }
    if (next.entry().event() instanceof SecretEvent.VersionAdded && next.header().previousSequence() == 0) {
      paths.add(path(next.header(), next.storedPayload(PayloadType.DESCRIPTOR).orElseThrow(), cipher));
    }
  }

  /** Reloads a tenant's paths up to that entry, after it may have been sealed or unsealed. */
  void reloadTenant(int tenant, long upTo) {
    removeTenant(tenant);
    if (keys.of(tenant).isPresent()) {
      onAllCores(() -> paths.add(read(List.of(tenant), upTo)));
    }
  }

  private void removeTenant(int tenant) {
    paths.remove(new TenantPath(tenants.name(tenant).orElseThrow(), "").fullPath());
  }

  /** The path of a secret, from the descriptor of its first entry. */
  private SecretPath path(Header header, byte[] descriptor, PayloadCipher payloadCipher) throws DecryptionException {
    String path = decryptor.descriptor(header, descriptor, payloadCipher).getPath();
    String tenant = tenants.name(header.tenant())
        .orElseThrow(() -> new DecryptionException("tenant " + header.tenant() + " has no name"));
    if (path.length() > MAX_PATH) {
      throw new DecryptionException("its path has an invalid length of " + path.length() + " characters");
    }
    return new SecretPath(new TenantPath(tenant, path).fullPath(), header.sequence());
  }

  /** Uses all cores and reads the names in disk order. */
  @Override
  void updateFrom(LogState now) {
    onAllCores(() -> paths.set(read(decryptableTenants(now), now.sequence())));
  }

  private static void onAllCores(Runnable work) {
    // Ratis appends a follower's entries on the common pool, so its threads must stay free.
    try (ForkJoinPool cores = new ForkJoinPool()) {
      cores.submit(work).join();
    }
  }

  /** The tenants whose secrets can be decrypted; the others have already been reported. */
  private List<Integer> decryptableTenants(LogState start) {
    return start.tenants().keySet().stream()
        .filter(tenant -> keys.of(tenant).isPresent() && tenants.name(tenant).isPresent()).toList();
  }

  /**
   * The paths of all secrets of {@code tenantNumbers} whose first entry is at or before {@code upTo}; the log may grow
   * meanwhile.
   */
  private PathRun[] read(List<Integer> tenantNumbers, long upTo) {
    long[] firstEntries = firstEntries(tenantNumbers, upTo);
    PathRun[] runs = new PathRun[(firstEntries.length + PathRun.MAX_PATHS - 1) / PathRun.MAX_PATHS];
    runInParallel(runs.length, () -> {
      PayloadCipher workerCipher = new PayloadCipher();
      return run -> runs[run] = read(
          Arrays.copyOfRange(firstEntries, run * PathRun.MAX_PATHS,
              Math.min(firstEntries.length, (run + 1) * PathRun.MAX_PATHS)),
          workerCipher);
    });
    return runs;
  }

  /** Sequences of the first entries, ascending. */
  private long[] firstEntries(List<Integer> tenantNumbers, long upTo) {
    long[][] found = new long[tenantNumbers.size() * LogStore.PARTITIONS][];
    runInParallel(found.length,
        () -> partition -> found[partition] = firstEntries(tenantNumbers.get(partition / LogStore.PARTITIONS),
            partition % LogStore.PARTITIONS,
            upTo));
    long[] all = new long[Arrays.stream(found).mapToInt(partition -> partition.length).sum()];
    int length = 0;
    for (long[] partition : found) {
      System.arraycopy(partition, 0, all, length, partition.length);
      length += partition.length;
    }
    // Fast, since it detects sorted runs.
    Arrays.parallelSort(all);
    return all;
  }

  private long[] firstEntries(int tenant, int partition, long upTo) {
    long[][] found = {new long[1024]};
    int[] count = {0};
    log.forEachFirstEntry(tenant, partition, sequence -> {
      if (sequence <= upTo) {
        if (count[0] == found[0].length) {
          found[0] = Arrays.copyOf(found[0], 2 * count[0]);
        }
        found[0][count[0]++] = sequence;
      }
    });
    long[] firstEntries = Arrays.copyOf(found[0], count[0]);
    Arrays.sort(firstEntries);
    return firstEntries;
  }

  private PathRun read(long[] firstEntries, PayloadCipher workerCipher) {
    SecretPath[] found = new SecretPath[firstEntries.length];
    int[] count = {0};
    log.visitDescriptors(firstEntries, (header, descriptor) -> {
      try {
        found[count[0]] = path(header, Objects.requireNonNull(descriptor, "a descriptor is missing"), workerCipher);
        count[0]++;
      } catch (DecryptionException e) {
        skip(header, e);
      }
    });
    return PathRun.of(found, count[0]);
  }

  /**
   * Distributes {@code count} work items over all cores. Each takes the next item when it is done, so none waits for
   * the slowest.
   */
  private static void runInParallel(int count, Supplier<IntConsumer> workerFactory) {
    AtomicInteger next = new AtomicInteger();
    IntStream.range(0, Runtime.getRuntime().availableProcessors()).parallel().forEach(_ -> {
      IntConsumer work = workerFactory.get();
      for (int item = next.getAndIncrement(); item < count; item = next.getAndIncrement()) {
        work.accept(item);
      }
    });
  }
}
