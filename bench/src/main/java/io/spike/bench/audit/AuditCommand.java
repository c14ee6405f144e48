package io.spike.bench.audit;

import com.sun.management.OperatingSystemMXBean;
import io.spike.bench.alone.InProcessStore;
import io.spike.bench.alone.WorkDirectory;
import io.spike.bench.command.BenchSubcommand;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import io.spike.nexus.journal.Journal;
import io.spike.nexus.journal.JournalTask;
import io.spike.nexus.journal.RecordingMode;
import io.spike.nexus.log.LogWriter;
import io.spike.store.AccessRecordCrypto;
import io.spike.store.audit.AccessRecord;
import io.spike.store.index.AuditFilter;
import io.spike.store.index.AuditIndex;
import io.spike.store.index.IndexReader;
import io.spike.store.log.BatchFrame;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.Nullable;

/**
 * {@code spike bench audit}: the CPU and disk cost of writing an audit record for each access, and the latency of audit
 * queries. Runs in this process.
 *
 * <p>A node appends each access record to a local journal file, from which a background task moves it to the replicated
 * log; an index of the log serves the queries.
 */
public final class AuditCommand extends BenchSubcommand {

  private static final int RECORDS_PER_ENTRY = 2000;
  private static final int QUERIES = 200;
  private static final long DAYS = 30;
  private static final long NANOS_PER_HOUR = 3_600_000_000_000L;
  private static final String NODE = "nexus-1";
  private static final int PAGE_SIZE = 1000;
  private static final int WARM_UP_ROUNDS = 2;
  private static final int ROUNDS = 5;

  private final WorkDirectory workDirectory;
  private int records;
  private int accesses;
  private int identities;
  private int secrets;

  /** Creates its stores in {@code workDirectory}. */
  public AuditCommand(WorkDirectory workDirectory) {
    this.workDirectory = workDirectory;
  }

  @Override
  public Command command() {
    return Command.named("audit", "", "Measure the cost of recording accesses and the latency of audit queries.")
        .with(Flag.value("N", "number of records to query over", "--records").withDefault(1_000_000))
        .with(Flag.value("N", "number of accesses to record in each mode", "--answers").withDefault(200_000))
        .with(Flag.value("N", "number of distinct readers", "--identities").withDefault(1000))
        .with(Flag.value("N", "number of distinct secrets", "--secrets").withDefault(10_000));
  }

  @Override
  public void readFlags(ParsedArguments given) throws CommandException {
    records = given.number("--records");
    accesses = given.number("--answers");
    identities = given.number("--identities");
    secrets = given.number("--secrets");
  }

  @Override
  public int call() throws Exception {
    if (records < RECORDS_PER_ENTRY || accesses < 1 || identities < 1 || secrets < 1) {
      throw new IllegalArgumentException(
          "--records must be at least " + RECORDS_PER_ENTRY + ", and the other flags at least 1");
    }
    for (RecordingMode mode : List.of(RecordingMode.FULL, RecordingMode.FOLDED)) {
      measureRecording(mode);
    }
    measureReads();
    measureQueries();
    out().flush();
    return 0;
  }

  private void measureRecording(RecordingMode mode) throws Exception {
    Path directory = workDirectory.create();
    try (InProcessStore inProcess = InProcessStore.create(directory.resolve("store"), 1);
        AuditIndex index = inProcess.store().auditIndex(directory.resolve("audit"));
        Journal journal = Journal.open(directory.resolve("journal"), InstantSource.system(), _ -> 0)) {
      long start = cpuNanos();
      Random random = new Random(1);
      for (int i = 0; i < accesses; i++) {
        // A hundred callers that read a few secrets again and again.
        AccessRecordCrypto.EncryptedRecord encrypted = inProcess.store().accessRecords()
            .encrypt("", sampleRecord(random.nextInt(100), random.nextInt(5), i, "request-" + i));
        journal.append(encrypted.tenant(), encrypted.encrypted());
      }
      long cpuAfterJournal = cpuNanos();
      LogWriter writer = writer(inProcess);
      inProcess.store().projections().add(index);
      try (JournalTask _ = new JournalTask(journal, inProcess.store(), writer, InstantSource.system(), NODE,
          "spiffe://a/b",
          _ -> mode)) {
        while (journal.backlog().bytes() > 0 || index.position() < inProcess.store().state().sequence()) {
          Thread.sleep(10);
        }
      }
      long cpuAfterIndexing = cpuNanos();
      print("%-7s %6.1f us to journal an access, %6.1f us to add it to a node's log and index%n",
          mode.name().toLowerCase(Locale.ROOT), (cpuAfterJournal - start) / 1e3 / accesses,
          (cpuAfterIndexing - cpuAfterJournal) / 1e3 / accesses);
      inProcess.store().projections().close();
    } finally {
      workDirectory.delete(directory);
    }
  }

