package io.spike.store.log;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.UnsafeByteOperations;
import io.spike.store.proposal.Proposal;
import io.spike.store.rocks.Change;
import io.spike.store.rocks.Family;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * One chunk of a backup: rows of a log or, in the last chunk, the log state. Each chunk is a proposal that an empty log
 * accepts. Arrays are not copied.
 *
 * @param backupId the backup ID, 32 bytes, the same in all chunks
 * @param number position of the chunk in the backup, from 0
 * @param rows the rows to write; none in the last chunk
 * @param state the {@link Family#META} row in the last chunk; otherwise empty
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record LogChunk(byte[] backupId, long number, List<Change> rows, byte[] state) {

  /** Length of a backup ID in bytes. */
  public static final int ID_BYTES = 32;

  public boolean isLast() {
    return state.length > 0;
  }

  /** Encodes this chunk as a proposal. */
  public byte[] encode() {
    var chunk = io.spike.store.proto.LogPart.newBuilder().setBackup(UnsafeByteOperations.unsafeWrap(backupId))
        .setNumber(number).setState(UnsafeByteOperations.unsafeWrap(state));
    for (Change row : rows) {
      byte[] value = row.value();
      chunk.addRowsBuilder().setFamily(row.family().number()).setKey(UnsafeByteOperations.unsafeWrap(row.key()))
          .setValue(value == null ? ByteString.EMPTY : UnsafeByteOperations.unsafeWrap(value));
    }
    return io.spike.store.proto.Proposal.newBuilder().setFormat(Proposal.FORMAT).setLogPart(chunk).build()
        .toByteArray();
  }

  /** Reads what {@link #encode} wrote; empty for other proposals and for malformed bytes. Never throws. */
  public static Optional<LogChunk> decode(ByteString proposal) {
    try {
      var in = io.spike.store.proto.Proposal.parseFrom(proposal);
      var chunk = in.getLogPart();
      if (in.getFormat() != Proposal.FORMAT || !in.hasLogPart() || in.getCommandsCount() > 0
          || chunk.getBackup().size() != ID_BYTES || chunk.getNumber() < 0
          || chunk.getState().isEmpty() == (chunk.getRowsCount() == 0)) {
        return Optional.empty();
      }
      List<Change> rows = new ArrayList<>(chunk.getRowsCount());
      for (var row : chunk.getRowsList()) {
        rows.add(
            Change.put(Family.ofNumber(row.getFamily()), row.getKey().toByteArray(), row.getValue().toByteArray()));
      }
      return Optional.of(new LogChunk(chunk.getBackup().toByteArray(), chunk.getNumber(), List.copyOf(rows),
          chunk.getState().toByteArray()));
    } catch (InvalidProtocolBufferException | IllegalArgumentException _) {
      return Optional.empty();
    }
  }

  public static Optional<LogChunk> decode(byte[] proposal) {
    return decode(UnsafeByteOperations.unsafeWrap(proposal));
  }
}
