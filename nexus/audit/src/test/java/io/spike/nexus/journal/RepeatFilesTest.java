package io.spike.nexus.journal;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.store.AccessRecordCrypto.EncryptedRecord;
import io.spike.store.audit.AccessRecord;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Whenever a node stops, each repeat is either still in its file or in a count. */
class RepeatFilesTest {

  private static final byte[] FIRST = {1};
  private static final byte[] REPEAT = {2};
  private static final byte[] COUNT = {3};

  @TempDir
  Path running;
  @TempDir
  Path crashed;
  private Instant now = Instant.now();

  private Journal open(Path directory) throws IOException {
    return Journal.open(directory, () -> now, _ -> 0);
  }

  /** Leaves the files as they are once two repeats are replaced, and a third has followed. */
  private void crashAfterReplacing() throws Exception {
    try (Journal journal = open(running)) {
      journal.append(7, FIRST);
      assertThat(journal.tryAppendRepeat(7, REPEAT)).isTrue();
      assertThat(journal.tryAppendRepeat(7, REPEAT)).isTrue();
      List<JournalFile> counted = journal.endRepeats();
      assertThat(journal.tryAppendRepeat(7, REPEAT)).isTrue();
      journal.replace(counted, List.of(new EncryptedRecord(7, COUNT)));
      try (DirectoryStream<Path> files = Files.newDirectoryStream(running)) {
        for (Path file : files) {
          Files.copy(file, crashed.resolve(file.getFileName()));
        }
      }
      assertThat(journal.append(7, FIRST).number()).isEqualTo(3);
    }
  }

  private static List<Integer> contents(List<JournalFile> files) throws IOException {
    List<Integer> contents = new ArrayList<>();
    for (JournalFile file : files) {
      file.read().forEach(record -> contents.add((int) record.encrypted()[0]));
    }
    return contents;
  }

  @Test
  void countedRepeatsAreNotCountedAgain() throws Exception {
    crashAfterReplacing();
    try (Journal journal = open(crashed)) {
      assertThat(journal.areCountsDue()).isTrue();
      assertThat(contents(journal.rollOver())).containsExactly(1, 3);
      assertThat(contents(journal.endRepeats())).containsExactly(2);
    }
  }

  @Test
  void repeatsSurviveCountsThatNeverReachedDisk() throws Exception {
    crashAfterReplacing();
    try (DirectoryStream<Path> counts = Files.newDirectoryStream(crashed, "*.*.journal")) {
      Files.write(counts.iterator().next(), new byte[0]);
    }
    try (Journal journal = open(crashed)) {
      assertThat(contents(journal.rollOver())).containsExactly(1);
      assertThat(contents(journal.endRepeats())).containsExactly(2, 2, 2);
    }
  }

  @Test
  void repeatsAreDueWithinTenMinutesAndNoBacklog() throws Exception {
    try (Journal journal = open(running)) {
      assertThat(journal.tryAppendRepeat(7, REPEAT)).isTrue();
      now = now.plusSeconds(590);
      assertThat(journal.areCountsDue()).isFalse();
      assertThat(journal.backlog()).isEqualTo(Journal.Backlog.NONE);
      now = now.plusSeconds(6);
      assertThat(journal.areCountsDue()).isTrue();
    }
  }

  @Test
  void recentReadsAreForgottenByAgeAndNumber() {
    RecentReads reads = new RecentReads();
    long time = 10 * AccessRecord.MAX_SPAN_NANOS;
    assertThat(reads.contains(-1, time)).isFalse();
    reads.add(-1);
    assertThat(reads.contains(-1, time + AccessRecord.MAX_SPAN_NANOS)).isTrue();
    long later = time + 2 * AccessRecord.MAX_SPAN_NANOS;
    assertThat(reads.contains(-1, later)).isFalse();
    LongStream.rangeClosed(0, 2L * RepeatCounter.MAX_COUNTS).filter(read -> !reads.contains(read, later))
        .forEach(reads::add);
    assertThat(reads.contains(0, later)).isFalse();
  }
}
