package io.spike.cli.io;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;
import static java.lang.foreign.ValueLayout.JAVA_SHORT;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.nio.file.Path;

/** Copies the access control list of a file on Linux, for which the JDK has no API. */
final class PosixAcl {

  private static final String ATTRIBUTE = "system.posix_acl_access";
  private static final int MAX_BYTES = 65536;
  /** The last entry is for everyone else: a tag of two bytes, permissions of two, and an ID of four. */
  private static final int OTHERS_PERMISSIONS_FROM_END = 6;
  private static final int ENODATA = 61;
  private static final int ENOTSUP = 95;

  private static final MethodHandle GET = function("lgetxattr",
      FunctionDescriptor.of(JAVA_LONG, ADDRESS, ADDRESS, ADDRESS, JAVA_LONG));
  private static final MethodHandle SET = function("setxattr",
      FunctionDescriptor.of(JAVA_INT, ADDRESS, ADDRESS, ADDRESS, JAVA_LONG, JAVA_INT));
  private static final MethodHandle REMOVE = function("removexattr", FunctionDescriptor.of(JAVA_INT, ADDRESS, ADDRESS));

  private PosixAcl() {}

  /** Leaves out the permissions of everyone else. If the source has no list, removes the one that the target inherited. */
  static void copy(Path source, Path target) throws IOException {
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment errno = arena.allocate(Linker.Option.captureStateLayout());
      MemorySegment attribute = arena.allocateFrom(ATTRIBUTE);
      MemorySegment targetName = arena.allocateFrom(target.toString());
      MemorySegment list = arena.allocate(MAX_BYTES, JAVA_INT.byteAlignment());
      long length = (long) GET.invokeExact(errno, arena.allocateFrom(source.toString()), attribute, list,
          list.byteSize());
      if (length < 0) {
        requireAbsent(errno);
        if ((int) REMOVE.invokeExact(errno, targetName, attribute) < 0)
          requireAbsent(errno);
        return;
      }
      list.set(JAVA_SHORT, length - OTHERS_PERMISSIONS_FROM_END, (short) 0);
      if ((int) SET.invokeExact(errno, targetName, attribute, list, length, 0) < 0)
        throw failure(errno);
    } catch (IOException e) {
      throw e;
    } catch (Throwable e) {
      throw new IllegalStateException("the C library cannot be called", e);
    }
  }

  private static void requireAbsent(MemorySegment errno) throws IOException {
    int code = errno.get(JAVA_INT, 0);
    if (code != ENODATA && code != ENOTSUP)
      throw failure(errno);
  }

  private static IOException failure(MemorySegment errno) {
    return new IOException("its access control list cannot be kept (error " + errno.get(JAVA_INT, 0)
        + "); remove the list with 'setfacl -b', or name another file");
  }

  private static MethodHandle function(String name, FunctionDescriptor signature) {
    Linker linker = Linker.nativeLinker();
    return linker.downcallHandle(linker.defaultLookup().findOrThrow(name), signature,
        Linker.Option.captureCallState("errno"));
  }
}
