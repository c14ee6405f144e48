package io.spike.cli.process;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;

import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** Calls functions of the C library that return an int, and take ints and pointers. */
final class Libc {

  private static final Map<String, MethodHandle> FUNCTIONS = new ConcurrentHashMap<>();

  private Libc() {}

  static MemorySegment addressOf(String function) {
    return Linker.nativeLinker().defaultLookup().findOrThrow(function);
  }

  /** @param arguments each an {@link Integer} or a {@link MemorySegment} */
  static int call(String function, Object... arguments) {
    MethodHandle handle = FUNCTIONS.computeIfAbsent(function,
        _ -> Linker.nativeLinker().downcallHandle(addressOf(function), FunctionDescriptor.of(JAVA_INT, Stream
            .of(arguments).map(each -> each instanceof Integer ? JAVA_INT : ADDRESS).toArray(MemoryLayout[]::new))));
    try {
      return (int) handle.invokeWithArguments(arguments);
    } catch (Throwable e) {
      throw new IllegalStateException("cannot call the C library's " + function, e);
    }
  }
}
