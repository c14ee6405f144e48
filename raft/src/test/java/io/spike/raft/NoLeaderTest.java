package io.spike.raft;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.spike.raft.history.History;
import io.spike.raft.history.HistoryFile;
import io.spike.raft.history.LocalHistory;
import io.spike.raft.marker.ReceivedFilesMarkerTest;
import io.spike.raft.model.Member;
import io.spike.raft.peer.PeerName;
import io.spike.raft.ratis.ReplicaStateMachine;
import io.spike.raft.snapshot.SnapshotDirectory;
import io.spike.store.log.Replica.RaftPosition;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.proto.RaftProtos.RoleInfoProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftGroupMemberId;
import org.apache.ratis.protocol.RaftPeerId;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

class NoLeaderTest {

  private static final RaftPeerId OTHER = RaftPeerId.valueOf("b");

  /** Ignores all events. */
  private static final class NoOpEvents implements ReplicaStateMachine.Events {
    @Override
    public void onApplied() {}

    @Override
    public boolean isLeader() {
      return false;
    }

    @Override
    public void onLeadershipLost() {}

    @Override
    public void onLeaderKnown(PeerName leader) {}

    @Override
    public CompletableFuture<RaftPosition> fetchSnapshot(long index) {
      return new CompletableFuture<>();
    }

    @Override
    public void onMembersChanged(Collection<Member> now) {}

    @Override
    public void onSnapshotInstallEnded() {}

    @Override
    public void onShutdown(boolean wholeServer) {}
  }

  @Test
  void missingLeaderIsLoggedOncePerOutage(@TempDir Path directory) throws IOException {
    Logger logger = (Logger) LoggerFactory.getLogger(ReplicaStateMachine.class);
    ListAppender<ILoggingEvent> log = new ListAppender<>();
    log.start();
    logger.addAppender(log);
    try {
      ReplicaStateMachine machine = new ReplicaStateMachine(new FileReplica(directory.resolve("live")),
          new LocalHistory("node-1", new HistoryFile(directory), new HistoryFile.Content(History.empty(), false)),
          new SnapshotDirectory(directory.resolve("sm"), directory.resolve("tmp")),
          ReceivedFilesMarkerTest.settings(directory.resolve("raft")), new NoOpEvents());
      for (int attempt = 0; attempt < 100; attempt++) {
        machine.notifyExtendedNoLeader(RoleInfoProto.getDefaultInstance());
      }
      assertThat(warnings(log)).hasSize(1).first().asString().startsWith("no leader for an extended period");

      machine.notifyLeaderChanged(RaftGroupMemberId.valueOf(OTHER, RaftGroupId.randomId()), OTHER);
      machine.notifyExtendedNoLeader(RoleInfoProto.getDefaultInstance());
      assertThat(warnings(log)).as("after a second outage").hasSize(2);
      machine.close();
    } finally {
      logger.detachAppender(log);
    }
  }

  private static List<String> warnings(ListAppender<ILoggingEvent> log) {
    return log.list.stream().filter(event -> event.getLevel().toString().equals("WARN"))
        .map(ILoggingEvent::getFormattedMessage).toList();
  }
}
