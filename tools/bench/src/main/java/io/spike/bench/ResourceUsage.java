package io.spike.bench;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The CPU, disk and memory that one benchmark round used, as reported by Linux.
 *
 * @param serverCpuTime CPU time of all server processes
 * @param clientCpuTime CPU time of this process, the load generator
 * @param diskBytesWritten bytes written to the disk by any process; -1 if unknown. The per-process counters in {@code /proc}
 *     count a small write to a preallocated file as a megabyte
 * @param residentBytes resident bytes of the largest server process at the end
 */
record ResourceUsage(Duration serverCpuTime, Duration clientCpuTime, long diskBytesWritten, long residentBytes) {

  private static final long BYTES_PER_KIB = 1024;
  private static final long BYTES_PER_SECTOR = 512;

  /** The counters at one moment. */
  private record Counters(Duration serverCpuTime, Duration clientCpuTime, long diskBytesWritten) {}

  /** Measures from its creation. */
  static final class Meter {
    private final List<ProcessHandle> processes;
    private final @Nullable Path diskStatFile;
    private final @Nullable Counters before;

    /**
     * @param serverProcesses the processes to measure; if empty, nothing is measured
     * @param directory their data directory
     */
    Meter(Stream<ProcessHandle> serverProcesses, Path directory) {
      processes = serverProcesses.toList();
      diskStatFile = diskStatFile(directory);
      before = readCounters().orElse(null);
    }

    /** The usage since this meter was created; empty if the system does not report it. */
    Optional<ResourceUsage> read() {
      Counters first = before;
      return first == null
          ? Optional.empty()
          : readCounters().map(
              now -> new ResourceUsage(now.serverCpuTime.minus(first.serverCpuTime),
                  now.clientCpuTime.minus(first.clientCpuTime),
                  first.diskBytesWritten < 0 ? -1 : now.diskBytesWritten - first.diskBytesWritten,
                  processes.stream().mapToLong(ResourceUsage::residentBytes).max().orElse(0)));
    }

    private Optional<Counters> readCounters() {
      if (processes.isEmpty() || !processes.stream().allMatch(process -> Files.isReadable(procStatusFile(process))))
        return Optional.empty();
      return Optional
          .of(new Counters(processes.stream().map(ResourceUsage::cpuTime).reduce(Duration.ZERO, Duration::plus),
              cpuTime(ProcessHandle.current()), diskStatFile == null ? -1 : diskBytesWritten(diskStatFile)));
    }
  }

  static Duration cpuTime(ProcessHandle process) {
    return process.info().totalCpuDuration().orElse(Duration.ZERO);
  }

  private static Path procStatusFile(ProcessHandle process) {
    return Path.of("/proc", Long.toString(process.pid()), "status");
  }

  /** A process's resident bytes; 0 if it has exited. */
  static long residentBytes(ProcessHandle process) {
    return statusBytes(process, "VmRSS:");
  }

  /** The resident bytes that no file backs, and that other processes cannot share; 0 if it has exited. */
  static long anonymousBytes(ProcessHandle process) {
    return statusBytes(process, "RssAnon:");
  }

  private static long statusBytes(ProcessHandle process, String field) {
    try (Stream<String> lines = Files.lines(procStatusFile(process))) {
      return lines.filter(line -> line.startsWith(field))
          .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")) * BYTES_PER_KIB).findFirst().orElse(0);
    } catch (IOException | UncheckedIOException _) {
      return 0;
    }
  }

  /** A process's proportional set size (PSS), which divides each shared page among the processes that use it. */
  static long proportionalBytes(ProcessHandle process) throws BenchException {
    Path file = procStatusFile(process).resolveSibling("smaps_rollup");
    try {
      return Files.readAllLines(file).stream().filter(line -> line.startsWith("Pss:"))
          .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")) * BYTES_PER_KIB).findFirst()
          .orElseThrow(() -> new IOException("no PSS"));
    } catch (AccessDeniedException e) {
      throw new BenchException(file + " cannot be read, because servers protect their memory; run this as root", e);
    } catch (IOException e) {
      throw new BenchException(file + " cannot be read: the process has exited, or this system is not Linux", e);
    }
  }

  /** The counters of the disk holding {@code directory}; null if unavailable. */
  private static @Nullable Path diskStatFile(Path directory) {
    try {
      Path device = Path.of(Files.getFileStore(directory).name()).getFileName();
      Path counters = device == null ? null : Path.of("/sys/class/block").resolve(device).resolve("stat");
      return counters != null && Files.isReadable(counters) ? counters : null;
    } catch (IOException _) {
      return null;
    }
  }

  /** The seventh field is sectors written (Linux, {@code Documentation/block/stat.rst}). */
  private static long diskBytesWritten(Path diskStatFile) {
    try {
      // Otherwise what a server writes without fsync would count for whichever runs when the kernel writes it back.
      new ProcessBuilder("sync").start().onExit().join();
      return Long.parseLong(Files.readString(diskStatFile).strip().split(" +")[6]) * BYTES_PER_SECTOR;
    } catch (IOException _) {
      return -1;
    }
  }
}
