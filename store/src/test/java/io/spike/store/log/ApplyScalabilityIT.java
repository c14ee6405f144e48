package io.spike.store.log;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.InvalidProtocolBufferException;
import io.spike.store.audit.AuditEvent;
import io.spike.store.audit.DenialMutation;
import io.spike.store.cluster.FeatureLevel;
import io.spike.store.codec.ProposalReader;
import io.spike.store.log.Replica.RaftPosition;
import io.spike.store.proposal.Mutation;
import io.spike.store.proposal.Proposal;
import io.spike.store.proto.Batch;
import io.spike.store.rocks.Change;
import io.spike.store.rocks.Database;
import io.spike.store.rocks.DiskFaultHook;
import io.spike.store.rocks.DiskStep;
import io.spike.store.rocks.Family;
import io.spike.store.rocks.RowKeys;
import io.spike.store.secret.SecretCommand;
import io.spike.store.testing.StoreFixture;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The cost of applying an entry does not depend on the log's length. The tests count work and do not measure time. */
@Tag("faults")
class ApplyScalabilityIT {

  private static final int SHORT = 2_000;
  private static final int LONG = 20_000;
  /** The number of entries per measurement. */
  private static final int SAMPLE_SIZE = 1_000;
  /**
   * Log time between entries, large enough that the request window reaches its steady state well within the short log.
   */
  private static final long STEP = 2_000_000_000;
  private static final double TOLERANCE = 1.05;
  private static final int MAX_READS_PER_ENTRY = 20;

  @TempDir
  Path directory;

  /**
   * The work that applying entries causes.
   *
   * @param read rows requested, including those of scans
   * @param written rows put or deleted
   * @param bytes size of the keys and values put
   */
  private record Work(long read, long written, long bytes) {
    Work since(Work before) {
      return new Work(read - before.read, written - before.written, bytes - before.bytes);
    }
  }

  private static final class CountedRows {
    private final Map<Family, NavigableMap<byte[], byte[]>> rows = new EnumMap<>(Family.class);
    private final DeduplicationWindow window = new DeduplicationWindow(this::scan);
    private LogState state = LogState.EMPTY;
    private long read;
    private long written;
    private long bytes;

    CountedRows() {
      for (Family family : Family.values()) {
        rows.put(family, new TreeMap<>(Arrays::compareUnsigned));
      }
    }

    private NavigableMap<byte[], byte[]> of(Family family) {
      return Optional.ofNullable(rows.get(family)).orElseThrow();
    }

    Work work() {
      return new Work(read, written, bytes);
    }

    /** Applies an entry as the store does. */
    void apply(StoreFixture.Applied entry) throws InvalidProtocolBufferException {
      Batch batch = Batch.parseFrom(entry.batch());
      window.beginBatch();
      List<Optional<Proposal>> proposals = batch.getProposalsList().stream().map(ProposalReader::decode).toList();
      Transaction changes = new Transaction(Prefetch.of(proposals, _ -> false, this::get, this::getAll));
      Applier applier = new Applier(FeatureLevel.NEWEST, state, batch.getStamp(), window, changes);
      proposals.forEach(applier::apply);
      state = applier.state().withRaftPosition(entry.at());
      changes.stage(Change.put(Family.META, RowKeys.STATE, state.encode()));
      changes.changes().forEach(this::write);
    }

    private void write(Change change) {
      written++;
      byte[] value = change.value();
      if (value == null) {
        of(change.family()).remove(change.key());
      } else {
        bytes += change.key().length + value.length;
        of(change.family()).put(change.key(), value);
      }
    }

    private byte @Nullable [] get(Family family, byte[] key) {
      read++;
      return of(family).get(key);
    }

    private List<byte @Nullable []> getAll(Family family, List<byte[]> keys) {
      return Arrays.asList(keys.stream().map(key -> get(family, key)).toArray(byte[][]::new));
    }

    private void scan(Family family, byte[] prefix, byte[] from, Database.RowVisitor row) {
      for (Map.Entry<byte[], byte[]> each : of(family).tailMap(from, true).entrySet()) {
        read++;
        if (!Arrays.equals(each.getKey(), 0, Math.min(prefix.length, each.getKey().length), prefix, 0, prefix.length)
            || !row.visit(each.getKey(), each.getValue())) {
          return;
        }
      }
    }
  }

