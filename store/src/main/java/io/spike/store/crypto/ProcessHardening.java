package io.spike.store.crypto;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Hardens a server process before it holds any key. If the kernel refuses, that is logged but not fatal: the launcher's
 * JVM flags and the host's settings provide the rest.
 */
public final class ProcessHardening {

  private static final Logger LOG = LoggerFactory.getLogger(ProcessHardening.class);

  private ProcessHardening() {}

  /** Permanently sets {@code RLIMIT_CORE} to 0, so that a crash leaves no core file. Returns whether it succeeded. */
  public static boolean forbidCoreFiles() {
    return report("setrlimit(RLIMIT_CORE, 0)", NativeMemory.forbidCoreFiles());
  }

  /**
   * Clears the process's dumpable flag, which prevents all core dumps and ptrace by the same user. Optional, because it
   * also makes root the owner of {@code /proc/self}, so a Workload API agent that inspects its callers there must run
   * as root. Returns whether it succeeded.
   */
  public static boolean forbidDumping() {
    return report("prctl(PR_SET_DUMPABLE, 0)", NativeMemory.forbidDumping());
  }

  private static boolean report(String call, int errno) {
    if (errno != 0) {
      LOG.warn("{} failed, errno {}", call, errno);
    }
    return errno == 0;
  }
}
