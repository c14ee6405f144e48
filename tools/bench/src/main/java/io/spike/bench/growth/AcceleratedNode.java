package io.spike.bench.growth;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.spike.bench.alone.InProcessStore;
import io.spike.store.AccessRecordCrypto;
import io.spike.store.EventStore;
import io.spike.store.audit.AccessRecord;
import io.spike.store.audit.AuditEvent;
import io.spike.store.cluster.FeatureLevel;
import io.spike.store.compaction.CheckpointSchedule;
import io.spike.store.compaction.Compactor;
import io.spike.store.index.AuditIndex;
import io.spike.store.log.BatchFrame;
import io.spike.store.log.RewriteRunner;
import io.spike.store.proposal.Caller;
import io.spike.store.proposal.Mutation;
import io.spike.store.proposal.Outcome;
import io.spike.store.secret.SecretCommand;
import io.spike.store.segment.StorageConfigured;
import io.spike.store.segment.StorageState;
import io.spike.store.tenant.TenantPath;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A store with its audit index and compactor. It applies the proposals that three nodes make under the {@link
 * ReferenceLoad}, without waiting in between. Not thread-safe.
 */
final class AcceleratedNode implements AutoCloseable {

  /** A node flushes every 0.8 seconds, and gets a third of the reads. */
  private static final int READS_PER_FLUSH = 8;
  private static final int SECONDS_PER_STATE_ROOT = 10;
  private static final long SECONDS_PER_COUNT = Duration.ofNanos(AccessRecord.MAX_SPAN_NANOS).toSeconds();
  private static final int SECONDS_PER_RECLAIM = 3600;
  private static final Caller SELF = new Caller("spiffe://spike.ist/spike/nexus", "the log has grown", "");

  private final Path directory;
  private final InProcessStore inProcess;
  private final EventStore store;
  private final AuditIndex index;
  private final Compactor compactor;
  private final long nanosPerSecond;
  private final Random random = new Random(1);
  private final List<Map<Integer, List<byte[]>>> journals = new ArrayList<>();
  /** By node; null unless the readers poll. */
  private @Nullable List<Map<AccessRecord, AccessRecord>> openCounts;
  private long now = InProcessStore.START_NANOS;
  private long seconds;
  private long reads;
  private long checkpoints;
  private long lastCheckpointSecond;
  private long peakBytes;

  /** @param second the log time that a second of load takes; longer to make records expire sooner */
  AcceleratedNode(Path directory, long sizeLimit, Duration second) throws IOException {
    this.directory = Files.createDirectories(directory);
    // The log rejects a checkpoint that is even a nanosecond early.
    nanosPerSecond = second.plusMillis(1).toNanos();
    inProcess = InProcessStore.create(directory.resolve("store"), ReferenceLoad.TENANTS + 1);
    store = inProcess.store();
    index = store.auditIndex(directory.resolve("audit"));
    store.projections().add(index);
    compactor = store.newCompactor(SELF, proposal -> Outcome
        .decode(BatchFrame.decodeOutcomes(inProcess.apply(BatchFrame.encode(now, List.of(proposal)))).getFirst()));
    IntStream.range(0, ReferenceLoad.NODES).forEach(_ -> journals.add(new TreeMap<>()));
    while (store.state().requireCluster().featureLevel() < FeatureLevel.NEWEST) {
      apply(store.controlProposals().raiseFeatureLevel(SELF));
    }
    write(0, Mutation.of("", new StorageConfigured(sizeLimit, false)));
    for (int tenant = 1; tenant <= ReferenceLoad.TENANTS; tenant++) {
      for (int secret = 0; secret < ReferenceLoad.SECRETS_PER_TENANT; secret++) {
        write(tenant, Mutation.of(ReferenceLoad.path(secret), new SecretCommand.WriteSecret(OptionalLong.empty(), 10),
            ("{\"value\":\"" + "x".repeat(256) + "\"}").getBytes(UTF_8)));
      }
    }
  }

  void setRetention(int days) throws IOException {
    for (int tenant = 0; tenant <= ReferenceLoad.TENANTS; tenant++) {
      write(tenant, Mutation.of("", new AuditEvent.RetentionChanged(days, days)));
    }
  }

  /** From now on, each reader repeats its read once a minute on the same node, which counts the repeats. */
  void startPolling() {
    openCounts = Stream.<Map<AccessRecord, AccessRecord>>generate(LinkedHashMap::new).limit(ReferenceLoad.NODES)
        .toList();
  }

