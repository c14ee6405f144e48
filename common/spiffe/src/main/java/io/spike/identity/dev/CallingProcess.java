package io.spike.identity.dev;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.OptionalLong;

/**
 * The process at the other end of a Unix socket, as reported by the kernel.
 *
 * @param uid its user ID when it connected
 * @param pid its process ID when it connected
 * @param started its start time in kernel ticks, which guards against PID reuse
 */
public record CallingProcess(int uid, long pid, long started) {

  /** Every caller on a system other than Linux. It matches no registered user or process. */
  static final CallingProcess UNKNOWN = new CallingProcess(-1, -1, -1);

  /** In {@code /proc/pid/stat}, counted from 1. */
  private static final int START_TIME_FIELD = 22;
  private static final int STATE_FIELD = 3;

  /** Whether the process is still the one that connected. */
  boolean isAlive() {
    if (equals(UNKNOWN)) {
      return true;
    }
    OptionalLong now = startTimeOf(pid);
    return now.isPresent() && now.getAsLong() == started;
  }

  /** A process's start time in kernel ticks; empty if there is no such process. */
  static OptionalLong startTimeOf(long pid) {
    try {
      String stat = Files.readString(Path.of("/proc", Long.toString(pid), "stat"));
      // The second field is the program's name in parentheses and may hold anything, parentheses too.
      String[] fromState = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
      return OptionalLong.of(Long.parseLong(fromState[START_TIME_FIELD - STATE_FIELD]));
    } catch (IOException ignored) {
      return OptionalLong.empty();
    }
  }
}
