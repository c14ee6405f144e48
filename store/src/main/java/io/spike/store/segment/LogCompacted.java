package io.spike.store.segment;

import io.spike.store.entry.EntryKind;
import io.spike.store.entry.Header;
import io.spike.store.entry.MutableState;
import java.nio.ByteBuffer;

/**
 * A step of compaction was applied to a range of entries; both ends are 0 if it concerns no single range.
 *
 * @param hash the SHA-256 of the command, not copied
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record LogCompacted(CompactionStep step, long first, long last, byte[] hash) implements SegmentEvent {

  @Override
  public EntryKind kind() {
    return EntryKind.LOG_COMPACTED;
  }

  @Override
  public byte[] encodeData() {
    return ByteBuffer.allocate(1 + 8 + 8 + 32).put((byte) step.code()).putLong(first).putLong(last).put(hash).array();
  }

  @Override
  public void evolve(Header header, MutableState state) {
    if (step.erasesFromFiles()) {
      state.recordRemoval();
    }
  }
}
