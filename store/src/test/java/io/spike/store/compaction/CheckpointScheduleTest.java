package io.spike.store.compaction;

import static io.spike.store.compaction.CheckpointSchedule.MAX_INTERVAL;
import static io.spike.store.compaction.CheckpointSchedule.MIN_INTERVAL;
import static org.assertj.core.api.Assertions.assertThat;

import io.spike.store.backup.Backup;
import io.spike.store.proposal.Outcome;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CheckpointScheduleTest {

  private static final String READER = "spiffe://example.org/reader";

  @Test
  void onlyAuditEntriesThatNobodyNeedsAreDeferred(@TempDir Path directory) throws Exception {
    try (CompactedStore log = new CompactedStore(directory)) {
      CheckpointSchedule schedule = new CheckpointSchedule(log.store.log());
      log.configure(0, false);
      log.checkpoint();
      assertThat(schedule.interval(Long.MAX_VALUE)).as("idle").isEmpty();

      long read = log.read(READER);
      log.fixture.accept(log.denial(log.acme));
      assertThat(schedule.interval(0)).contains(MAX_INTERVAL);
      assertThat(schedule.interval(read)).as("requested").contains(MIN_INTERVAL);

      log.checkpoint();
      log.read(READER);
      assertThat(schedule.interval(read)).as("the request was served").contains(MAX_INTERVAL);
      log.writeMetadata("pruning");
      log.read(READER);
      assertThat(schedule.interval(0)).as("a change").contains(MIN_INTERVAL);

      log.checkpoint();
      for (int i = 0; i < CheckpointSchedule.MAX_DEFERRED_ENTRIES; i++) {
        log.read(READER);
      }
      assertThat(schedule.interval(0)).as("many entries").contains(MIN_INTERVAL);

      log.configure(64 << 10, false);
      log.checkpoint();
      log.read(READER);
      assertThat(schedule.interval(0)).as("much to pack").contains(MIN_INTERVAL);
    }
  }

  @ParameterizedTest
  @CsvSource({"5,true,false", "6,false,false", "6,true,true"})
  void deferralNeedsLevel6AndCompaction(int level, boolean compacts, boolean defers, @TempDir Path directory)
      throws Exception {
    try (CompactedStore log = new CompactedStore(directory, level)) {
      if (compacts) {
        log.configure(0, false);
      }
      log.checkpoint();
      long read = log.read(READER);

      assertThat(new CheckpointSchedule(log.store.log()).interval(0)).contains(defers ? MAX_INTERVAL : MIN_INTERVAL);
      assertThat(record(log, read)).as("within a second").isEqualTo(defers);
      assertThat(record(log, read)).as("not larger").isFalse();
    }
  }

  @Test
  void segmentsWaitUntilTheyAreFullAndEndAtSubtreeBoundaries(@TempDir Path directory) throws Exception {
    try (CompactedStore log = new CompactedStore(directory)) {
      log.configure(512 << 10, false);
      log.checkpoint();
      for (int i = 0; i < 200; i++) {
        log.read(READER);
      }
      log.compactor.runOnce(true);
      assertThat(log.store.log().storage().packedUpTo()).isZero();

      log.checkpoint();
      log.compactor.runOnce(true);
      assertThat(log.store.log().segments().segments(_ -> true)).hasSizeGreaterThan(2)
          .allMatch(segment -> segment.getLast() % 8 == 0);
    }
  }

  @Test
  void backupRetriesUntilTheLogHasItsCheckpoint(@TempDir Path directory) throws Exception {
    try (CompactedStore log = new CompactedStore(directory)) {
      log.configure(1, false);
      long firstAttempt = log.read(READER);
      log.store.backups().setCheckpointRecorder(size -> {
        log.read(READER);
        if (size == firstAttempt) {
          log.checkpoint();
        }
        return record(log, size);
      });
      long size = log.store.backups().write(OutputStream.nullOutputStream()).position().sequence();
      assertThat(size).isGreaterThan(firstAttempt).isEqualTo(log.store.log().checkpointState().treeSize());
      byte[] root = log.store.log().tree().root(size);

      log.compact();
      assertThat(log.store.log().storage().trimmedUpTo()).isGreaterThan(size);
      assertThat(log.store.log().tree().root(size)).isEqualTo(root);
    }
  }

  @Test
  void backupIsValidIfItsCheckpointCannotBeCommitted(@TempDir Path directory) throws Exception {
    try (CompactedStore log = new CompactedStore(directory)) {
      log.configure(0, false);
      assertThat(record(log, log.read(READER)) && record(log, log.store.state().sequence())).isTrue();
      log.store.backups().setCheckpointRecorder(_ -> {
        throw new TimeoutException("no quorum");
      });
      ByteArrayOutputStream file = new ByteArrayOutputStream();
      log.store.backups().write(file);

      Backup restored = log.store.backups().testRestore(new ByteArrayInputStream(file.toByteArray()),
          directory.resolve("scratch"));
      assertThat(restored.position()).isEqualTo(log.store.state().position());
    }
  }

  private static boolean record(CompactedStore log, long size) {
    return log.fixture.apply(log.store.controlProposals().checkpoint(CompactedStore.NODE, size))
        .getFirst() instanceof Outcome.Accepted;
  }
}
