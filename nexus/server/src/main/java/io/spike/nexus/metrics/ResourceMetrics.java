package io.spike.nexus.metrics;

import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import io.spike.identity.SvidSource;
import io.spike.store.log.LogStore;
import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Metrics for resources that can run out: disk space, database capacity and the node's SVID lifetime. Thread-safe. */
final class ResourceMetrics implements MultiCollector {

  private static final Logger LOG = LoggerFactory.getLogger(ResourceMetrics.class);

  private final LogStore store;
  private final SvidSource identity;
  private final Path directory;

  /** {@code directory} is the node's data directory. */
  ResourceMetrics(LogStore store, SvidSource identity, Path directory) {
    this.store = store;
    this.identity = identity;
    this.directory = directory;
  }

  @Override
  public MetricSnapshots collect() {
    List<MetricSnapshot> all = new ArrayList<>();
    X509Certificate svid = identity.current().chain().getFirst();
    all.add(StateMetrics.gauge("spike_svid_expiry_seconds",
        "Expiry time of this node's SVID, in Unix seconds. The SVID is renewed at half its lifetime.",
        (double) svid.getNotAfter().toInstant().getEpochSecond()));
    all.add(StateMetrics.gauge("spike_svid_lifetime_seconds", "Total validity period of this node's SVID.",
        (double) Duration.between(svid.getNotBefore().toInstant(), svid.getNotAfter().toInstant()).toSeconds()));
    addDiskMetrics(all);
    store.databaseLoad().ifPresent(load -> {
      all.add(
          StateMetrics.gauge("spike_store_bytes", "Size of the store on disk, excluding the Raft log and snapshots.",
              load.bytes()));
      all.add(StateMetrics.gauge("spike_store_writes_slowed",
          "1 while RocksDB is throttling writes because compaction cannot keep up.",
          load.writesThrottled() ? 1 : 0));
    });
    return new MetricSnapshots(all);
  }

  private void addDiskMetrics(List<MetricSnapshot> all) {
    try {
      FileStore disk = Files.getFileStore(directory);
      all.add(StateMetrics.gauge("spike_disk_size_bytes", "Size of the file system that contains the data directory.",
          disk.getTotalSpace()));
      all.add(StateMetrics.gauge("spike_disk_free_bytes",
          "Space available to this node on the file system that contains the data directory.",
          disk.getUsableSpace()));
    } catch (IOException e) {
      LOG.debug("cannot measure disk usage", e);
    }
  }
}