  /** Applies one second of load and any checkpoint or compaction that is due. */
  void runSecond() throws Exception {
    long start = now;
    long interval = nanosPerSecond / ReferenceLoad.READS_PER_SECOND;
    for (int i = 0; i < ReferenceLoad.READS_PER_SECOND; i++) {
      now = start + i * interval + random.nextLong(interval);
      read((int) (reads++ % ReferenceLoad.NODES));
    }
    now = start + nanosPerSecond;
    seconds++;
    if (openCounts != null && seconds % SECONDS_PER_COUNT == 0) {
      for (int node = 0; node < ReferenceLoad.NODES; node++) {
        for (AccessRecord count : openCounts.get(node).values()) {
          append(node, count);
        }
        openCounts.get(node).clear();
        flush("nexus-" + (node + 1), journals.get(node));
      }
    }
    // Counted in seconds of load, which stretched log time would overstate.
    if (new CheckpointSchedule(store.log()).interval(0)
        .filter(due -> due.toSeconds() <= seconds - lastCheckpointSecond).isPresent()) {
      apply(store.controlProposals().checkpoint(SELF));
      lastCheckpointSecond = seconds;
      checkpoints++;
    }
    // The log refuses a comparison if nothing is new.
    if (seconds % (openCounts == null ? SECONDS_PER_STATE_ROOT : SECONDS_PER_COUNT) == 0) {
      apply(store.controlProposals().requestStateComparison(Optional.empty()));
      // At the real rate the index never lags, so it holds every record before it is packed.
      awaitIndex(store, index);
    }
    compactor.runOnce(true);
    if (seconds % SECONDS_PER_RECLAIM == 0) {
      reclaimSpace();
    }
  }

  private void read(int node) throws IOException {
    if (openCounts != null) {
      int reader = (int) (reads % (60 * ReferenceLoad.READS_PER_SECOND));
      int tenant = 1 + reader % ReferenceLoad.TENANTS;
      AccessRecord repeat = newRead(tenant, reader / ReferenceLoad.TENANTS % ReferenceLoad.SECRETS_PER_TENANT,
          "10.20." + reader / (ReferenceLoad.TENANTS * ReferenceLoad.SECRETS_PER_TENANT) + "." + tenant);
      openCounts.get(node).merge(repeat.mergeKey(), repeat, AccessRecord::merge);
      return;
    }
    int tenant = 1 + random.nextInt(ReferenceLoad.TENANTS);
    append(node, newRead(tenant, random.nextInt(ReferenceLoad.SECRETS_PER_TENANT), "10.20.30." + tenant));
    if (journals.get(node).values().stream().mapToInt(List::size).sum() == READS_PER_FLUSH) {
      flush("nexus-" + (node + 1), journals.get(node));
    }
  }

  private AccessRecord newRead(int tenant, int secret, String address) {
    return new AccessRecord("spiffe://example.org/ns/tenant-" + tenant + "/sa/external-secrets", "secret get",
        ReferenceLoad.fullPath(tenant, secret), "policy readers version 1", address, ReferenceLoad.newRequestId(), now,
        "", 1, 1, now);
  }

  private void append(int node, AccessRecord read) {
    int tenant = store.tenants().number(TenantPath.parse(read.path()).tenant()).orElseThrow();
    journals.get(node).computeIfAbsent(tenant, _ -> new ArrayList<>()).add(read.encode());
  }

  private void flush(String node, Map<Integer, List<byte[]>> journal) throws IOException {
    List<AccessRecordCrypto.TenantRecords> sections = new ArrayList<>();
    journal.forEach((tenant, records) -> sections.add(new AccessRecordCrypto.TenantRecords(tenant,
        InProcessStore.START_NANOS, store.log().accessRecordProgress(tenant, node).highestNumber() + 1, records)));
    apply(store.accessRecords().buildBatchProposal(node, sections));
    journal.clear();
  }

  private void write(int tenant, Mutation mutation) throws IOException {
    apply(inProcess.encrypt(tenant, ReferenceLoad.newRequestId(), now, mutation));
  }

  private void apply(byte[] proposal) throws IOException {
    inProcess.applyOrThrow(BatchFrame.encode(now, List.of(proposal)));
  }

  private static void awaitIndex(EventStore store, AuditIndex index) throws InterruptedException {
    if (!index.await(store.state().sequence(), Instant.now().plus(Duration.ofMinutes(5)))) {
      throw new IllegalStateException("the audit index stopped at entry " + index.position());
    }
  }

  private void reclaimSpace() throws IOException, InterruptedException {
    awaitIndex(store, index);
    store.replica().prepareCopy();
    peakBytes = Math.max(peakBytes, sizeOf(directory.resolve("store")) + sizeOf(directory.resolve("audit")));
    store.log().reclaimSpace(RewriteRunner.IMMEDIATE);
    index.reclaimSpace(RewriteRunner.IMMEDIATE);
  }

  /** Reclaims space, as a node does every hour, and measures the files. */
  Sample sample() throws IOException, InterruptedException {
    reclaimSpace();
    Sample sample = new Sample(reads, store.state().sequence(), checkpoints, sizeOf(directory.resolve("store")),
        sizeOf(directory.resolve("audit")), storage().localBytes(), storage().pendingBytes(),
        PermanentRows.of(store.log()), peakBytes);
    peakBytes = 0;
    return sample;
  }

  /** {@link File#length} tolerates the files that the database deletes meanwhile. */
  private static long sizeOf(Path database) throws IOException {
    try (Stream<Path> files = Files.list(database)) {
      return files.map(Path::toFile).mapToLong(File::length).sum();
    }
  }

  StorageState storage() {
    return store.log().storage();
  }

  long seconds() {
    return seconds;
  }

  @Override
  public void close() {
    inProcess.close();
    index.close();
  }
}
