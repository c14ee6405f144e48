package io.spike.store.checkpoint;

import static io.spike.store.proposal.ProtoFields.require;
import static io.spike.store.proposal.ProtoFields.wrap;

import io.spike.store.entry.BlindedName;
import io.spike.store.entry.EntryKind;
import io.spike.store.entry.ScrubRange;
import io.spike.store.proposal.Command;
import io.spike.store.proposal.Decision;
import io.spike.store.proposal.LogView;
import java.util.Optional;

/**
 * Commands that protect the log's integrity: recording a signed checkpoint, or the state root (a hash of the state) for
 * replicas to compare.
 */
public sealed interface LogCommand extends Command permits LogEvent.Checkpointed, LogCommand.RecordStateRoot {

  /**
   * Records the state root for all nodes to compare. If a range is given, they also compare those rows byte by byte.
   */
  record RecordStateRoot(Optional<ScrubRange> scrub) implements LogCommand {

    @Override
    public EntryKind kind() {
      return EntryKind.STATE_ROOT_RECORDED;
    }

    @Override
    public Optional<BlindedName> fixedStream() {
      return Optional.of(StateRootHead.STREAM);
    }

    @Override
    public Decision decide(LogView log) {
      return StateRootDecider.decide(this, log);
    }

    @Override
    public void writeTo(io.spike.store.proto.Command.Builder out) {
      var body = out.getRecordStateRootBuilder();
      scrub.ifPresent(
          range -> body.setFamily(range.family()).setFrom(wrap(range.from())).setLimit(range.limit()));
    }
  }

  /** The longest signed checkpoint, in characters. */
  int MAX_CHECKPOINT = 1000;

  static LogCommand read(io.spike.store.proto.Command in) {
    return switch (in.getBodyCase()) {
      case RECORD_CHECKPOINT -> {
        require(in.getRecordCheckpoint().getCheckpoint().length() <= MAX_CHECKPOINT);
        yield new LogEvent.Checkpointed(in.getRecordCheckpoint().getCheckpoint());
      }
      case RECORD_STATE_ROOT -> {
        var body = in.getRecordStateRoot();
        require(body.getFamily() != 0 || body.getFrom().isEmpty() && body.getLimit() == 0);
        yield new RecordStateRoot(body.getFamily() == 0
            ? Optional.empty()
            : Optional.of(new ScrubRange(body.getFamily(), body.getFrom().toByteArray(), body.getLimit())));
      }
      default -> throw new IllegalArgumentException("command " + in.getBodyCase() + " is not a log command");
    };
  }
}
