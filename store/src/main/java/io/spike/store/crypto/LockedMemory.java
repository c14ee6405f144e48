package io.spike.store.crypto;

import io.spike.api.platform.Platform;
import java.lang.foreign.MemorySegment;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToIntFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Allocates locked memory for many small secrets. Thousands of 32-byte keys share a few pages, since {@code
 * RLIMIT_MEMLOCK} is often 64 KiB to 8 MiB. Regions are added on demand up to a limit and never freed; a secret larger
 * than a region gets its own pages, which are unmapped on release. Thread-safe.
 */
final class LockedMemory {

  static final int REGION_BYTES = 16 * 1024;
  static final long MAX_BYTES = 64L * 1024 * 1024;

  private static final Logger LOG = LoggerFactory.getLogger(LockedMemory.class);
  private static final int PAGE_BYTES = 4096;

  private final LockPolicy policy;
  private final ToIntFunction<MemorySegment> locker;
  private final List<LockedRegion> regions = new ArrayList<>();
  private long mappedBytes;
  private boolean allLocked = true;
  private boolean adviceWarned;

  /** @param locker locks pages and returns 0 or an errno */
  LockedMemory(LockPolicy policy, ToIntFunction<MemorySegment> locker) {
    this.policy = policy;
    this.locker = locker;
  }

  /** A zeroed slice for {@code bytes} bytes; throws {@link IllegalStateException} when the policy or bound forbids. */
  synchronized Lease allocate(int bytes) {
    int blocks = Math.max(1, Math.ceilDiv(bytes, LockedRegion.BLOCK_BYTES));
    if (blocks * (long) LockedRegion.BLOCK_BYTES <= REGION_BYTES) {
      for (var region : regions.reversed()) {
        int start = region.allocate(blocks);
        if (start >= 0) {
          return new Lease(region, start, blocks, bytes);
        }
      }
    }
    var region = grow(Math.max(REGION_BYTES, Math.ceilDiv((long) bytes, PAGE_BYTES) * PAGE_BYTES));
    return new Lease(region, region.allocate(blocks), blocks, bytes);
  }

  /** Zeroes the slice and makes its blocks free; call once per lease. */
  synchronized void release(Lease lease) {
    lease.slice().fill((byte) 0);
    lease.region.release(lease.start, lease.blocks);
    if (lease.region.isEmpty() && lease.region.memory().byteSize() > REGION_BYTES) {
      regions.remove(lease.region);
      mappedBytes -= lease.region.memory().byteSize();
      NativeMemory.unmap(lease.region.memory());
    }
  }

  /** Whether all pages so far could be locked; tries with a first region when there is none yet. */
  synchronized boolean isLocked() {
    if (regions.isEmpty() && allLocked) {
      try {
        grow(REGION_BYTES);
      } catch (IllegalStateException refused) {
        LOG.debug("{}", refused.getMessage());
        return false;
      }
    }
    return allLocked;
  }

  synchronized long mappedBytes() {
    return mappedBytes;
  }

  private LockedRegion grow(long bytes) {
    if (mappedBytes + bytes > MAX_BYTES) {
      throw new IllegalStateException("keys in memory exceed the limit of " + MAX_BYTES + " bytes");
    }
    var memory = NativeMemory.map(bytes);
    int errno = locker.applyAsInt(memory);
    if (errno != 0) {
      refuseOrWarn(memory, errno);
    }
    if (Platform.CURRENT.isLinux()) {
      advise(memory, NativeMemory.MADV_DONTDUMP);
      advise(memory, NativeMemory.MADV_WIPEONFORK);
    }
    var region = new LockedRegion(memory);
    regions.add(region);
    mappedBytes += bytes;
    return region;
  }

  private void refuseOrWarn(MemorySegment memory, int errno) {
    String what = "cannot lock memory for keys (mlock of " + memory.byteSize() + " bytes, errno " + errno
        + "); raise RLIMIT_MEMLOCK (ulimit -l)";
    if (policy == LockPolicy.REFUSE) {
      NativeMemory.unmap(memory);
      throw new IllegalStateException(what + ", or allow unlocked memory with " + LockPolicy.ALLOW_VARIABLE + "=true");
    }
    if (allLocked) {
      LOG.warn("{}; continuing, but keys may be written to swap", what);
    }
    allLocked = false;
  }

  private void advise(MemorySegment memory, int advice) {
    int errno = NativeMemory.advise(memory, advice);
    if (errno != 0 && !adviceWarned) {
      adviceWarned = true;
      LOG.warn("cannot exclude key memory from core dumps and child processes (madvise {}, errno {})", advice, errno);
    }
  }

  /** A run of blocks that belongs to one secret. */
  static final class Lease {
    private final LockedRegion region;
    private final int start;
    private final int blocks;
    private final MemorySegment slice;

    private Lease(LockedRegion region, int start, int blocks, int bytes) {
      this.region = region;
      this.start = start;
      this.blocks = blocks;
      this.slice = region.slice(start, bytes);
    }

    MemorySegment slice() {
      return slice;
    }
  }
}