  private static LogWriter writer(InProcessStore inProcess) {
    return new LogWriter(inProcess.store(), (proposal, _) -> applyProposal(inProcess, proposal),
        InstantSource.system());
  }

  /**
   * Compares the cost of secret reads without auditing and in two recording modes. Alternates them, because machine
   * speed drifts.
   */
  private void measureReads() throws Exception {
    Path directory = workDirectory.create();
    try (AuditedReadBenchmark reads = new AuditedReadBenchmark(directory, AuditCommand::writer)) {
      List<@Nullable RecordingMode> modes = Arrays.asList(null, RecordingMode.FOLDED, RecordingMode.FULL);
      Map<Integer, List<AuditedReadBenchmark.Cost>> costs = new TreeMap<>();
      for (int round = -WARM_UP_ROUNDS; round < ROUNDS; round++) {
        for (int i = 0; i < modes.size(); i++) {
          int at = round % 2 == 0 ? i : modes.size() - 1 - i;
          AuditedReadBenchmark.Cost cost = reads.measure(accesses / 2, modes.get(at), AuditCommand::cpuNanos);
          if (round >= 0) {
            costs.computeIfAbsent(at, _ -> new ArrayList<>()).add(cost);
          }
        }
      }
      double micros = median(costs.get(0), AuditedReadBenchmark.Cost::micros);
      double rate = median(costs.get(0), AuditedReadBenchmark.Cost::rate);
      for (int at = 0; at < modes.size(); at++) {
        RecordingMode mode = modes.get(at);
        double modeMicros = median(costs.get(at), AuditedReadBenchmark.Cost::micros);
        double modeRate = median(costs.get(at), AuditedReadBenchmark.Cost::rate);
        print("reads, %-14s %6.0f per second (%.2f), %6.1f us of CPU time each (%.2f)%n",
            mode == null ? "no records" : mode.name().toLowerCase(Locale.ROOT), modeRate, modeRate / rate, modeMicros,
            modeMicros / micros);
      }
    } finally {
      workDirectory.delete(directory);
    }
  }

  private static double median(@Nullable List<AuditedReadBenchmark.Cost> costs,
      ToDoubleFunction<AuditedReadBenchmark.Cost> figure) {
    double[] sorted = Objects.requireNonNull(costs).stream().mapToDouble(figure).sorted().toArray();
    return sorted[sorted.length / 2];
  }