  @Test
  @Tag("nightly")
  void applyCostDoesNotGrowWithLogLength() throws IOException {
    CountedRows rows = new CountedRows();
    Map<Integer, Work> samples = new TreeMap<>();
    try (StoreFixture f = StoreFixture.initialized(directory.resolve("live"))) {
      int tenant = f.createTenant("pepsi");
      Work before = rows.work();
      for (int i = 1; i <= LONG; i++) {
        f.clock += STEP;
        f.apply(proposal(f, tenant, i));
        for (StoreFixture.Applied entry : f.raftLog) {
          rows.apply(entry);
        }
        f.raftLog.clear();
        if (i % SAMPLE_SIZE == 0) {
          samples.put(i, rows.work().since(before));
          before = rows.work();
        }
      }
      assertThat(rows.state.root()).as("the real store reached the same state").isEqualTo(f.store.state().root());
    }
    Work shortLog = Optional.ofNullable(samples.get(SHORT)).orElseThrow();
    Work old = Optional.ofNullable(samples.get(LONG)).orElseThrow();
    System.out.println(
        "of " + SAMPLE_SIZE + " entries up to number " + SHORT + " " + shortLog + ", up to number " + LONG + " "
            + old);
    assertThat((double) old.written).isLessThan(shortLog.written * TOLERANCE);
    assertThat((double) old.bytes).isLessThan(shortLog.bytes * TOLERANCE);
    assertThat((double) old.read).isLessThan(shortLog.read * TOLERANCE);
    assertThat(old.read).as("a window record is read once when it expires, not with every earlier entry")
        .isLessThan(MAX_READS_PER_ENTRY * SAMPLE_SIZE);
  }

  /** A mix of new secrets, new versions, removals, denials, state roots and checkpoints. */
  private static byte[] proposal(StoreFixture f, int tenant, int i) {
    String old = "p" + i % 23;
    return switch (i % 50) {
      case 10 -> f.encrypt(tenant, Mutation.of(old, new SecretCommand.DeleteVersions(List.of())));
      case 20 -> f.encrypt(tenant, Mutation.of(old, new SecretCommand.DestroyVersions(List.of())));
      case 30 ->
        f.encrypt(tenant, new DenialMutation(old, "read", new AuditEvent.AccessDenied("nexus-1", 1, f.clock, f.clock)));
      case 40 -> f.store.controlProposals().requestStateComparison(Optional.empty());
      case 49 -> f.store.controlProposals().checkpoint(StoreFixture.ALICE);
      default -> f.encrypt(tenant, StoreFixture.write(i % 2 == 0 ? old : "new-" + i, "{\"value\":\"" + i % 10 + "\"}"));
    };
  }

  @Test
  void applyContinuesWhileSnapshotIsPrepared() throws IOException {
    AtomicReference<DiskFaultHook> watch = new AtomicReference<>(DiskFaultHook.NONE);
    try (StoreFixture f = StoreFixture.initialized(directory.resolve("live"), step -> watch.get().onStep(step))) {
      f.put(0, "before", "{}");
      CompletableFuture<Void> flushing = new CompletableFuture<>();
      CompletableFuture<Void> applied = new CompletableFuture<>();
      watch.set(step -> {
        if (step == DiskStep.BEFORE_FLUSH) {
          watch.set(DiskFaultHook.NONE);
          flushing.complete(null);
          applied.join();
        }
      });
      CompletableFuture<Void> preparing = CompletableFuture.runAsync(() -> {
        try {
          f.store.replica().prepareCopy();
        } catch (IOException e) {
          throw new UncheckedIOException(e);
        }
      });
      flushing.join();
      f.put(0, "meanwhile", "{}");
      assertThat(preparing).isNotDone();
      applied.complete(null);
      preparing.join();
      RaftPosition covered = f.store.replica().copyTo(directory.resolve("copy"));
      assertThat(covered).isEqualTo(f.store.state().raftPosition());
    }
  }
}
