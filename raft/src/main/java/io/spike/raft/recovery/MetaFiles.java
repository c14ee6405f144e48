package io.spike.raft.recovery;

import io.spike.raft.model.Member;
import io.spike.raft.peer.PeerName;
import io.spike.store.files.FileTrees;
import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Properties;
import java.util.Set;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerProto;
import org.apache.ratis.thirdparty.com.google.protobuf.InvalidProtocolBufferException;

/** Reads and updates Ratis' metadata files: term and vote, and the last committed configuration. Stateless. */
public final class MetaFiles {

  private MetaFiles() {}

  /** A node's term, and the node that it voted for in that term (empty for none). */
  public record Vote(long term, String votedFor) {}

  /** Reads a {@code raft-meta} file; empty if it holds no valid term and vote. */
  public static Optional<Vote> readVote(Path file) throws IOException {
    Properties found = new Properties();
    try {
      found.load(new StringReader(new String(Files.readAllBytes(file), StandardCharsets.UTF_8)));
      String votedFor = found.getProperty("votedFor");
      long term = Long.parseLong(found.getProperty("term", "none"));
      return votedFor != null && term >= 0 ? Optional.of(new Vote(term, votedFor)) : Optional.empty();
    } catch (IllegalArgumentException _) {
      return Optional.empty();
    }
  }

  /** The Raft index of the configuration that the bytes of a {@code raft-meta.conf} file hold; empty for other bytes. */
  public static OptionalLong configurationIndex(byte[] bytes) {
    try {
      LogEntryProto entry = LogEntryProto.parseFrom(bytes);
      return entry.hasConfigurationEntry() && entry.getConfigurationEntry().getPeersCount() > 0
          ? OptionalLong.of(entry.getIndex())
          : OptionalLong.empty();
    } catch (InvalidProtocolBufferException _) {
      return OptionalLong.empty();
    }
  }

  /**
   * Whether two configurations, from {@code raft-meta.conf} or a log entry, have the same index and members. One that
   * came with a leader's snapshot is encoded differently.
   */
  public static boolean haveSameMembers(byte[] one, byte[] other) {
    Optional<Members> members = Members.of(one);
    return members.isPresent() && members.equals(Members.of(other));
  }

  private record Members(long index, Set<RaftPeerProto> peers, Set<RaftPeerProto> oldPeers,
      Set<RaftPeerProto> listeners, Set<RaftPeerProto> oldListeners) {

    static Optional<Members> of(byte[] bytes) {
      try {
        LogEntryProto entry = LogEntryProto.parseFrom(bytes);
        RaftConfigurationProto members = entry.getConfigurationEntry();
        return entry.hasConfigurationEntry()
            ? Optional.of(new Members(entry.getIndex(), Set.copyOf(members.getPeersList()),
                Set.copyOf(members.getOldPeersList()), Set.copyOf(members.getListenersList()),
                Set.copyOf(members.getOldListenersList())))
            : Optional.empty();
      } catch (InvalidProtocolBufferException _) {
        return Optional.empty();
      }
    }
  }

  /** The voters in the bytes of a {@code raft-meta.conf} file; empty for invalid bytes. */
  public static List<Member> parseMembers(byte[] bytes) {
    try {
      return LogEntryProto.parseFrom(bytes).getConfigurationEntry().getPeersList().stream()
          .map(peer -> new Member(PeerName.parse(peer.getId().toStringUtf8()).name(), peer.getAddress())).toList();
    } catch (InvalidProtocolBufferException | IllegalArgumentException _) {
      return List.of();
    }
  }

  /** The last committed configuration, as stored in {@code raft-meta.conf}; empty before the first. */
  public static Optional<byte[]> readConfiguration(Path logDirectory) throws IOException {
    Path file = logDirectory.resolve("raft-meta.conf");
    return Files.exists(file) ? Optional.of(Files.readAllBytes(file)) : Optional.empty();
  }

  /** Adopts a peer's configuration if it is newer than the local one. */
  static void adoptIfNewer(Path logDirectory, byte[] peerConfiguration) throws IOException {
    Optional<byte[]> own = readConfiguration(logDirectory);
    long index = own.map(bytes -> configurationIndex(bytes).orElse(-1)).orElse(-1L);
    if (configurationIndex(peerConfiguration).orElse(-1) <= index) {
      return;
    }
    FileTrees.write(logDirectory.resolve("raft-meta.conf"), peerConfiguration);
  }
}
