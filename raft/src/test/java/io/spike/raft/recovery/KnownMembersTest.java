package io.spike.raft.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.raft.marker.ReceivedFilesMarkerTest;
import io.spike.raft.model.Member;
import io.spike.raft.model.RaftSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KnownMembersTest {

  @Test
  void combinesSavedRaftMembersWithConfiguredOnes(@TempDir Path directory) throws IOException {
    RaftSettings settings = ReceivedFilesMarkerTest.settings(directory);
    Member self = settings.localMember();
    Member moved = new Member("a", "127.0.0.1:9");
    Member other = new Member("b", "127.0.0.1:2");
    KnownMembers known = new KnownMembers(settings);
    assertThat(known.all()).containsExactly(self);
    known.save(List.of(moved, other));
    assertThat(known.all()).as("settings take precedence").containsExactly(self, other);
    known.save(List.of(self));
    assertThat(new KnownMembers(settings).all()).as("a sole member still remembers former peers")
        .containsExactly(self, other);

    Files.writeString(directory.resolve("members"), "\nno address\nb 127.0.0.1:2\n");
    assertThat(known.all()).as("damaged lines").containsExactly(self, other);
  }
}
