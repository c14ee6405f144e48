package io.spike.store.crypto;

import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Key bytes in off-heap memory that is locked (never swapped), excluded from core dumps and forked children, and zeroed
 * on {@link #close()}. They are on the Java heap only during {@link #use} or until the caller of {@link #copy()} wipes
 * its array. A moving collector may leave copies, so this reduces exposure but does not eliminate it.
 *
 * <p>If the kernel refuses to lock memory, creating an instance throws {@link IllegalStateException}, unless {@code
 * SPIKE_ALLOW_UNLOCKED_MEMORY=true} or {@code SPIKE_DEVELOPMENT=true}, which log one warning instead.
 *
 * <p>Thread-safe. After {@code close()}, everything except {@link #length()} and {@link #toString()} throws {@link
 * SecretWipedException}. Equality is identity; use {@link #matches} to compare bytes. The bytes are never printed.
 */
public final class SecretBytes implements AutoCloseable {

  private final LockedMemory memory;
  private final int length;
  private LockedMemory.@Nullable Lease lease;

  SecretBytes(LockedMemory memory, byte[] source) {
    this.memory = memory;
    this.length = source.length;
    var fresh = memory.allocate(source.length);
    MemorySegment.copy(source, 0, fresh.slice(), ValueLayout.JAVA_BYTE, 0, source.length);
    this.lease = fresh;
  }

  /** Copies {@code source}; the caller wipes it. */
  public static SecretBytes copyOf(byte[] source) {
    return new SecretBytes(Shared.MEMORY, source);
  }

  /** Copies {@code source} and zeroes it, even on failure. */
  public static SecretBytes copyAndWipe(byte[] source) {
    try {
      return copyOf(source);
    } finally {
      Arrays.fill(source, (byte) 0);
    }
  }

  public static SecretBytes random(int length, SecureRandom random) {
    byte[] bytes = new byte[length];
    random.nextBytes(bytes);
    return copyAndWipe(bytes);
  }

  /** Whether memory for secrets can be locked on this machine, and always has been so far. */
  public static boolean isMemoryLocked() {
    return Shared.MEMORY.isLocked();
  }

  /** How many bytes; also after {@link #close()}. */
  public int length() {
    return length;
  }

  /** A copy on the heap, which the caller must wipe. */
  public synchronized byte[] copy() {
    return requireSegment().toArray(ValueLayout.JAVA_BYTE);
  }

  /** An independent copy with its own lifetime. */
  public SecretBytes duplicate() {
    return copyAndWipe(copy());
  }

  /** Runs {@code action} on a heap copy that is wiped afterwards; {@code action} must not keep the array. */
  public <T extends @Nullable Object> T use(Function<byte[], T> action) {
    byte[] copy = copy();
    try {
      return action.apply(copy);
    } finally {
      Arrays.fill(copy, (byte) 0);
    }
  }

  /** Whether {@code candidate} has the same bytes; timing depends only on the lengths. */
  public synchronized boolean matches(byte[] candidate) {
    var slice = requireSegment();
    if (candidate.length != length) {
      return false;
    }
    int difference = 0;
    for (int i = 0; i < length; i++) {
      difference |= slice.get(ValueLayout.JAVA_BYTE, i) ^ candidate[i];
    }
    return difference == 0;
  }

  /** Zeroes the bytes and gives the memory back; a second call does nothing. */
  @Override
  public synchronized void close() {
    var last = lease;
    if (last != null) {
      lease = null;
      memory.release(last);
    }
  }

  /** Shows only the length. */
  @Override
  public String toString() {
    return "SecretBytes[" + length + "]";
  }

  /** The bytes themselves; the caller must hold this object's monitor, or be a test. */
  MemorySegment requireSegment() {
    var current = lease;
    if (current == null) {
      throw new SecretWipedException("this secret of " + length + " bytes was closed");
    }
    return current.slice();
  }

  /** Initialized on first use, so that loading the class makes no system calls. */
  private static final class Shared {
    static final LockedMemory MEMORY = new LockedMemory(LockPolicy.from(System.getenv()), NativeMemory::lock);
  }
}
