package io.spike.nexus.shipping;

import io.spike.nexus.backup.BackupTarget;
import io.spike.nexus.backup.Increments;
import io.spike.nexus.log.Clocks;
import io.spike.store.EventStore;
import io.spike.store.proto.AppliedBatch;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Uploads increments while this node leads, and otherwise follows the leader's progress. One thread takes the steps. */
final class Shipper {

  private static final Logger LOG = LoggerFactory.getLogger(Shipper.class);
  private static final Duration TICK = Duration.ofMillis(200);
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);
  private static final Duration URGENT_POLL_INTERVAL = Duration.ofMillis(25);
  private static final Duration URGENT_PERIOD = Duration.ofSeconds(5);
  private static final Duration RETRY_DELAY = Duration.ofSeconds(2);
  /** Limits the requests that a tenant can cause by creating keys. */
  private static final Duration MIN_UPLOAD_INTERVAL = Duration.ofMillis(200);

  private final EventStore store;
  private final ShippingPeers peers;
  private final BatchBuffer buffer;
  private final ChainProgress progress;
  private final Runnable onGap;
  private final AtomicLong wanted = new AtomicLong();
  private volatile long urgentUntilNanos = System.nanoTime();
  private long nextUploadNanos = System.nanoTime();

  Shipper(EventStore store, ShippingPeers peers, BatchBuffer buffer, ChainProgress progress, Runnable onGap) {
    this.store = store;
    this.peers = peers;
    this.buffer = buffer;
    this.progress = progress;
    this.onGap = onGap;
  }

  /** Ends the delay for the entries up to this one, and returns whether that is news. Thread-safe. */
  boolean request(long sequence) {
    boolean isNew = wanted.getAndAccumulate(sequence, Math::max) < sequence && sequence > progress.state().uploaded();
    if (isNew) {
      urgentUntilNanos = System.nanoTime() + URGENT_PERIOD.toNanos();
    }
    return isNew;
  }

  Duration follow() throws IOException, InterruptedException {
    // After a restart, what this node no longer has must not depend on the others for long.
    peers.pollLeader(Math.max(wanted.get(), buffer.start())).ifPresent(progress::adopt);
    ChainState state = progress.state();
    buffer.dropUpTo(state.uploaded());
    return wanted.get() > state.uploaded() && System.nanoTime() - urgentUntilNanos < 0 && state.uploadError().isEmpty()
        ? URGENT_POLL_INTERVAL
        : POLL_INTERVAL;
  }

  Duration lead(Increments target) throws IOException, InterruptedException {
    long uploaded = progress.state().uploaded();
    long pause = nextUploadNanos - System.nanoTime();
    if (uploaded == ChainState.UNKNOWN || pause > 0) {
      return pause > 0 ? Duration.ofNanos(pause) : TICK;
    }
    buffer.dropUpTo(uploaded);
    long start = buffer.start();
    if (start <= uploaded && wanted.get() <= uploaded && !buffer.isDue()) {
      progress.setUploadError("");
      return TICK;
    }
    List<AppliedBatch> batches = start > uploaded ? peers.fetchAfter(uploaded) : buffer.nextAfter(uploaded);
    if (batches.isEmpty() && start > uploaded) {
      progress.skipTo(start);
      onGap.run();
    }
    // A peer can be ahead, and the root key for its batches is then not known here yet.
    if (batches.isEmpty() || batches.getLast().getLast() > store.state().sequence()) {
      return URGENT_POLL_INTERVAL;
    }
    upload(target, batches);
    return Duration.ZERO;
  }

  private void upload(Increments target, List<AppliedBatch> batches) throws InterruptedException {
    long after = batches.getFirst().getAfter();
    AppliedBatch last = batches.getLast();
    String name = target.nameOf(after + 1, last.getLast(), Clocks.instant(last.getTime()));
    byte[] object = store.backups().writeIncrement(name, batches);
    nextUploadNanos = System.nanoTime()
        + (object.length > BatchBuffer.INCREMENT_BYTES / 2 ? 0 : MIN_UPLOAD_INTERVAL.toNanos());
    try {
      target.upload(name, object);
      progress.onUploaded(after, last.getLast());
    } catch (IOException e) {
      String error = BackupTarget.describe(e).replace(name, "an increment");
      if (progress.state().uploadError().isEmpty()) {
        LOG.warn("continuous backup is failing: {}", error);
      }
      progress.setUploadError(error);
      nextUploadNanos = System.nanoTime() + RETRY_DELAY.toNanos();
    }
  }
}
