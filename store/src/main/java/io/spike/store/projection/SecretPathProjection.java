package io.spike.store.projection;

import io.spike.store.crypto.DecryptionException;
import io.spike.store.crypto.PayloadCipher;
import io.spike.store.entry.Header;
import io.spike.store.entry.PayloadType;
import io.spike.store.log.LogState;
import io.spike.store.log.LogStore;
import io.spike.store.log.StoredEntry;
import io.spike.store.secret.SecretEvent;
import io.spike.store.tenant.TenantPath;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Keeps the decrypted paths of secrets in memory for listings, since the store holds only their hashes. New paths are
 * added as they are applied, and a tenant's older ones by the first query that could return them. One thread writes; any
 * thread may read.
 */
public final class SecretPathProjection extends SynchronousProjection {

  /** In characters; far above what callers can write. */
  private static final int MAX_PATH = 4096;
  private static final int SYSTEM = 0;
  private static final String TENANTS_FOLDER = "tenants/";

  private final LogStore log;
  private final KeyRing keys;
  private final EntryDecryptor decryptor;
  private final TenantNames tenants;
  private final PathIndex paths = new PathIndex();
  private final TenantAvailability availability;
  private final TenantLoader loader;
  /** A load reads the paths up to this entry, and the apply thread adds the later ones. */
  private volatile long rebuildSequence;
  /** Replaces {@link #rebuildSequence} for tenants that were reset since. */
  private final Map<Integer, Long> resetSequences = new ConcurrentHashMap<>();
  /** For the entries being processed; used only by that thread. */
  private PayloadCipher cipher = new PayloadCipher();

  SecretPathProjection(LogStore log, KeyRing keys, EntryDecryptor decryptor, TenantNames tenants,
      TenantAvailability availability, SkippedEntries skipped) {
    super(skipped);
    this.log = log;
    this.keys = keys;
    this.decryptor = decryptor;
    this.tenants = tenants;
    this.availability = availability;
    this.loader = new TenantLoader(name(), availability, this::readTenant);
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
    load(prefix);
    return paths.find(prefix, upTo);
  }

  /**
   * Whether {@code condition} holds for any full path that begins with {@code prefix}. Tests paths in order and stops
   * at the first match.
   */
  public boolean anyMatch(String prefix, Predicate<String> condition) {
    load(prefix);
    return paths.anyMatch(prefix, condition);
  }

  /**
   * The first full path that begins with {@code prefix} and is not before {@code from}; {@code upTo} as for
   * {@link #find}.
   */
  public Optional<String> first(String prefix, String from, long upTo) {
    load(prefix);
    return paths.first(prefix, from, upTo);
  }

  /** The same with up to {@code max} paths. */
  public List<String> first(String prefix, String from, long upTo, int max) {
    load(prefix);
    return paths.first(prefix, from, upTo, max);
  }

  /** The number of paths from {@code prefix} to before {@code end}. */
  public long count(String prefix, String end) {
    load(prefix);
    return paths.count(prefix, end);
  }

  /** Loads the available tenants that can have a path with this prefix, as each query does. */
  public void load(String prefix) {
    String tenant = TenantPath.tenantOfPrefix(prefix);
    if (!tenant.isEmpty()) {
      tenants.number(tenant).ifPresent(loader::load);
      return;
    }
    // Its paths have no common prefix.
    loader.load(SYSTEM);
    if (TENANTS_FOLDER.startsWith(prefix)) {
      load(loader.deferredTenants());
    } else if (prefix.startsWith(TENANTS_FOLDER)) {
      load(loader.deferredTenants().stream()
          .filter(number -> folder(number).filter(folder -> folder.startsWith(prefix)).isPresent()).toList());
    }
  }

  private void load(List<Integer> tenantNumbers) {
    if (!tenantNumbers.isEmpty()) {
      runOnAllCores(tenantNumbers.size(), index -> loader.load(tenantNumbers.get(index)));
    }
  }

