package io.spike.nexus.shipping;

import io.spike.nexus.backup.BackupSettings;
import io.spike.store.log.LogStore;
import io.spike.store.proto.AppliedBatch;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * The applied batches that are not known to be uploaded. Every node keeps them, to ship them as the next leader. They
 * stay in memory, where they neither fill a disk nor delay an erasure; beyond the limit, the oldest are dropped.
 * Thread-safe.
 */
public final class BatchBuffer implements LogStore.ApplyListener {

  /** An increment ends with the batch that reaches this size, and so fits into one message between nodes. */
  static final int INCREMENT_BYTES = 2 << 20;
  private static final long MAX_BYTES = 64L << 20;
  private static final int OVERHEAD_BYTES = 300;
  private static final Duration CHANGE_DELAY = Duration.ofSeconds(2);
  private static final Duration AUDIT_DELAY = Duration.ofSeconds(55);

  private record Waiting(AppliedBatch batch, long sinceNanos) {}

  private final LongSupplier logSequence;
  private final LongSupplier nanoClock;
  private final long maxBytes;
  private final Deque<Waiting> batches = new ArrayDeque<>();
  private long bytes;

  BatchBuffer(LongSupplier logSequence, LongSupplier nanoClock, long maxBytes) {
    this.logSequence = logSequence;
    this.nanoClock = nanoClock;
    this.maxBytes = maxBytes;
  }

  /** Call it before Raft starts, so that it gets the batches that are applied again after a crash. */
  public static BatchBuffer attach(LogStore log, BackupSettings settings) {
    BatchBuffer buffer = new BatchBuffer(() -> log.state().sequence(), System::nanoTime,
        Math.min(MAX_BYTES, Runtime.getRuntime().maxMemory() / 8));
    if (settings.continuous()) {
      log.addApplyListener(buffer);
    }
    return buffer;
  }

  @Override
  public synchronized void onBatchApplied(Supplier<AppliedBatch> applied) {
    AppliedBatch batch = applied.get();
    batches.add(new Waiting(batch, nanoClock.getAsLong()));
    bytes += sizeOf(batch);
    while (bytes > maxBytes && batches.size() > 1) {
      bytes -= sizeOf(batches.remove().batch);
    }
  }

  private static int sizeOf(AppliedBatch batch) {
    return batch.getSerializedSize() + OVERHEAD_BYTES;
  }

  @Override
  public void beforeStateReplaced() {
    dropUpTo(Long.MAX_VALUE);
  }

  synchronized void dropUpTo(long sequence) {
    while (!batches.isEmpty() && batches.element().batch.getLast() <= sequence) {
      bytes -= sizeOf(batches.remove().batch);
    }
  }

  /** The last applied entry that it does not hold. */
  synchronized long start() {
    return batches.isEmpty() ? logSequence.getAsLong() : batches.element().batch.getAfter();
  }

  /** Maintenance alone is never due, because an idle cluster writes some. */
  synchronized boolean isDue() {
    long now = nanoClock.getAsLong();
    return bytes >= INCREMENT_BYTES || batches.stream().anyMatch(each -> switch (each.batch.getContent()) {
      case MAINTENANCE -> false;
      case AUDIT_RECORDS -> now - each.sinceNanos >= AUDIT_DELAY.toNanos();
      case CHANGES, ROOT_ROTATION_START, UNRECOGNIZED -> now - each.sinceNanos >= CHANGE_DELAY.toNanos();
    });
  }

  /**
   * The batches of the increment that follows this entry; empty if it has none. The start of a root key rotation is
   * alone, so that only a restore that passes it needs the new key.
   */
  synchronized List<AppliedBatch> nextAfter(long sequence) {
    List<AppliedBatch> next = new ArrayList<>();
    long size = 0;
    for (Waiting each : sequence < start() ? List.<Waiting>of() : batches) {
      if (size >= INCREMENT_BYTES
          || (!next.isEmpty() && (startsRotation(each.batch) || startsRotation(next.getLast())))) {
        break;
      }
      if (each.batch.getLast() > sequence) {
        next.add(each.batch);
        size += sizeOf(each.batch);
      }
    }
    return next;
  }

  private static boolean startsRotation(AppliedBatch batch) {
    return batch.getContent() == AppliedBatch.Content.ROOT_ROTATION_START;
  }
}
