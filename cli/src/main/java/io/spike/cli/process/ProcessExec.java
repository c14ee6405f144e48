package io.spike.cli.process;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import io.spike.cli.line.CommandException;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Replaces this process with a program through {@code execvp}, keeping the PID, standard streams and inherited file
 * descriptors. Linux only.
 */
public final class ProcessExec {

  private static final Path OPEN_FILES = Path.of("/proc/self/fd");
  private static final Path FD_INFO = Path.of("/proc/self/fdinfo");
  private static final int FIRST_NON_STANDARD_FD = 3;
  private static final long O_CLOEXEC = 02000000;
  private static final int F_SETFD = 2;
  private static final int FD_CLOEXEC = 1;
  private static final int SIG_UNBLOCK = 1;
  private static final int SIGNAL_SET_BYTES = 128;
  /** The JVM reserves it for one of its threads. */
  private static final long SIGQUIT = 1L << 2;

  private final Set<Integer> inheritedDescriptors;

  /** Create this before opening any file: descriptors open now that are not the JVM's are passed to the program. */
  public ProcessExec() {
    inheritedDescriptors = new HashSet<>(openDescriptors());
    inheritedDescriptors.removeIf(ProcessExec::isOpenedByJvm);
  }

  /**
   * Executes {@code command}, found in this process's {@code PATH}; returns only on failure.
   *
   * @param set variables to set
   * @param unset variables to remove
   */
  public CommandException exec(List<String> command, Map<String, String> set, Set<String> unset) {
    String program = command.getFirst();
    // execvp would search the new PATH.
    String file = set.containsKey("PATH") && !program.contains("/") ? findInPath(program) : program;
    if (file == null)
      return ProgramErrors.of(program, ProgramErrors.ENOENT);
    Linker linker = Linker.nativeLinker();
    MemoryLayout callStateLayout = Linker.Option.captureStateLayout();
    FunctionDescriptor unsetenvType = FunctionDescriptor.of(JAVA_INT, ADDRESS);
    try (Arena arena = Arena.ofConfined()) {
      MethodHandle setenv = function(linker, "setenv", FunctionDescriptor.of(JAVA_INT, ADDRESS, ADDRESS, JAVA_INT));
      MethodHandle unsetenv = function(linker, "unsetenv", unsetenvType);
      MethodHandle fcntl = function(linker, "fcntl", FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_INT, JAVA_INT),
          Linker.Option.firstVariadicArg(2));
      MethodHandle sigmask = function(linker, "pthread_sigmask",
          FunctionDescriptor.of(JAVA_INT, JAVA_INT, ADDRESS, ADDRESS));
      MethodHandle execvp = function(linker, "execvp", FunctionDescriptor.of(JAVA_INT, ADDRESS, ADDRESS),
          Linker.Option.captureCallState("errno"));
      for (String variable : unset) {
        int _ = (int) unsetenv.invokeExact(arena.allocateFrom(variable));
      }
      for (Map.Entry<String, String> variable : set.entrySet()) {
        int _ = (int) setenv.invokeExact(arena.allocateFrom(variable.getKey()), arena.allocateFrom(variable.getValue()),
            1);
      }
      for (int descriptor : openDescriptors()) {
        if (!inheritedDescriptors.contains(descriptor)) {
          int _ = (int) fcntl.invokeExact(descriptor, F_SETFD, FD_CLOEXEC);
        }
      }
      MemorySegment signals = arena.allocate(SIGNAL_SET_BYTES, Long.BYTES);
      signals.set(JAVA_LONG, 0, SIGQUIT);
      int _ = (int) sigmask.invokeExact(SIG_UNBLOCK, signals, MemorySegment.NULL);
      MemorySegment argv = arena.allocate(ADDRESS, command.size() + 1L);
      for (int i = 0; i < command.size(); i++) {
        argv.setAtIndex(ADDRESS, i, arena.allocateFrom(command.get(i)));
      }
      MemorySegment state = arena.allocate(callStateLayout);
      int _ = (int) execvp.invokeExact(state, arena.allocateFrom(file), argv);
      return ProgramErrors.of(program, state.get(JAVA_INT, callStateLayout.byteOffset(
          MemoryLayout.PathElement.groupElement("errno"))));
    } catch (Throwable e) {
      throw new IllegalStateException("cannot call a C library function", e);
    }
  }

  private static MethodHandle function(Linker linker, String name, FunctionDescriptor type, Linker.Option... options) {
    return linker.downcallHandle(linker.defaultLookup().findOrThrow(name), type, options);
  }

  private static @Nullable String findInPath(String program) {
    return Stream.of(System.getenv().getOrDefault("PATH", "/bin:/usr/bin").split(":", -1))
        .map(directory -> Path.of(directory, program).toAbsolutePath())
        .filter(file -> Files.isRegularFile(file) && Files.isExecutable(file)).map(Path::toString).findFirst()
        .orElse(null);
  }

  private static Set<Integer> openDescriptors() {
    Set<Integer> open = new HashSet<>();
    try (Stream<Path> files = Files.list(OPEN_FILES)) {
      files.map(file -> Integer.parseInt(file.getFileName().toString()))
          .filter(descriptor -> descriptor >= FIRST_NON_STANDARD_FD).forEach(open::add);
    } catch (IOException e) {
      throw new IllegalStateException("the open files of this process cannot be listed", e);
    }
    return open;
  }

  /** Whether the descriptor is close-on-exec or one of the JVM's own files. */
  private static boolean isOpenedByJvm(int descriptor) {
    try {
      String target = Files.readSymbolicLink(OPEN_FILES.resolve(Integer.toString(descriptor))).toString();
      String flags = Files.readString(FD_INFO.resolve(Integer.toString(descriptor)), StandardCharsets.US_ASCII).lines()
          .filter(line -> line.startsWith("flags:")).findFirst().orElse("flags:0").substring("flags:".length()).strip();
      return (Long.parseLong(flags, 8) & O_CLOEXEC) != 0 || target.endsWith(".jar") || target.startsWith("/dev/")
          && target.endsWith("random") || target.startsWith(System.getProperty("java.home"));
    } catch (IOException _) {
      // It was open only during the scan.
      return true;
    }
  }
}
