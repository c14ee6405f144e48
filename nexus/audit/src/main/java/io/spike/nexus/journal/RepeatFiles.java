package io.spike.nexus.journal;

import io.spike.store.audit.AccessRecord;
import io.spike.store.files.FileTrees;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The files of the {@link Journal} with repeated reads, which have no record numbers and wait to be counted. Their counts
 * go into one ordinary file, whose name has the number of the last file that it replaces. That file appears atomically, so
 * after a crash each repeat is found exactly once. Requires the journal's lock.
 */
final class RepeatFiles {

  /** Leaves time to commit the counts within their longest span. */
  private static final Duration MAX_AGE = Duration.ofNanos(AccessRecord.MAX_SPAN_NANOS).minusSeconds(5);
  /** A query waits while this much is counted. */
  private static final long DUE_BYTES = 32 << 20;
  private static final int MAX_FILE_BYTES = 2 << 20;

  private final Path directory;
  /** Oldest first. */
  private final List<JournalFile> files = new ArrayList<>();
  private final Set<Integer> tenants = new HashSet<>();
  private @Nullable JournalFile current;
  /** Files up to this number take no more repeats, and are due. */
  private long endedUpTo = -1;
  private long bytes;

  /** Finishes or undoes a replacement that a crash interrupted. */
  RepeatFiles(Path directory) throws IOException {
    this.directory = directory;
    Files.deleteIfExists(directory.resolve(JournalFile.TEMPORARY_NAME));
    files.addAll(open("*.repeats"));
    for (JournalFile counts : open("*.*.journal")) {
      List<JournalFile> replaced = files.stream().filter(file -> file.number() <= counts.lastReplaced()).toList();
      if (replaced.isEmpty()) {
        continue;
      }
      if (counts.read().isEmpty() || counts.unreadableBytes() > 0) {
        // The machine crashed before the counts were on disk.
        delete(List.of(counts));
      } else {
        counts.force();
        delete(replaced);
        files.removeAll(replaced);
      }
    }
    bytes = files.stream().mapToLong(JournalFile::bytes).sum();
    endCurrent();
  }

  private List<JournalFile> open(String glob) throws IOException {
    List<JournalFile> found = new ArrayList<>();
    try (DirectoryStream<Path> paths = Files.newDirectoryStream(directory, glob)) {
      for (Path path : paths) {
        found.add(JournalFile.openExisting(path));
      }
    }
    found.sort(Comparator.comparingLong(JournalFile::number));
    return found;
  }

  /** Permanently, so that none reappears after its counts have left the journal. Needs no lock. */
  void delete(List<JournalFile> obsolete) throws IOException {
    for (JournalFile file : obsolete) {
      file.delete();
    }
    FileTrees.force(directory);
  }

  boolean isFull() {
    return bytes >= 2 * DUE_BYTES;
  }

  void append(int tenant, byte[] encrypted, Instant now, LongSupplier nextFileNumber) throws IOException {
    JournalFile file = current;
    if (file == null || file.bytes() >= MAX_FILE_BYTES) {
      file = JournalFile.create(directory.resolve(String.format("%019d.repeats", nextFileNumber.getAsLong())), now);
      files.add(file);
      current = file;
    }
    PendingRecord repeat = new PendingRecord(tenant, 0, 0, encrypted);
    file.append(List.of(repeat));
    bytes += JournalFile.size(repeat);
    tenants.add(tenant);
  }

  /** Also if the files are from an earlier start or attempt, or the clock was set back. */
  boolean isDue(Instant now) {
    return !files.isEmpty() && (files.getFirst().number() <= endedUpTo || bytes >= DUE_BYTES
        || Duration.between(files.getFirst().pendingSince(), now).abs().compareTo(MAX_AGE) >= 0);
  }

  /** The tenants with repeats since {@link #endCurrent}. */
  Set<Integer> tenants() {
    return Set.copyOf(tenants);
  }

  List<JournalFile> all() {
    return List.copyOf(files);
  }

  /** Later repeats go into a new file. */
  void endCurrent() {
    current = null;
    tenants.clear();
    endedUpTo = files.isEmpty() ? endedUpTo : files.getLast().number();
  }

  void forget(List<JournalFile> replaced) {
    files.removeAll(replaced);
    bytes -= replaced.stream().mapToLong(JournalFile::bytes).sum();
  }
}
