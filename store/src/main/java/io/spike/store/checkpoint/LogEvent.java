package io.spike.store.checkpoint;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.spike.store.entry.BlindedName;
import io.spike.store.entry.EntryKind;
import io.spike.store.entry.Event;
import io.spike.store.entry.Fields;
import io.spike.store.entry.Header;
import io.spike.store.entry.MutableState;
import io.spike.store.entry.ScrubRange;
import io.spike.store.proposal.Decision;
import io.spike.store.proposal.LogView;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;

/**
 * Events that protect the log's integrity: a signed checkpoint, or a state root (a hash of the state) for replicas to
 * compare.
 */
public sealed interface LogEvent extends Event {

  /**
   * A signed Merkle tree head (C2SP tlog-checkpoint) that covers at most the entries before this one. Also its own
   * command.
   */
  record Checkpointed(String checkpoint) implements LogEvent, LogCommand {

    @Override
    public EntryKind kind() {
      return EntryKind.CHECKPOINTED;
    }

    @Override
    public Optional<BlindedName> fixedStream() {
      return Optional.of(BlindedName.NONE);
    }

    @Override
    public Decision decide(LogView log) {
      return CheckpointDecider.decide(this, log);
    }

    @Override
    public byte[] encodeData() {
      byte[] text = checkpoint.getBytes(UTF_8);
      return ByteBuffer.allocate(4 + text.length).putInt(text.length).put(text).array();
    }

    @Override
    public void writeTo(io.spike.store.proto.Command.Builder out) {
      out.getRecordCheckpointBuilder().setCheckpoint(checkpoint);
    }

    @Override
    public long lastSequence(byte[] head) {
      return CheckpointState.decode(head).lastSequence();
    }
  }

  /**
   * The state root before this entry. Apply computes it, so a proposer cannot forge it.
   *
   * @param sequence sequence of the previous entry
   * @param root R(sequence), 32 bytes, not copied
   * @param scrub rows that all nodes also compare byte by byte, as of the end of the Raft entry that contains this one
   */
  record StateRootRecorded(long sequence, byte[] root, Optional<ScrubRange> scrub) implements LogEvent {

    @Override
    public EntryKind kind() {
      return EntryKind.STATE_ROOT_RECORDED;
    }

    @Override
    public byte[] encodeData() {
      byte[] range = ScrubRangeCodec.encode(scrub);
      return ByteBuffer.allocate(8 + 32 + range.length).putLong(sequence).put(root).put(range).array();
    }

    @Override
    public long lastSequence(byte[] head) {
      return StateRootHead.decode(head).lastSequence();
    }
  }

  /** The state root before this event's entry, if the event has it. */
  default Optional<byte[]> recordedStateRoot() {
    return this instanceof StateRootRecorded recorded ? Optional.of(recorded.root()) : Optional.empty();
  }

  @Override
  default void evolve(Header header, MutableState state) {
    byte[] head = state.head();
    switch (this) {
      case Checkpointed e -> {
        CheckpointState old = head == null ? CheckpointState.EMPTY : CheckpointState.decode(head);
        state.putHead(old.evolve(header, e).encode());
      }
      case StateRootRecorded e -> {
        // Apply takes the root from this same state, so a mismatch can only show up in a replay of the event log.
        if (e.sequence() != state.sequence() || !Arrays.equals(e.root(), state.stateRoot())) {
          throw new IllegalStateException("entry " + header.sequence() + " records a state root for sequence "
              + e.sequence() + " that does not match the preceding entries");
        }
        StateRootHead old = head == null ? StateRootHead.EMPTY : StateRootHead.decode(head);
        state.putHead(old.evolve(header, e).encode());
      }
    }
  }

  static LogEvent read(EntryKind kind, ByteBuffer in) {
    return switch (kind) {
      case CHECKPOINTED -> new Checkpointed(Fields.readText(in));
      case STATE_ROOT_RECORDED ->
        new StateRootRecorded(in.getLong(), Fields.readBytes(in, 32), ScrubRangeCodec.decode(in));
      default -> throw new IllegalArgumentException("kind " + kind + " is not a log event");
    };
  }
}
