package io.spike.store.crypto;

import java.lang.foreign.MemorySegment;
import java.util.BitSet;

/** A few off-heap pages, divided into blocks that are allocated in contiguous runs. Guarded by {@link LockedMemory}. */
final class LockedRegion {

  /** A key of 32 bytes is one block. */
  static final int BLOCK_BYTES = 32;

  private final MemorySegment memory;
  private final int blocks;
  private final BitSet taken;
  private int free;

  LockedRegion(MemorySegment memory) {
    this.memory = memory;
    this.blocks = Math.toIntExact(memory.byteSize() / BLOCK_BYTES);
    this.taken = new BitSet(blocks);
    this.free = blocks;
  }

  /** Allocates {@code count} contiguous blocks and returns the first; -1 if there is no such run. */
  int allocate(int count) {
    if (count > free) {
      return -1;
    }
    int start = taken.nextClearBit(0);
    while (start + count <= blocks) {
      int next = taken.nextSetBit(start);
      if (next < 0 || next - start >= count) {
        taken.set(start, start + count);
        free -= count;
        return start;
      }
      start = taken.nextClearBit(next);
    }
    return -1;
  }

  void release(int start, int count) {
    taken.clear(start, start + count);
    free += count;
  }

  MemorySegment slice(int start, int bytes) {
    return memory.asSlice((long) start * BLOCK_BYTES, bytes);
  }

  MemorySegment memory() {
    return memory;
  }

  boolean isEmpty() {
    return free == blocks;
  }
}
