package io.spike.bench;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;

/** CPU ticks of each JIT compiler thread since it started, from Linux's {@code /proc}. */
record JitCpuTime(Map<String, Long> ticks) {

  /** Thread names are cut to 15 characters. */
  private static final String COMPILER_THREAD_SUFFIX = " CompilerThre)";
  /** Indexes of {@code utime} and {@code stime}, counted after the name field ({@code man 5 proc_pid_stat}). */
  private static final int UTIME_FIELD = 11;
  private static final int STIME_FIELD = 12;
  private static final long MILLIS_PER_TICK = 10;

  /** The compiler time of these processes so far; empty if the system does not report it. */
  static JitCpuTime of(Stream<ProcessHandle> processes) {
    Map<String, Long> ticks = new HashMap<>();
    processes.forEach(process -> {
      try (Stream<Path> threads = Files.list(Path.of("/proc", Long.toString(process.pid()), "task"))) {
        threads.forEach(thread -> addIfCompilerThread(thread, ticks));
      } catch (IOException | UncheckedIOException _) {
        // Exited, or not Linux.
      }
    });
    return new JitCpuTime(ticks);
  }

  private static void addIfCompilerThread(Path thread, Map<String, Long> ticks) {
    try {
      String line = Files.readString(thread.resolve("stat"));
      int nameEnd = line.lastIndexOf(')') + 1;
      if (line.startsWith(COMPILER_THREAD_SUFFIX, nameEnd - COMPILER_THREAD_SUFFIX.length())) {
        String[] fields = line.substring(nameEnd).strip().split(" ");
        ticks.put(thread.toString(), Long.parseLong(fields[UTIME_FIELD]) + Long.parseLong(fields[STIME_FIELD]));
      }
    } catch (IOException _) {
      // It has exited.
    }
  }

  /** The compiler time since {@code earlier}, excluding threads that have exited. */
  Duration since(JitCpuTime earlier) {
    return Duration.ofMillis(MILLIS_PER_TICK * ticks.entrySet().stream()
        .mapToLong(thread -> thread.getValue() - earlier.ticks.getOrDefault(thread.getKey(), 0L)).sum());
  }
}