  private Optional<String> folder(int tenant) {
    return tenants.name(tenant).map(name -> new TenantPath(name, "").fullPath());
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
    if (keys.isUnavailable(next.header().tenant())) {
      return;
    }
    if (next.entry().event() instanceof SecretEvent.VersionAdded && next.header().previousSequence() == 0) {
      paths.add(path(next.header(), next.storedPayload(PayloadType.DESCRIPTOR).orElseThrow(), cipher));
    }
  }

  /** Forgets a tenant's paths, after its keys came or went. */
  void resetTenant(int tenant) {
    Optional<String> folder = folder(tenant);
    resetSequences.put(tenant, position());
    loader.reset(tenant, !keys.isUnavailable(tenant), () -> folder.ifPresent(paths::remove));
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

  @Override
  void updateFrom(LogState now) {
    rebuildSequence = now.sequence();
    now.tenants().keySet().stream().filter(tenant -> !keys.isUnavailable(tenant)).forEach(loader::defer);
  }

  /** Reads the names in disk order, and uses all cores for a large tenant. */
  private Runnable readTenant(int tenant) {
    if (keys.of(tenant).isEmpty() || tenants.name(tenant).isEmpty()) {
      // The entry that cannot be decrypted has been reported.
      return () -> {};
    }
    long upTo = resetSequences.getOrDefault(tenant, rebuildSequence);
    long[][] partitions = new long[LogStore.PARTITIONS][];
    IntConsumer scan = partition -> partitions[partition] = firstEntries(tenant, partition, upTo);
    if (log.usage(tenant).secrets() > PathRun.MAX_PATHS) {
      runOnAllCores(partitions.length, scan);
    } else {
      IntStream.range(0, partitions.length).forEach(scan);
    }
    long[] firstEntries = concatenate(partitions);
    if (firstEntries.length == 0) {
      return () -> {};
    }
    SortedPaths sorted;
    if (firstEntries.length > PathRun.MAX_PATHS) {
      sorted = onAllCores(() -> readInParallel(firstEntries));
    } else {
      Arrays.sort(firstEntries);
      sorted = SortedPaths.of(new PathRun[]{read(firstEntries, new PayloadCipher())});
    }
    return () -> paths.add(sorted);
  }

  private static void runOnAllCores(int count, IntConsumer work) {
    onAllCores(Executors.callable(() -> runInParallel(count, () -> work)));
  }

  private static <T> T onAllCores(Callable<T> work) {
    // Ratis appends a follower's entries on the common pool, so its threads must stay free.
    try (ForkJoinPool cores = new ForkJoinPool()) {
      return cores.submit(work).join();
    }
  }

  private SortedPaths readInParallel(long[] firstEntries) {
    // Fast, since it detects sorted runs.
    Arrays.parallelSort(firstEntries);
    PathRun[] runs = new PathRun[(firstEntries.length + PathRun.MAX_PATHS - 1) / PathRun.MAX_PATHS];
    runInParallel(runs.length, () -> {
      PayloadCipher workerCipher = new PayloadCipher();
      return run -> runs[run] = read(
          Arrays.copyOfRange(firstEntries, run * PathRun.MAX_PATHS,
              Math.min(firstEntries.length, (run + 1) * PathRun.MAX_PATHS)),
          workerCipher);
    });
    return SortedPaths.of(runs);
  }

  private static long[] concatenate(long[][] partitions) {
    long[] all = new long[Arrays.stream(partitions).mapToInt(partition -> partition.length).sum()];
    int length = 0;
    for (long[] partition : partitions) {
      System.arraycopy(partition, 0, all, length, partition.length);
      length += partition.length;
    }
    return all;
  }

  /** Sequences of the first entries up to {@code upTo}, ascending. */
  private long[] firstEntries(int tenant, int partition, long upTo) {
    long[][] found = {new long[16]};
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
        if (!availability.isUnavailable(header.tenant())) {
          skip(header, e);
        }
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