  private static CompletableFuture<byte[]> applyProposal(InProcessStore inProcess, byte[] proposal) {
    try {
      return CompletableFuture
          .completedFuture(
              BatchFrame
                  .decodeOutcomes(inProcess.apply(BatchFrame.encode(InProcessStore.START_NANOS, List.of(proposal))))
                  .getFirst());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static AccessRecord sampleRecord(int identity, int secret, long time, String request) {
    return new AccessRecord("spiffe://example.org/ns/production/sa/workload-" + identity, "secret get",
        "clusters/eu-1/services/service-" + secret + "/credentials", "policy readers-of-services version 3",
        "10.20.30.40",
        request, InProcessStore.START_NANOS + time, "", 1, 1, InProcessStore.START_NANOS + time);
  }

  private void measureQueries() throws Exception {
    Path directory = workDirectory.create();
    try (InProcessStore inProcess = InProcessStore.create(directory.resolve("store"), 1);
        AuditIndex index = inProcess.store().auditIndex(directory.resolve("audit"))) {
      long begin = System.nanoTime();
      inProcess.store().projections().add(index);
      Random random = new Random(2);
      long step = DAYS * 24 * NANOS_PER_HOUR / records;
      for (int first = 0; first < records; first += RECORDS_PER_ENTRY) {
        List<byte[]> batch = new ArrayList<>(RECORDS_PER_ENTRY);
        for (int i = first; i < first + RECORDS_PER_ENTRY; i++) {
          batch.add(
              sampleRecord(random.nextInt(identities), random.nextInt(secrets), i * step, "request-" + i).encode());
        }
        inProcess.applyOrThrow(
            BatchFrame.encode(InProcessStore.START_NANOS,
                List.of(inProcess.store().accessRecords().buildProposal(0, InProcessStore.CALLER, NODE,
                    1, first + 1L, batch))));
      }
      while (index.position() < inProcess.store().state().sequence()) {
        Thread.sleep(10);
      }
      double seconds = (System.nanoTime() - begin) / 1e9;
      print("%d records in %.0f s; bytes per record: %d in the log, %d in the index%n", records, seconds,
          size(directory.resolve("store")) / records, size(directory.resolve("audit")) / records);
      long latestTime = InProcessStore.START_NANOS + records * step;
      measureQuery("an identity's last hour", index,
          (reader, i) -> countFirstPage(reader, filter(sampleRecord(i % identities, 0, 0, "").actor(), "",
              latestTime - NANOS_PER_HOUR)));
      measureQuery("an identity's newest " + PAGE_SIZE, index,
          (reader, i) -> countFirstPage(reader, filter(sampleRecord(i % identities, 0, 0, "").actor(), "", 0)));
      measureQuery("who read a secret, ever", index,
          (reader, i) -> reader.usesOf(sampleRecord(0, i % secrets, 0, "").path()).size());
      measureQuery("who read a secret in a day", index, (reader, i) -> reader
          .uses(filter("", sampleRecord(0, i % secrets, 0, "").path(), latestTime - 24 * NANOS_PER_HOUR), null, records)
          .uses().size());
      print("index rebuilt in %.0f s%n", measureRebuildSeconds(inProcess, index));
      inProcess.store().projections().close();
    } finally {
      workDirectory.delete(directory);
    }
  }

  /** Seconds for which a node cannot serve audit queries after losing its index. */
  private static double measureRebuildSeconds(InProcessStore inProcess, AuditIndex index) throws InterruptedException {
    int before = index.rebuildCount();
    long begin = System.nanoTime();
    inProcess.store().projections().rebuild(AuditIndex.NAME);
    while (index.rebuildCount() == before || index.position() < inProcess.store().state().sequence()) {
      Thread.sleep(10);
    }
    return (System.nanoTime() - begin) / 1e9;
  }

  private static AuditFilter filter(String actor, String path, long since) {
    return AuditFilter.ALL.byActor(actor).onPath(path).since(since);
  }

  private static int countFirstPage(IndexReader reader, AuditFilter filter) {
    int[] count = {0};
    reader.scan(filter, null, 20_000, _ -> ++count[0] < PAGE_SIZE);
    return count[0];
  }

  /** Runs one audit query and returns its row count. */
  private interface Query {
    int run(IndexReader reader, int i);
  }

  private void measureQuery(String description, AuditIndex index, Query query) {
    long[] nanos = new long[QUERIES];
    long rows = 0;
    for (int i = 0; i < QUERIES; i++) {
      long begin = System.nanoTime();
      rows += query.run(index.newReader(), i * 7);
      nanos[i] = System.nanoTime() - begin;
    }
    Arrays.sort(nanos);
    print("%-28s %7.2f ms, 99th percentile %7.2f ms, %d rows%n", description, nanos[QUERIES / 2] / 1e6,
        nanos[QUERIES * 99 / 100] / 1e6, rows / QUERIES);
  }

  private static long size(Path directory) throws IOException {
    long[] bytes = {0};
    Files.walkFileTree(directory, new SimpleFileVisitor<>() {
      @Override
      public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
        bytes[0] += attributes.size();
        return FileVisitResult.CONTINUE;
      }

      /** The store removes files while it works. */
      @Override
      public FileVisitResult visitFileFailed(Path file, IOException e) {
        return FileVisitResult.CONTINUE;
      }
    });
    return bytes[0];
  }

  private static long cpuNanos() {
    return ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getProcessCpuTime();
  }

  private void print(String format, Object... arguments) {
    PrintWriter out = out();
    out.print(String.format(Locale.ROOT, format, arguments));
    out.flush();
  }
}
