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

/**
 * A copy of the term, vote and members that this node last saw in Ratis' {@link MetaFiles}, stored next to them. Those
 * files have no checksum: a corrupted digit would look like another term, in which this node could vote twice.
 *
 * <p>The copy is updated once a second and may miss changes made just before a crash, so it flags only values that
 * cannot have come after it. Thread-safe.
 */
public final class MetaFileCopy {

  private static final int LINES = 4;

  /**
   * The current or former content of the files.
   *
   * @param members Raft index of the configuration, -1 for none
   * @param membersSum CRC-32C of its file
   */
  private record Values(long term, String vote, long members, long membersSum) {

    String lines() {
      return "term " + term + "\nvote " + vote + "\nmembers " + members + " "
          + HexFormat.of().toHexDigits(membersSum, 8)
          + "\n";
    }
  }

  private final Path log;
  private final Path file;

  /** @param log Ratis' {@code current} directory; the copy is stored in its parent */
  public MetaFileCopy(Path log) {
    this.log = log;
    this.file = log.resolveSibling("noted");
  }

  /** Durably copies Ratis' current values, unless their term and vote cannot have come after the stored copy. */
  public synchronized void save() throws IOException {
    Optional<Values> now = current();
    Optional<Values> before = saved();
    if (now.isEmpty() || now.equals(before) || before.isPresent() && isOlder(now.get(), before.get())) {
      return;
    }
    byte[] lines = now.get().lines().getBytes(StandardCharsets.UTF_8);
    FileTrees.write(file, (now.get().lines() + "sum " + HexFormat.of().toHexDigits(sum(lines), 8) + "\n")
        .getBytes(StandardCharsets.UTF_8));
  }

  /**
   * One sentence that names the file, if Ratis' files contradict what this node saw in them earlier. They must be
   * readable.
   */
  synchronized Optional<String> contradiction() throws IOException {
    Optional<Values> before = saved();
    Optional<Values> now = current();
    if (now.isEmpty()) {
      return Optional.empty();
    }
    if (before.isPresent() && isOlder(now.get(), before.get())) {
      return Optional.of(log.resolve("raft-meta") + " has term " + now.get().term + " and a vote for '" + now.get().vote
          + "', but this node was previously in term " + before.get().term + " and had voted for '" + before.get().vote
          + "'");
    }
    return now.get().members >= 0 && membersDiffer(now.get(), before)
        ? Optional.of(log.resolve("raft-meta.conf") + " does not match the member list that this node last saw")
        : Optional.empty();
  }

  private static boolean isOlder(Values now, Values before) {
    return now.term < before.term || now.term == before.term && !before.vote.isEmpty() && !now.vote.equals(before.vote);
  }

  private boolean membersDiffer(Values now, Optional<Values> before) throws IOException {
    Optional<byte[]> entry = LogCheck.entry(log, now.members);
    Optional<byte[]> found = MetaFiles.read(log);
    if (entry.isPresent() && found.isPresent()) {
      return !MetaFiles.sameMembers(entry.get(), found.get());
    }
    if (before.isEmpty() || before.get().members < 0) {
      return false;
    }
    if (before.get().members == now.members) {
      return before.get().membersSum != now.membersSum;
    }
    // Replaying the log revisits older configurations, but only those that the log still holds.
    long first = LogCheck.firstIndex(log);
    return now.members < first && before.get().members < first;
  }

  private Optional<Values> current() throws IOException {
    Path meta = log.resolve("raft-meta");
    Optional<MetaFiles.Vote> vote = Files.exists(meta) ? MetaFiles.vote(meta) : Optional.empty();
    if (vote.isEmpty()) {
      return Optional.empty();
    }
    Optional<byte[]> members = MetaFiles.read(log);
    long index = members.map(bytes -> MetaFiles.configuration(bytes).orElse(-1)).orElse(-1L);
    return Optional
        .of(new Values(vote.get().term(), vote.get().votedFor(), index, members.map(MetaFileCopy::sum).orElse(0L)));
  }

  /** The stored copy; empty if there is none or it is corrupt, in which case there is nothing to compare with. */
  private Optional<Values> saved() throws IOException {
    if (!Files.exists(file)) {
      return Optional.empty();
    }
    List<String> lines = new String(Files.readAllBytes(file), StandardCharsets.ISO_8859_1).lines().toList();
    try {
      String[] members = lines.get(2).split(" ", -1);
      Values values = new Values(Long.parseLong(lines.getFirst().substring("term ".length())),
          lines.get(1).substring("vote ".length()), Long.parseLong(members[1]),
          HexFormat.fromHexDigitsToLong(members[2]));
      long sum = HexFormat.fromHexDigitsToLong(lines.getLast().substring("sum ".length()));
      return lines.size() == LINES && sum == sum(values.lines().getBytes(StandardCharsets.UTF_8))
          ? Optional.of(values)
          : Optional.empty();
    } catch (IllegalArgumentException | IndexOutOfBoundsException _) {
      return Optional.empty();
    }
  }

  private static long sum(byte[] bytes) {
    CRC32C sum = new CRC32C();
    sum.update(bytes);
    return sum.getValue();
  }
}
