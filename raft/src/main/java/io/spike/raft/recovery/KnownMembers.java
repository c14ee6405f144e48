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
 * Whom a node can ask that is not in its group, or not yet again: those of its settings, and those that were in the group when it was
 * last part of it, which its settings need not name. Thread-safe.
 *
 * <p>File {@code members} in the node's Raft directory has a line for each, its name and where it was. It outlives the Raft files,
 * which a node that is replaced gives up.
 */
public final class KnownMembers {

  private final RaftSettings settings;
  private final Path file;
  /** What is in the file, as far as this process knows; guarded by this. */
  private String noted = "";

  /** Reads nothing yet. */
  public KnownMembers(RaftSettings settings) {
    this.settings = settings;
    this.file = settings.directory().resolve("members");
  }

  /** All of them, this node included, those of the settings first; where two sources differ on an address, the settings count. */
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
          // A damaged line is one less to ask.
        }
      }
    }
    Path log = settings.directory().resolve(settings.groupId().toString()).resolve("current");
    MetaFiles.read(log).map(MetaFiles::members).orElse(List.of())
        .forEach(member -> known.putIfAbsent(member.id(), member));
    return new ArrayList<>(known.values());
  }

  /** Remembers them durably in the place of those before; does nothing where there is nobody but this node to remember. */
  public synchronized void note(Collection<Member> members) throws IOException {
    String lines = members.stream().map(member -> member.id() + " " + member.raftAddress() + "\n")
        .collect(Collectors.joining());
    if (lines.equals(noted) || members.stream().allMatch(member -> member.id().equals(settings.self()))) {
      return;
    }
    FileTrees.write(file, lines.getBytes(StandardCharsets.UTF_8));
    noted = lines;
  }
}
