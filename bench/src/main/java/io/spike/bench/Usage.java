package io.spike.bench;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The resource usage of a round, as reported by Linux.
 *
 * @param servers CPU time of all server processes
 * @param client CPU time of this process, the load generator
 * @param written bytes written to the disk by any process; -1 if unknown. The per-process counters in {@code /proc}
 *     count a small write to a preallocated file as a megabyte
 * @param resident resident bytes of the largest server process at the end
 */
record Usage(Duration servers, Duration client, long written, long resident) {

  private static final long BYTES_PER_KIB = 1024;
  private static final long BYTES_PER_SECTOR = 512;

  /** The counters at one moment. */
  private record Counters(Duration servers, Duration client, long written) {}

  /** Measures from its creation. */
  static final class Meter {
    private final List<ProcessHandle> processes;
    private final @Nullable Path disk;
    private final @Nullable Counters before;

    /**
     * @param servers the processes to measure; if empty, nothing is measured
     * @param directory their data directory
     */
    Meter(Stream<ProcessHandle> servers, Path directory) {
      processes = servers.toList();
      disk = disk(directory);
      before = count().orElse(null);
    }

    /** The usage since this meter was created; empty if the system does not report it. */
    Optional<Usage> read() {
      Counters first = before;
      return first == null
          ? Optional.empty()
          : count().map(now -> new Usage(now.servers.minus(first.servers), now.client.minus(first.client),
              first.written < 0 ? -1 : now.written - first.written,
              processes.stream().mapToLong(Usage::resident).max().orElse(0)));
    }

    private Optional<Counters> count() {
      if (processes.isEmpty() || !processes.stream().allMatch(process -> Files.isReadable(status(process))))
        return Optional.empty();
      return Optional.of(new Counters(processes.stream().map(Usage::cpu).reduce(Duration.ZERO, Duration::plus),
          cpu(ProcessHandle.current()), disk == null ? -1 : written(disk)));
    }
  }

  private static Duration cpu(ProcessHandle process) {
    return process.info().totalCpuDuration().orElse(Duration.ZERO);
  }

  private static Path status(ProcessHandle process) {
    return Path.of("/proc", Long.toString(process.pid()), "status");
  }

  /** A process's resident bytes; 0 if it has exited. */
  static long resident(ProcessHandle process) {
    try (Stream<String> lines = Files.lines(status(process))) {
      return lines.filter(line -> line.startsWith("VmRSS:"))
          .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")) * BYTES_PER_KIB).findFirst().orElse(0);
    } catch (IOException | UncheckedIOException _) {
      return 0;
    }
  }

  /** The counters of the disk holding {@code directory}; null if unavailable. */
  private static @Nullable Path disk(Path directory) {
    try {
      Path device = Path.of(Files.getFileStore(directory).name()).getFileName();
      Path counters = device == null ? null : Path.of("/sys/class/block").resolve(device).resolve("stat");
      return counters != null && Files.isReadable(counters) ? counters : null;
    } catch (IOException _) {
      return null;
    }
  }

  /** The seventh field is sectors written (Linux, {@code Documentation/block/stat.rst}). */
  private static long written(Path disk) {
    try {
      return Long.parseLong(Files.readString(disk).strip().split(" +")[6]) * BYTES_PER_SECTOR;
    } catch (IOException _) {
      return -1;
    }
  }
}
