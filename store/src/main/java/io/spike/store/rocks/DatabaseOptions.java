package io.spike.store.rocks;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.spike.store.memory.MemoryBudget;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Properties;
import java.util.concurrent.TimeUnit;
import org.rocksdb.BlockBasedTableConfig;
import org.rocksdb.BloomFilter;
import org.rocksdb.Cache;
import org.rocksdb.ColumnFamilyDescriptor;
import org.rocksdb.ColumnFamilyOptions;
import org.rocksdb.CompressionType;
import org.rocksdb.DBOptions;
import org.rocksdb.InfoLogLevel;
import org.rocksdb.LRUCache;
import org.rocksdb.RocksDB;
import org.rocksdb.SstPartitionerFixedPrefixFactory;
import org.rocksdb.WriteBufferManager;

/** The RocksDB options of a {@link Database}. They hold native memory; close them after the database. */
final class DatabaseOptions implements AutoCloseable {

  private static final long MEMTABLE_BYTES = MemoryBudget.PROCESS.nativeShare(96L << 20);
  /** Memtables are charged to the cache; with less, filters and indexes would be reread for each lookup. */
  private static final long CACHE_BYTES = 2 * MEMTABLE_BYTES;
  /** The unit in which an erasure rewrites values. Smaller files would slow snapshots, which link each one. */
  private static final long PAYLOAD_FILE_BYTES = 16L << 20;
  /** Eight shards keep contention low. */
  private static final int CACHE_SHARD_BITS = 3;
  /** The fraction of the cache in which data blocks cannot evict filters and indexes. */
  private static final double CACHE_FOR_FILTERS = 0.5;

  final DBOptions options;
  final List<ColumnFamilyDescriptor> families;
  private final List<AutoCloseable> resources = new ArrayList<>();

  DatabaseOptions(long compactionBytes) {
    // RocksDB's default of 64 shards makes each too small for a large file's filter plus its share of the memtables.
    Cache cache = track(new LRUCache(CACHE_BYTES, CACHE_SHARD_BITS, false, CACHE_FOR_FILTERS));
    options = track(new DBOptions()).setCreateIfMissing(true)
        .setCreateMissingColumnFamilies(true)
        .setAtomicFlush(true)
        .setWriteBufferManager(track(new WriteBufferManager(MEMTABLE_BYTES, cache)))
        .setMaxBackgroundJobs(2).setKeepLogFileNum(3).setMaxLogFileSize(4L << 20)
        .setInfoLogLevel(InfoLogLevel.WARN_LEVEL).setMaxOpenFiles(512)
        // The manifest grows with every flush, by default to 1 GiB, and every snapshot copies it.
        .setMaxManifestFileSize(1L << 20);
    BlockBasedTableConfig table = table(cache, 10);
    ColumnFamilyOptions family = family(table);
    // Most lookups during apply are misses (new secrets). Each checks a dozen files, so false positives must be rare.
    ColumnFamilyOptions heads = rarelyCompacted(table(cache, 16), 24)
        .setMemtablePrefixBloomSizeRatio(0.02).setMemtableWholeKeyFiltering(true);
    // Hardly any request id is looked up.
    ColumnFamilyOptions requests = rarelyCompacted(table, 32);
    ColumnFamilyOptions payloads = family(table);
    for (ColumnFamilyOptions each : List.of(family, heads, requests, payloads)) {
      // RocksDB's default proportions.
      each.setMaxCompactionBytes(compactionBytes).setMaxBytesForLevelBase(compactionBytes)
          .setTargetFileSizeBase(compactionBytes / 4)
          .setWriteBufferSize(Math.min(MEMTABLE_BYTES / 3, compactionBytes / 4));
    }
    // A flushed file with an old key overlaps the whole level below it, so that level is small. The prefix separates
    // the rows of audit segments, which change all the time, from the newest values.
    long fileBytes = Math.min(PAYLOAD_FILE_BYTES, compactionBytes / 4);
    payloads.setTargetFileSizeBase(fileBytes).setMaxBytesForLevelBase(fileBytes).setMaxCompactionBytes(2 * fileBytes)
        .setSstPartitionerFactory(track(new SstPartitionerFixedPrefixFactory(1)));
    List<ColumnFamilyDescriptor> descriptors = new ArrayList<>();
    descriptors.add(new ColumnFamilyDescriptor(RocksDB.DEFAULT_COLUMN_FAMILY, family));
    for (Family f : Family.values()) {
      descriptors.add(new ColumnFamilyDescriptor(f.label().getBytes(US_ASCII), switch (f) {
        case HEADS -> heads;
        case REQUESTS -> requests;
        case PAYLOADS -> payloads;
        case META, ENTRIES, KEYS, MERKLE -> family;
      }));
    }
    families = List.copyOf(descriptors);
  }

  private BlockBasedTableConfig table(Cache cache, int filterBits) {
    return new BlockBasedTableConfig().setBlockCache(cache)
        .setFilterPolicy(track(new BloomFilter(filterBits))).setCacheIndexAndFilterBlocks(true)
        .setPinL0FilterAndIndexBlocksInCache(true);
  }

  /** For random keys, where each compaction rewrites all files. */
  private ColumnFamilyOptions rarelyCompacted(BlockBasedTableConfig table,
      int flushes) {
    return family(table).setLevel0FileNumCompactionTrigger(flushes)
        .setLevel0SlowdownWritesTrigger(2 * flushes)
        .setLevel0StopWritesTrigger(3 * flushes);
  }

  private ColumnFamilyOptions family(BlockBasedTableConfig table) {
    // By default, closing a snapshot makes RocksDB rewrite all new files at once. This option has no setter.
    Properties delayed = new Properties();
    delayed.setProperty("bottommost_file_compaction_delay", Long.toString(TimeUnit.DAYS.toSeconds(1)));
    // Ciphertext does not compress; what is left is small.
    return track(Objects.requireNonNull(ColumnFamilyOptions.getColumnFamilyOptionsFromProps(delayed)))
        .setTableFormatConfig(table)
        .setCompressionType(CompressionType.NO_COMPRESSION)
        // Small, frequent flushes must not throttle writes while another family is compacted.
        .setLevel0SlowdownWritesTrigger(48).setLevel0StopWritesTrigger(72);
  }

  private <T extends AutoCloseable> T track(T resource) {
    resources.add(resource);
    return resource;
  }

  @Override
  public void close() {
    for (AutoCloseable resource : resources.reversed()) {
      try {
        resource.close();
      } catch (Exception e) {
        throw new IllegalStateException("a RocksDB option object cannot be closed", e);
      }
    }
  }
}
