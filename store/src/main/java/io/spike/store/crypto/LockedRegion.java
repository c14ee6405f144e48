package io.spike.store.crypto;

import java.lang.foreign.MemorySegment;
import java.util.BitSet;

/** A few off-heap pages, divided into blocks that are allocated in contiguous runs. Guarded by {@link LockedMemory}. */
final class LockedRegion {

  /** A key of 32 bytes is one block. */
  static final int BLOCK_BYTES = 32;

  private final MemorySegment memory;
  private final int blocks;
  private final BitSet usedBlocks;
  private int freeBlocks;

  LockedRegion(MemorySegment memory) {
    this.memory = memory;
    this.blocks = Math.toIntExact(memory.byteSize() / BLOCK_BYTES);
    this.usedBlocks = new BitSet(blocks);
    this.freeBlocks = blocks;
  }

  /** Allocates {@code count} contiguous blocks and returns the first; -1 if there is no such run. */
  int allocate(int count) {
    if (count > freeBlocks) {
      return -1;
    }
    int start = usedBlocks.nextClearBit(0);
    while (start + count <= blocks) {
      int next = usedBlocks.nextSetBit(start);
      if (next < 0 || next - start >= count) {
        usedBlocks.set(start, start + count);
        freeBlocks -= count;
        return start;
      }
      start = usedBlocks.nextClearBit(next);
    }
    return -1;
  }

  void release(int start, int count) {
    usedBlocks.clear(start, start + count);
    freeBlocks += count;
  }

  MemorySegment slice(int start, int bytes) {
    return memory.asSlice((long) start * BLOCK_BYTES, bytes);
  }

  MemorySegment memory() {
    return memory;
  }

  boolean isEmpty() {
    return freeBlocks == blocks;
  }
}
