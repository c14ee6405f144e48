package io.spike.nexus.journal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import io.spike.api.Reason;
import io.spike.nexus.call.Failure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Appended records survive any exit of the process and are numbered without gaps. */
class AuditJournalTest {

  private static final long MAX = 1 << 20;

  @TempDir
  Path directory;
  private Instant now = Instant.ofEpochSecond(1_800_000_000);
  private final InstantSource clock = () -> now;

  private Journal open(Path at) throws IOException {
    return Journal.open(at, clock, _ -> 0, MAX);
  }

  private static List<PendingRecord> pending(Journal journal) throws IOException {
    List<PendingRecord> all = new ArrayList<>();
    for (JournalFile file : journal.rollOver()) {
      all.addAll(file.read());
    }
    return all;
  }

  /** Copies the files of the running journal, which is the state that a kill leaves. */
  private Path copyAsAfterKill() throws IOException {
    Path copy = Files.createDirectory(directory.resolve("killed-" + System.nanoTime()));
    try (var files = Files.newDirectoryStream(directory.resolve("live"))) {
      for (Path file : files) {
        Files.copy(file, copy.resolve(file.getFileName()), StandardCopyOption.REPLACE_EXISTING);
      }
    }
    return copy;
  }

  @Test
  void recordsSurviveProcessKillAndNewRecordsAreNumberedFromOne() throws Exception {
    try (Journal journal = open(directory.resolve("live"))) {
      journal.append(0, new byte[]{1});
      journal.append(7, new byte[]{2});
      journal.append(0, new byte[]{3});
      now = now.minusSeconds(3600);
      try (Journal next = open(copyAsAfterKill())) {
        next.append(0, new byte[]{4});
        List<PendingRecord> all = pending(next);
        assertThat(all).extracting(PendingRecord::tenant, PendingRecord::number, record -> record.encrypted()[0])
            .containsExactly(
                tuple(0, 1L, (byte) 1), tuple(7, 1L, (byte) 2), tuple(0, 2L, (byte) 3), tuple(0, 1L, (byte) 4));
        assertThat(all.getLast().runId()).as("although the clock was set back").isGreaterThan(all.getFirst().runId());
      }
    }
  }

  @Test
  void journalGenerationIdExceedsThoseAlreadyInEventLog() throws Exception {
    long known = Long.MAX_VALUE / 2;
    try (Journal journal = Journal.open(directory.resolve("live"), clock, tenant -> tenant == 7 ? known : 0, MAX)) {
      journal.append(7, new byte[1]);
      journal.append(0, new byte[1]);
      assertThat(pending(journal)).extracting(PendingRecord::runId).containsExactly(known + 1,
          now.getEpochSecond() * 1_000_000_000);
    }
  }

  @Test
  void tornOrCorruptRecordKeepsEarlierRecords() throws Exception {
    try (Journal journal = open(directory.resolve("live"))) {
      for (int i = 0; i < 3; i++) {
        journal.append(0, new byte[]{1, 2, 3, 4});
      }
    }
    Path file;
    try (var files = Files.newDirectoryStream(directory.resolve("live"))) {
      file = files.iterator().next();
    }
    byte[] whole = Files.readAllBytes(file);
    int size = whole.length / 3;
    for (int length = 0; length <= whole.length; length++) {
      Files.write(file, java.util.Arrays.copyOf(whole, length));
      assertThat(JournalFile.openExisting(file).read()).as("%s bytes", length).hasSize(length / size);
    }
    for (int at = size; at < 2 * size; at++) {
      byte[] bad = whole.clone();
      bad[at] ^= 1;
      Files.write(file, bad);
      assertThat(JournalFile.openExisting(file).read()).as("byte %s", at).hasSize(1);
    }
  }

  @Test
  void fullJournalRejectsAppendWithoutSkippingRecordNumber() throws Exception {
    try (Journal journal = Journal.open(directory.resolve("live"), clock, _ -> 0, 300)) {
      journal.append(0, new byte[200]);
      assertThatThrownBy(() -> journal.append(0, new byte[200])).isInstanceOfSatisfying(Failure.class,
          e -> assertThat(e.reason()).isEqualTo(Reason.OVERLOADED))
          .hasMessage(
              "this node cannot write access records because its audit journal is full or not writable; retry on another node");
      now = now.plusSeconds(2);
      assertThat(journal.backlog()).isEqualTo(new Journal.Backlog(228, Duration.ofSeconds(2)));
      for (JournalFile file : journal.rollOver()) {
        journal.remove(file);
      }
      assertThat(journal.backlog()).isEqualTo(Journal.Backlog.NONE);
      journal.append(0, new byte[200]);
      assertThat(pending(journal)).extracting(PendingRecord::number).containsExactly(2L);
    }
  }

  @Test
  void concurrentAppendsAreNumberedInFileOrder() throws Exception {
    int each = 500;
    try (Journal journal = open(directory.resolve("live"))) {
      try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
        for (int i = 0; i < 8; i++) {
          threads.submit(() -> {
            for (int n = 0; n < each; n++) {
              journal.append(0, new byte[50]);
            }
            return null;
          });
        }
      }
      assertThat(pending(journal)).extracting(PendingRecord::number)
          .containsExactlyElementsOf(LongStream.rangeClosed(1, 8 * each).boxed().toList());
    }
  }
}
