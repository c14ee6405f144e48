package io.spike.raft.recovery;

import io.spike.store.files.FileTrees;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.zip.CRC32C;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;

/**
 * A copy of the term, vote and members that this node last saw in Ratis' {@link MetaFiles}, stored next to them. Those
 * files have no checksum: a corrupted digit would look like another term, in which this node could vote twice.
 *
 * <p>The copy is updated once a second and may miss changes made just before a crash, so it flags only values that
 * cannot have come after it. Thread-safe.
 */
public final class MetaFileCopy {

  private static final int LINE_COUNT = 4;

  /**
   * The current or former content of the files.
   *
   * @param membersIndex Raft index of the configuration, -1 for none
   * @param membersChecksum CRC-32C of its file
   */
  private record MetaValues(long term, String vote, long membersIndex, long membersChecksum) {

    String lines() {
      return "term " + term + "\nvote " + vote + "\nmembers " + membersIndex + " "
          + HexFormat.of().toHexDigits(membersChecksum, 8)
          + "\n";
    }
  }

  private final Path logDirectory;
  private final Path file;

  /** @param logDirectory Ratis' {@code current} directory; the copy is stored in its parent */
  public MetaFileCopy(Path logDirectory) {
    this.logDirectory = logDirectory;
    this.file = logDirectory.resolveSibling("noted");
  }

  /** Durably copies Ratis' current values, unless their term and vote cannot have come after the stored copy. */
  public synchronized void save() throws IOException {
    Optional<MetaValues> now = readCurrent();
    Optional<MetaValues> before = readSavedCopy();
    if (now.isEmpty() || now.equals(before) || before.isPresent() && isOlder(now.get(), before.get())) {
      return;
    }
    byte[] lines = now.get().lines().getBytes(StandardCharsets.UTF_8);
    FileTrees.write(file, (now.get().lines() + "sum " + HexFormat.of().toHexDigits(checksum(lines), 8) + "\n")
        .getBytes(StandardCharsets.UTF_8));
  }

  /**
   * One sentence that names the file, if Ratis' files contradict what this node saw in them earlier. They must be
   * readable.
   */
  synchronized Optional<String> findContradiction() throws IOException {
    Optional<MetaValues> before = readSavedCopy();
    Optional<MetaValues> now = readCurrent();
    if (now.isEmpty()) {
      return Optional.empty();
    }
    if (before.isPresent() && isOlder(now.get(), before.get())) {
      return Optional.of(logDirectory.resolve("raft-meta") + " has term " + now.get().term + " and a vote for '"
          + now.get().vote
          + "', but this node was previously in term " + before.get().term + " and had voted for '" + before.get().vote
          + "'");
    }
    return now.get().membersIndex >= 0 && membersDiffer(now.get(), before)
        ? Optional
            .of(logDirectory.resolve("raft-meta.conf") + " does not match the member list that this node last saw")
        : Optional.empty();
  }

  private static boolean isOlder(MetaValues now, MetaValues before) {
    return now.term < before.term || now.term == before.term && !before.vote.isEmpty() && !now.vote.equals(before.vote);
  }

  private boolean membersDiffer(MetaValues now, Optional<MetaValues> before) throws IOException {
    Optional<byte[]> entry = LogCheck.readEntry(logDirectory, now.membersIndex);
    Optional<byte[]> found = MetaFiles.readConfiguration(logDirectory);
    if (entry.isPresent() && found.isPresent()) {
      return !MetaFiles.haveSameMembers(entry.get(), found.get());
    }
    if (before.isEmpty() || before.get().membersIndex < 0) {
      return false;
    }
    if (before.get().membersIndex == now.membersIndex) {
      return before.get().membersChecksum != now.membersChecksum;
    }
    // Ratis would ignore the log's configurations below an index that damage has raised.
    if (found.isPresent() && now.membersIndex > before.get().membersIndex
        && differsOnlyInIndex(found.get(), before.get())) {
      return true;
    }
    // Replaying the log revisits older configurations, but only those that the log still holds.
    long first = LogCheck.firstIndex(logDirectory);
    return now.membersIndex < first && before.get().membersIndex < first;
  }

  /** A new configuration has other members or a later term, unless it came with a snapshot, which gives it no term. */
  private static boolean differsOnlyInIndex(byte[] configuration, MetaValues before) throws IOException {
    LogEntryProto entry = LogEntryProto.parseFrom(configuration);
    return entry.getTerm() > 0
        && checksum(entry.toBuilder().setIndex(before.membersIndex).build().toByteArray()) == before.membersChecksum;
  }

  private Optional<MetaValues> readCurrent() throws IOException {
    Path meta = logDirectory.resolve("raft-meta");
    Optional<MetaFiles.Vote> vote = Files.exists(meta) ? MetaFiles.readVote(meta) : Optional.empty();
    if (vote.isEmpty()) {
      return Optional.empty();
    }
    Optional<byte[]> members = MetaFiles.readConfiguration(logDirectory);
    long index = members.map(bytes -> MetaFiles.configurationIndex(bytes).orElse(-1)).orElse(-1L);
    return Optional
        .of(new MetaValues(vote.get().term(), vote.get().votedFor(), index,
            members.map(MetaFileCopy::checksum).orElse(0L)));
  }

  /** The stored copy; empty if there is none or it is corrupt, in which case there is nothing to compare with. */
  private Optional<MetaValues> readSavedCopy() throws IOException {
    if (!Files.exists(file)) {
      return Optional.empty();
    }
    List<String> lines = new String(Files.readAllBytes(file), StandardCharsets.ISO_8859_1).lines().toList();
    try {
      String[] members = lines.get(2).split(" ", -1);
      MetaValues values = new MetaValues(Long.parseLong(lines.getFirst().substring("term ".length())),
          lines.get(1).substring("vote ".length()), Long.parseLong(members[1]),
          HexFormat.fromHexDigitsToLong(members[2]));
      long sum = HexFormat.fromHexDigitsToLong(lines.getLast().substring("sum ".length()));
      return lines.size() == LINE_COUNT && sum == checksum(values.lines().getBytes(StandardCharsets.UTF_8))
          ? Optional.of(values)
          : Optional.empty();
    } catch (IllegalArgumentException | IndexOutOfBoundsException _) {
      return Optional.empty();
    }
  }

  private static long checksum(byte[] bytes) {
    CRC32C sum = new CRC32C();
    sum.update(bytes);
    return sum.getValue();
  }
}
