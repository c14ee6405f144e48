package io.spike.store.checkpoint;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.store.cluster.Cluster;
import io.spike.store.cluster.FeatureLevel;
import io.spike.store.metadata.MetadataEvent;
import io.spike.store.proposal.Command;
import io.spike.store.proposal.Decision;
import io.spike.store.proposal.Refusal;
import io.spike.store.testing.InMemoryLogView;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** When a checkpoint or state root is due. SignedLogCheckpointTest covers signatures. */
class CheckpointDeciderTest {

  private final InMemoryLogView log = new InMemoryLogView();

  @BeforeEach
  void givenOneEntryAfterCheckpoint() {
    log.append(2, new MetadataEvent.MetadataWritten());
    log.head = new CheckpointState(1, 1, log.time, "").encode();
  }

  @Test
  void checkpointIsDueAfterInterval() {
    log.time += CheckpointDecider.MIN_INTERVAL_NANOS - 1;
    assertThat(isDue(2)).isFalse();
    log.time++;
    assertThat(isDue(2)).isTrue();
  }

  @Test
  void compactedLogAcceptsLargerCheckpointAtOnce() {
    log.enableCompaction();
    log.setFeatureLevel(FeatureLevel.DEFERRED_CHECKPOINTS - 1);
    assertThat(isDue(2)).isFalse();
    log.setFeatureLevel(FeatureLevel.DEFERRED_CHECKPOINTS);
    assertThat(isDue(2)).isTrue();
    assertThat(isDue(1)).isFalse();
  }

  @Test
  void stateRootIsDueAfterIntervalAndNewEntry() {
    Command command = new LogCommand.RecordStateRoot(Optional.empty());
    log.head = new StateRootHead(2, log.time, 0, Optional.empty()).encode();
    log.time += StateRootDecider.MIN_INTERVAL_NANOS;
    log.append(1, unsignedCheckpoint(2));
    log.assertRefuses(command, new Refusal.StateRootNotDue());
    log.append(1, new MetadataEvent.MetadataWritten());
    log.assertAccepts(command);
    log.time--;
    log.assertRefuses(command, new Refusal.StateRootNotDue());
  }

  /** Only a checkpoint that is due has its signature checked. */
  private boolean isDue(long size) {
    return unsignedCheckpoint(size).decide(log).equals(Decision.refuse(new Refusal.CheckpointWrong()));
  }

  private LogEvent.Checkpointed unsignedCheckpoint(long size) {
    Checkpoint checkpoint = new Checkpoint(Checkpoint.origin(Cluster.of(log)), size, new byte[32]);
    return new LogEvent.Checkpointed(new SignedCheckpoint(checkpoint, new byte[4], new byte[64]).note());
  }
}
