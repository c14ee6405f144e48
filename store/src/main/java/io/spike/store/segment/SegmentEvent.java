package io.spike.store.segment;

import io.spike.store.entry.EntryKind;
import io.spike.store.entry.Event;
import io.spike.store.entry.Fields;
import io.spike.store.proposal.Command;
import java.nio.ByteBuffer;
import java.util.Optional;

/** The events of a compacted log. They form no streams, because most of them are removed. */
public sealed interface SegmentEvent extends Event permits AccessBatch, StorageConfigured, LogCompacted {

  @Override
  default long lastSequence(byte[] head) {
    return 0;
  }

  /** Empty for other kinds. */
  static Optional<Event> read(EntryKind kind, ByteBuffer in) {
    return switch (kind) {
      case ACCESS_BATCH -> Optional.of(new AccessBatch(Fields.readBytes(in, 32), Fields.readNodeName(in)));
      case STORAGE_CONFIGURED -> Optional.of(new StorageConfigured(in.getLong(), in.get() != 0));
      case LOG_COMPACTED -> Optional
          .of(new LogCompacted(CompactionStep.of(in.get()), in.getLong(), in.getLong(), Fields.readBytes(in, 32)));
      default -> Optional.empty();
    };
  }

  /** Empty for other commands. */
  static Optional<Command> readCommand(io.spike.store.proto.Command in) {
    return switch (in.getBodyCase()) {
      case RECORD_BATCH -> Optional.of(new RecordBatch(in.getRecordBatch()));
      case CONFIGURE_STORAGE -> Optional
          .of(new StorageConfigured(in.getConfigureStorage().getSizeLimit(), in.getConfigureStorage().getArchives()));
      case COMPACT_LOG -> Optional.of(new CompactCommand(in.getCompactLog()));
      default -> Optional.empty();
    };
  }

  /** The newest entry whose predecessor's content this event erased; 0 for none. */
  static long replacedRecordsErasedUpTo(Event event) {
    return event instanceof LogCompacted compacted && compacted.step() == CompactionStep.ERASE_REPLACED
        ? compacted.last()
        : 0;
  }

  /** Whether packing moves this event's entry out of the log. */
  static boolean isPackable(Event event) {
    // An erasure changes the cluster's head, so a replay needs it.
    return isPackable(event.kind())
        && !(event instanceof LogCompacted compacted && compacted.step().erasesFromFiles());
  }

  /** Whether packing moves any entries of this kind out of the log. */
  static boolean isPackable(EntryKind kind) {
    return switch (kind) {
      case ACCESS_DENIED, ACCESS_DENIED_BY_NODE, ACCESS_RECORDED, ACCESS_BATCH, CHECKPOINTED, STATE_ROOT_RECORDED,
          LOG_COMPACTED ->
        true;
      default -> false;
    };
  }
}
