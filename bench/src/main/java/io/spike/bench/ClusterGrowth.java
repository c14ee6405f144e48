package io.spike.bench;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.spike.api.SecretValues;
import io.spike.api.TenantRequest;
import io.spike.bench.growth.ReferenceLoad;
import io.spike.client.CallOptions;
import io.spike.client.SpikeClient;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/**
 * What the {@link ReferenceLoad} adds to a real cluster with compaction. Bytes are those of a backup, because a node
 * keeps the rows of a short run in memory and in its Raft log.
 */
record ClusterGrowth(double readsPerSecond, double entriesPerRead, double backupBytesPerRead,
    double checkpointsPerMinute) {

  /** Long enough for the last records to reach the log. */
  static final Duration SETTLE_TIME = Duration.ofSeconds(3);
  private static final int ENTRIES_PER_PAGE = 100;

  static ClusterGrowth measure(Cluster cluster, long sizeLimit, int seconds) throws Exception {
    try (SpikeClient admin = SpikeClient.open(cluster.settings());
        NodeClients nodes = NodeClients.open(cluster.settings(), cluster.settings(), Target.ALL)) {
      admin.audit().setStorage(sizeLimit, false);
      writeSecrets(admin);
      long bytes = backupBytes(admin, cluster.directory());
      long entries = entryCount(admin);
      int reads = seconds * ReferenceLoad.READS_PER_SECOND;
      double elapsedSeconds = read(nodes, reads) / 1e9;
      long checkpoints = checkpointsAfter(admin, entries);
      bytes = backupBytes(admin, cluster.directory()) - bytes;
      entries = entryCount(admin) - entries;
      if (admin.audit().storage().trimmedUntil() != null)
        throw new BenchException("the cluster reached its size limit, which hides the cost of a read; raise "
            + "--size-limit or lower --seconds");
      return new ClusterGrowth(reads / elapsedSeconds, (double) entries / reads, (double) bytes / reads,
          checkpoints * 60 / elapsedSeconds);
    }
  }

  private static void writeSecrets(SpikeClient admin) {
    for (int tenant = 1; tenant <= ReferenceLoad.TENANTS; tenant++) {
      admin.tenants().create(TenantRequest.of(ReferenceLoad.tenantName(tenant)));
      for (int secret = 0; secret < ReferenceLoad.SECRETS_PER_TENANT; secret++) {
        try (SecretValues values = SecretValues
            .owning(Map.of(SecretAccess.VALUE_KEY, "x".repeat(256).getBytes(UTF_8)))) {
          admin.put(ReferenceLoad.fullPath(tenant, secret), values);
        }
      }
    }
  }

  /** Sends each read on schedule, even if earlier ones are slow. Returns the nanoseconds that all took. */
  private static long read(NodeClients nodes, int reads) throws InterruptedException, BenchException {
    Random random = new Random(1);
    List<Future<?>> results = new ArrayList<>();
    long start = System.nanoTime();
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      for (int i = 0; i < reads; i++) {
        TimeUnit.NANOSECONDS
            .sleep(start + TimeUnit.SECONDS.toNanos(i) / ReferenceLoad.READS_PER_SECOND - System.nanoTime());
        SpikeClient client = nodes.clientFor(i).with(CallOptions.DEFAULT.withRequestId(ReferenceLoad.newRequestId()));
        String path = ReferenceLoad.fullPath(1 + random.nextInt(ReferenceLoad.TENANTS),
            random.nextInt(ReferenceLoad.SECRETS_PER_TENANT));
        results.add(threads.submit(() -> Objects.requireNonNull(client.get(path)).close()));
      }
      for (Future<?> result : results) {
        result.get();
      }
    } catch (ExecutionException e) {
      throw new BenchException("a read failed: " + e.getCause(), e);
    }
    return System.nanoTime() - start;
  }

  private static long checkpointsAfter(SpikeClient admin, long sequence) {
    long count = 0;
    long last = entryCount(admin);
    for (long from = sequence + 1; from <= last; from += ENTRIES_PER_PAGE) {
      count += admin.log(from, Math.min(last, from + ENTRIES_PER_PAGE - 1), "Checkpointed").entries().size();
    }
    return count;
  }

  private static long entryCount(SpikeClient admin) {
    return admin.audit().storage().sequence();
  }

  static long backupBytes(SpikeClient admin, Path directory) throws IOException, InterruptedException {
    Thread.sleep(SETTLE_TIME);
    Path file = directory.resolve("growth.backup");
    try (OutputStream out = Files.newOutputStream(file)) {
      admin.backups().save(out);
    }
    return Files.size(file);
  }
}
