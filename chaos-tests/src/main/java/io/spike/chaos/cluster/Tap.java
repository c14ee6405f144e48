package io.spike.chaos.cluster;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;
import static java.lang.foreign.ValueLayout.JAVA_SHORT;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;

/** A Linux TAP device, which exists until it is closed. Not thread-safe. */
final class Tap implements AutoCloseable {

  private static final MethodHandle OPEN = function("open", JAVA_INT, ADDRESS, JAVA_INT);
  private static final MethodHandle IOCTL = function("ioctl", JAVA_INT, JAVA_INT, JAVA_LONG, ADDRESS);
  private static final MethodHandle POLL = function("poll", JAVA_INT, ADDRESS, JAVA_LONG, JAVA_INT);
  private static final MethodHandle READ = function("read", JAVA_LONG, JAVA_INT, ADDRESS, JAVA_LONG);
  private static final MethodHandle WRITE = function("write", JAVA_LONG, JAVA_INT, ADDRESS, JAVA_LONG);
  private static final MethodHandle CLOSE = function("close", JAVA_INT, JAVA_INT);
  private static final int O_RDWR = 2;
  private static final long TUNSETIFF = 0x400454ca;
  private static final short IFF_TAP_NO_PI = 0x1002;
  private static final short POLLIN = 1;
  private static final int IFNAMSIZ = 16;

  private final Arena memory = Arena.ofAuto();
  private final MemorySegment buffer = memory.allocate(65_536);
  private final MemorySegment pollfd = memory.allocate(8, 4);
  private final int descriptor;

  Tap(String name) throws IOException {
    descriptor = (int) call(OPEN, memory.allocateFrom("/dev/net/tun"), O_RDWR);
    MemorySegment ifreq = memory.allocate(40, 8);
    ifreq.setString(0, name);
    ifreq.set(JAVA_SHORT, IFNAMSIZ, IFF_TAP_NO_PI);
    if (descriptor < 0 || call(IOCTL, descriptor, TUNSETIFF, ifreq) < 0) {
      throw new IOException("cannot create the TAP device " + name + "; check that /dev/net/tun is accessible");
    }
    pollfd.set(JAVA_INT, 0, descriptor);
    pollfd.set(JAVA_SHORT, 4, POLLIN);
  }

  /** Returns the next Ethernet frame, or an empty array if none arrives in time. */
  byte[] read(int timeoutMillis) {
    long length = call(POLL, pollfd, 1L, timeoutMillis) > 0 ? call(READ, descriptor, buffer, buffer.byteSize()) : 0;
    return buffer.asSlice(0, Math.max(length, 0)).toArray(JAVA_BYTE);
  }

  /** Returns whether the kernel accepted the frame. */
  boolean write(byte[] frame) {
    buffer.copyFrom(MemorySegment.ofArray(frame));
    return call(WRITE, descriptor, buffer, (long) frame.length) == frame.length;
  }

  @Override
  public void close() {
    call(CLOSE, descriptor);
  }

  @SuppressWarnings("restricted")
  private static MethodHandle function(String name, MemoryLayout result, MemoryLayout... arguments) {
    Linker linker = Linker.nativeLinker();
    return linker.downcallHandle(linker.defaultLookup().findOrThrow(name), FunctionDescriptor.of(result, arguments));
  }

  private static long call(MethodHandle function, Object... arguments) {
    try {
      return ((Number) function.invokeWithArguments(arguments)).longValue();
    } catch (Throwable e) {
      throw new IllegalStateException(e);
    }
  }
}
