package io.spike.raft.peer;

import io.spike.raft.history.History;
import io.spike.raft.model.Member;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The message in which nodes exchange the IDs of their Raft logs ({@link PeerRpc.Kind#HISTORY}), to detect separately
 * founded clusters. Wire format: UTF-8 lines with the name, the history, {@code leader} or {@code other}, and then each
 * member's name and address.
 *
 * @param isLeader whether the node is the leader of its group
 * @param members its group's members, so that a node without data knows whom to ask
 */
public record HistoryReport(String node, History history, boolean isLeader, List<Member> members) {

  private static final String LEADER = "leader";

  public HistoryReport {
    members = List.copyOf(members);
  }

  public byte[] encode() {
    return (node + "\n" + history.encode() + "\n" + (isLeader ? LEADER : "other") + "\n"
        + members.stream().map(member -> member.id() + " " + member.raftAddress() + "\n").collect(Collectors.joining()))
        .getBytes(StandardCharsets.UTF_8);
  }

  /** Reads what {@link #encode} wrote; throws {@link IllegalArgumentException} for anything else. */
  public static HistoryReport decode(byte[] content) {
    List<String> lines = new String(content, StandardCharsets.UTF_8).lines().toList();
    if (lines.size() < 3) {
      throw new IllegalArgumentException("truncated history report: " + content.length + " bytes");
    }
    return new HistoryReport(lines.get(0), History.decode(lines.get(1)), lines.get(2).equals(LEADER),
        lines.stream().skip(3).map(line -> line.split(" ", 2))
            .map(member -> new Member(member[0], member[member.length - 1])).toList());
  }
}
