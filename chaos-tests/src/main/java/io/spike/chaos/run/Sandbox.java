package io.spike.chaos.run;

import io.spike.chaos.cluster.Cluster;
import io.spike.chaos.cluster.DockerBackend;
import io.spike.chaos.cluster.Settings;
import io.spike.chaos.cluster.Shell;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * New network, mount and PID namespaces around the whole harness. They have no route to anywhere, so no traffic can
 * leave. When the harness ends, even by SIGKILL, the kernel removes its processes, mounts and devices.
 */
final class Sandbox {

  private static final String SANDBOXED_PROPERTY = "spike.chaos.sandboxed";
  private static final List<String> REQUIRED_PROGRAMS = List.of("unshare", "nsenter", "ip", "bridge", "tc", "nft",
      "mkfs.ext4",
      "xfs_io", "fsfreeze", "fallocate", "go");
  /** The shell stays as PID 1 to reap orphans. */
  private static final String INIT_SCRIPT = """
      mount -t tmpfs -o mode=755 chaos /run
      mount -t tmpfs chaos /dev/shm
      ip link set lo up
      "$@"
      exit""";

  /**
   * A process that waits for a frozen disk cannot be killed, and would keep the sandbox alive. This script runs outside
   * and holds on to the sandbox's mounts. It thaws a disk after two minutes, or when its standard input ends.
   */
  private static final String THAW_SCRIPT = """
      while [ "/proc/$0/ns/mnt" -ef /proc/self/ns/mnt ]; do sleep 0.1; done
      exec 3< "/proc/$0/ns/mnt" 4< "/proc/$0/root" || exit
      cluster=/proc/self/fd/4$1
      thaw() {
        for marker in $(find "$cluster" -maxdepth 2 -name '*.frozen' "$@"); do
          fsfreeze --unfreeze "${marker%.frozen}"
        done
      }
      while read -t 10; [ $? -gt 128 ]; do thaw -mmin +2; done
      thaw""";

  private Sandbox() {}

  static boolean isInside() {
    return Boolean.getBoolean(SANDBOXED_PROPERTY);
  }

  static void checkPrerequisites(Options options) throws IOException, InterruptedException {
    if (!Shell.run("id", "-u").equals("0")) {
      throw new IOException("root is required to create namespaces and mount disks; use sudo");
    }
    List<String> missing = new ArrayList<>(REQUIRED_PROGRAMS);
    if (options.docker()) {
      missing.add("dockerd");
    }
    if (options.scenarios().contains(Scenario.AUDIT_STORAGE) || options.scenarios().contains(Scenario.SITE_LOST)) {
      missing.add("minio");
    }
    if (options.scenarios().contains(Scenario.SITE_LOST)) {
      missing.add("gpg");
    }
    List<String> path = Arrays.asList(System.getenv().getOrDefault("PATH", "").split(":"));
    missing.removeIf(program -> path.stream().anyMatch(directory -> Files.isExecutable(Path.of(directory, program))));
    if (options.scenarios().stream().anyMatch(Scenario::needsFakeClocks) && !Files.exists(Settings.LIBFAKETIME)) {
      missing.add(Settings.LIBFAKETIME.toString());
    }
    if (!missing.isEmpty()) {
      throw new IOException(
          String.join(", ", missing) + " not found; see the requirements in docs/contributing/fault-harness.md");
    }
  }

  /** Runs {@link Main} again inside, and returns its exit code. */
  static int enter(List<String> arguments) throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(
        Shell.toArguments("setpriv", "--pdeathsig", "KILL", "unshare", "--net", "--mount",
            "--pid", "--mount-proc", "--kill-child", "bash", "-ec", INIT_SCRIPT, "sandbox",
            Path.of(System.getProperty("java.home"), "bin", "java"), "-D" + SANDBOXED_PROPERTY + "=true", "-cp",
            System.getProperty("java.class.path")));
    command.addAll(ManagementFactory.getRuntimeMXBean().getInputArguments());
    command.add(Main.class.getName());
    command.addAll(arguments);
    ProcessBuilder sandbox = new ProcessBuilder(command).inheritIO();
    // A developer's own settings must not reach the servers.
    sandbox.environment().keySet().removeIf(name -> name.matches("(SPIFFE|DOCKER|SPIKE(?!_CI_MARK))_.*"));
    sandbox.environment().putAll(DockerBackend.ENVIRONMENT);
    Process harness = sandbox.start();
    Process watchdog = new ProcessBuilder(
        Shell.toArguments("setsid", "--wait", "bash", "-c", THAW_SCRIPT, harness.pid(), Cluster.DIRECTORY))
        .redirectError(ProcessBuilder.Redirect.DISCARD).start();
    int exitCode = harness.waitFor();
    watchdog.getOutputStream().close();
    watchdog.waitFor();
    return exitCode;
  }
}
