package io.spike.raft.write;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.InvalidProtocolBufferException;
import io.spike.raft.model.UnavailableException;
import io.spike.store.log.BatchFrame;
import io.spike.store.proto.Batch;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BatcherTest {

  /** Schedulers that run a task immediately or never. */
  private static final BiConsumer<Runnable, Duration> IMMEDIATELY = (task, _) -> task.run();
  private static final BiConsumer<Runnable, Duration> NEVER = (_, _) -> {};

  /** A log whose appends the test completes. */
  private static final class ManualLog {
    private final ArrayDeque<CompletableFuture<byte[]>> inFlight = new ArrayDeque<>();
    private final List<List<String>> entries = new ArrayList<>();
    private final List<Long> stamps = new ArrayList<>();
    private int maxInFlight;

    CompletableFuture<byte[]> append(byte[] entry) {
      try {
        Batch batch = Batch.parseFrom(entry);
        entries.add(batch.getProposalsList().stream().map(p -> p.toStringUtf8()).toList());
        stamps.add(batch.getStamp());
      } catch (InvalidProtocolBufferException e) {
        throw new AssertionError(e);
      }
      CompletableFuture<byte[]> reply = new CompletableFuture<>();
      inFlight.add(reply);
      maxInFlight = Math.max(maxInFlight, inFlight.size());
      return reply;
    }

    void commitNext() {
      List<byte[]> outcomes = entries.get(entries.size() - inFlight.size()).stream()
          .map(p -> ("ok " + p).getBytes(StandardCharsets.UTF_8)).toList();
      inFlight.remove().complete(BatchFrame.encodeReply(outcomes));
    }
  }

  private static Batcher batcher(ManualLog log, BiConsumer<Runnable, Duration> scheduler) {
    return new Batcher(log::append, () -> true, () -> CompletableFuture.completedFuture(1L), scheduler, Runnable::run);
  }

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
  @Tag("slow")
  void batchingPreservesOrder(long seed) {
    Random random = new Random(seed);
    ManualLog log = new ManualLog();
    Batcher batcher = batcher(log, IMMEDIATELY);
    List<CompletableFuture<byte[]>> outcomes = new ArrayList<>();
    List<String> submitted = new ArrayList<>();
    while (submitted.size() < 2000) {
      for (int burst = random.nextInt(600); burst > 0; burst--) {
        String proposal = submitted.size() + "-" + "x".repeat(random.nextInt(seed % 2 == 0 ? 20_000 : 20));
        submitted.add(proposal);
        outcomes.add(batcher.submit(bytes(proposal)));
      }
      if (!log.inFlight.isEmpty()) {
        log.commitNext();
      }
    }
    while (!log.inFlight.isEmpty()) {
      log.commitNext();
    }
    assertThat(log.entries.stream().flatMap(List::stream).toList()).isEqualTo(submitted);
    assertThat(log.maxInFlight).as("entries in flight").isEqualTo(1);
    assertThat(log.entries).allSatisfy(entry -> {
      assertThat(entry).hasSizeLessThanOrEqualTo(Batcher.MAX_PROPOSALS);
      assertThat(entry.stream().mapToInt(String::length).sum()).isLessThanOrEqualTo(Batcher.MAX_BATCH_BYTES);
    });
    for (int i = 0; i < outcomes.size(); i++) {
      assertThat(new String(outcomes.get(i).join(), StandardCharsets.UTF_8)).isEqualTo("ok " + submitted.get(i));
    }
  }

  @Test
  void writeSubmittedOnAcknowledgementJoinsNextBatch() {
    ManualLog log = new ManualLog();
    Batcher batcher = batcher(log, NEVER);
    CompletableFuture<?> again = batcher.submit(bytes("first")).thenCompose(_ -> batcher.submit(bytes("again")));
    CompletableFuture<?> other = batcher.submit(bytes("other"));
    log.commitNext();
    assertThat(log.entries).containsExactly(List.of("first"), List.of("other", "again"));
    log.commitNext();
    assertThat(again).isCompleted();
    assertThat(other).isCompleted();
  }

  @Test
  void nextBatchWaitsBrieflyForAcknowledgedClientsToWriteAgain() throws InterruptedException {
    ManualLog log = new ManualLog();
    List<Runnable> timers = new ArrayList<>();
    List<Duration> times = new ArrayList<>();
    Batcher batcher = batcher(log, (task, time) -> {
      timers.add(task);
      times.add(time);
    });
    batcher.submit(bytes("a1"));
    batcher.submit(bytes("b1"));
    log.commitNext();
    assertThat(log.entries).as("b waits for a").hasSize(1);
    batcher.submit(bytes("a2"));
    assertThat(log.entries).containsExactly(List.of("a1"), List.of("b1", "a2"));

    // This entry takes longer than the maximum linger.
    Thread.sleep(30);
    log.commitNext();
    batcher.submit(bytes("b2"));
    timers.getFirst().run();
    assertThat(log.entries).as("the timer of an earlier entry is ignored").hasSize(2);
    timers.getLast().run();
    assertThat(log.entries).as("a does not return in time").hasSize(3).last().isEqualTo(List.of("b2"));
    assertThat(times).hasSize(2).first()
        .satisfies(time -> assertThat(time).as("as long as the entry took").isPositive());
    assertThat(times).last().as("the maximum linger").isEqualTo(Duration.ofMillis(20));
  }

  @Test
  void singleWriterNeverLingers() {
    ManualLog log = new ManualLog();
    List<Duration> waits = new ArrayList<>();
    Batcher batcher = batcher(log, (_, time) -> waits.add(time));
    for (int i = 1; i <= 5; i++) {
      batcher.submit(bytes("p" + i));
      assertThat(log.entries).hasSize(i);
      log.commitNext();
    }
    assertThat(waits).isEmpty();
  }

  @Test
  void fullBatchIsSentImmediately() {
    ManualLog log = new ManualLog();
    Batcher batcher = batcher(log, NEVER);
    for (int i = 0; i < 8; i++) {
      batcher.submit(bytes("p" + i));
    }
    log.commitNext();
    batcher.flush();
    log.commitNext();
    assertThat(log.entries).as("the next one waits for seven").hasSize(2);
    batcher.submit(new byte[Batcher.MAX_BATCH_BYTES]);
    assertThat(log.entries).hasSize(3);
  }

  @Test
  void inFlightEmptyBatchDelaysNextBatch() {
    ManualLog log = new ManualLog();
    Batcher batcher = batcher(log, IMMEDIATELY);
    batcher.flush();
    batcher.submit(bytes("p"));
    assertThat(log.entries).containsExactly(List.of());
    log.commitNext();
    assertThat(log.entries).containsExactly(List.of(), List.of("p"));
    assertThat(log.maxInFlight).as("entries in flight").isEqualTo(1);
  }

  @Test
  void pausingOrFlushingEndsLingerWait() {
    ManualLog log = new ManualLog();
    Batcher batcher = batcher(log, NEVER);
    batcher.submit(bytes("a1"));
    batcher.submit(bytes("b1"));
    log.commitNext();
    assertThat(log.entries).hasSize(1);
    assertThat(batcher.pause()).as("nothing is in flight").isCompleted();
    batcher.resume();
    assertThat(log.entries).containsExactly(List.of("a1"), List.of("b1"));

    batcher.submit(bytes("a2"));
    log.commitNext();
    assertThat(log.entries).hasSize(2);
    batcher.flush();
    assertThat(log.entries).last().isEqualTo(List.of("a2"));
    assertThat(log.maxInFlight).as("entries in flight").isEqualTo(1);
  }

  @Test
  void batchIsNotSentUntilItsTimestampIsAvailable() {
    ManualLog log = new ManualLog();
    CompletableFuture<Long> stamp = new CompletableFuture<>();
    Batcher batcher = new Batcher(log::append, () -> true, () -> stamp, IMMEDIATELY, Runnable::run);
    batcher.submit(bytes("p"));
    assertThat(log.stamps).isEmpty();
    stamp.complete(1_800_000_000_000_000_042L);
    assertThat(log.stamps).containsExactly(1_800_000_000_000_000_042L);
  }

  @Test
  void fullQueueRejectsWriteAsOverloaded() {
    ManualLog log = new ManualLog();
    Batcher batcher = batcher(log, IMMEDIATELY);
    for (int i = 0; i <= Batcher.MAX_QUEUED; i++) {
      assertThat(batcher.submit(bytes("p" + i))).isNotCompleted();
    }
    assertThatThrownBy(() -> batcher.submit(bytes("more")).join()).cause()
        .isInstanceOfSatisfying(UnavailableException.class, e -> {
          assertThat(e.reason()).isEqualTo(UnavailableException.Reason.OVERLOADED);
          assertThat(e.outcomeUnknown()).isFalse();
        });
  }

  @Test
  void proposalsQueuedWhilePausedFailAfterLeadershipLoss() {
    ManualLog log = new ManualLog();
    AtomicBoolean leads = new AtomicBoolean(true);
    Batcher batcher = new Batcher(log::append, leads::get, () -> CompletableFuture.completedFuture(1L), IMMEDIATELY,
        Runnable::run);
    batcher.submit(bytes("first"));
    CompletableFuture<?> idle = batcher.pause();
    CompletableFuture<byte[]> waiting = batcher.submit(bytes("second"));
    assertThat(idle).isNotCompleted();
    log.commitNext();
    assertThat(idle).isCompleted();
    assertThat(log.entries).hasSize(1);
    leads.set(false);
    batcher.resume();
    assertThatThrownBy(waiting::join).cause().isInstanceOfSatisfying(UnavailableException.class,
        e -> assertThat(e.outcomeUnknown()).isFalse());
    leads.set(true);
    assertThat(batcher.submit(bytes("third"))).isNotCompleted();
    assertThat(log.entries).hasSize(2);
  }

  @Test
  void failedAppendLeavesOutcomeUnknown() {
    ManualLog log = new ManualLog();
    Batcher batcher = batcher(log, IMMEDIATELY);
    CompletableFuture<byte[]> write = batcher.submit(bytes("p"));
    log.inFlight.remove().completeExceptionally(new AppendFailure(true, "NotLeaderException"));
    assertThatThrownBy(write::join).cause().isInstanceOfSatisfying(UnavailableException.class,
        e -> assertThat(e.outcomeUnknown()).isTrue());
  }
}
