package io.spike.chaos.cluster;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;
import java.util.regex.Pattern;

/** Limits a running server's CPU time with a cgroup, as a container's CPU limit does. */
public final class CpuLimit implements AutoCloseable {
  private static final Path CGROUPS = Path.of("/sys/fs/cgroup");
  private static final boolean IS_V2 = Files.exists(CGROUPS.resolve("cgroup.controllers"));
  private static final Path ROOT = IS_V2 ? CGROUPS : CGROUPS.resolve("cpu");
  private static final Pattern MEMBERSHIP = Pattern
      .compile(IS_V2 ? "(?m)^0::/(.*)" : "(?m)^\\d+:cpu(?:,cpuacct)?:/(.*)");
  /** The kernel's default period is 100 ms. */
  private static final int MICROS_PER_PERCENT = 1000;

  private final Path originalGroup;
  private final Path group;

  /** @param percent of one processor */
  public CpuLimit(Server server, int percent) throws IOException {
    String pid = String.valueOf(server.pid());
    originalGroup = ROOT.resolve(MEMBERSHIP.matcher(Files.readString(Path.of("/proc", pid, "cgroup"))).results()
        .findFirst().orElseThrow(() -> new IOException("the kernel has no cgroup for CPU limits")).group(1));
    group = Files.createDirectory(ROOT.resolve("spike-chaos-" + UUID.randomUUID()));
    Files.writeString(group.resolve(IS_V2 ? "cpu.max" : "cpu.cfs_quota_us"),
        String.valueOf(percent * MICROS_PER_PERCENT));
    Files.writeString(group.resolve("cgroup.procs"), pid);
  }

  public boolean hasThrottled() throws IOException {
    return Files.readAllLines(group.resolve("cpu.stat")).stream()
        .anyMatch(line -> line.matches("nr_throttled [1-9].*"));
  }

  @Override
  public void close() throws IOException {
    for (String pid : Files.readAllLines(group.resolve("cgroup.procs"))) {
      Files.writeString(originalGroup.resolve("cgroup.procs"), pid);
    }
    Files.delete(group);
  }
}
