package io.spike.raft.recovery;

import io.spike.raft.model.Member;
import io.spike.raft.model.RaftSettings;
import io.spike.store.files.FileTrees;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The peers that a node can contact while it is not a member: those in its settings, plus the members as of when it
 * last was one. Thread-safe.
 *
 * <p>The file {@code members} in the node's Raft directory has one line per member, with its name and last address. It
 * outlives the Raft files, which a replaced node discards.
 */
public final class KnownMembers {

  private final RaftSettings settings;
  private final Path file;
  /** The file's content, as far as this process knows; guarded by this. */
  private String savedContent = "";

  /** Reads nothing yet. */
  public KnownMembers(RaftSettings settings) {
    this.settings = settings;
    this.file = settings.directory().resolve("members");
  }

  /** All known members including this node, configured ones first. If addresses differ, the settings win. */
  public List<Member> all() throws IOException {
    Map<String, Member> known = new LinkedHashMap<>();
    settings.members().forEach(member -> known.put(member.id(), member));
    if (Files.exists(file)) {
      for (String line : new String(Files.readAllBytes(file), StandardCharsets.ISO_8859_1).lines().toList()) {
        int space = line.indexOf(' ');
        try {
          Member member = new Member(line.substring(0, Math.max(0, space)), line.substring(space + 1));
          known.putIfAbsent(member.id(), member);
        } catch (IllegalArgumentException _) {
          // A corrupt line only means one peer fewer to contact.
        }
      }
    }
    Path log = settings.directory().resolve(settings.groupId().toString()).resolve("current");
    MetaFiles.readConfiguration(log).map(MetaFiles::parseMembers).orElse(List.of())
        .forEach(member -> known.putIfAbsent(member.id(), member));
    return new ArrayList<>(known.values());
  }

  /** Durably replaces the stored members; does nothing if this node is the only one. */
  public synchronized void save(Collection<Member> members) throws IOException {
    String lines = members.stream().map(member -> member.id() + " " + member.raftAddress() + "\n")
        .collect(Collectors.joining());
    if (lines.equals(savedContent) || members.stream().allMatch(member -> member.id().equals(settings.self()))) {
      return;
    }
    FileTrees.write(file, lines.getBytes(StandardCharsets.UTF_8));
    savedContent = lines;
  }
}
