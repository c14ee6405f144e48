package io.spike.cli.command;

import io.spike.cli.line.CommandException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Locale;

/**
 * The outcomes of recovery commands that an exit code does not distinguish. These commands prompt and show progress, so
 * a script such as the kubectl plugin reads the codes from a file. Their names never change.
 */
public enum ResultCode {
  /** Always the first line, so that a script can tell this CLI from one that writes no codes. */
  STARTED,
  /** A person declined a prompt. */
  CANCELED,
  /** Nexus is unreachable or not ready. */
  NEXUS_UNAVAILABLE,
  /** The shard completed the root key. */
  UNSEALED,
  /** The cluster needed no shard. */
  ALREADY_UNSEALED,
  /** The root key is restored, but too few Keepers respond. */
  NEEDS_KEEPERS,
  /** The cluster has accepted the backup. */
  RESTORED,
  /** A dry run has found a state to restore. */
  RESTORABLE,
  /** The target has no usable backup of the given file's history. */
  NO_USABLE_BACKUP,
  /** Another history was restored later. */
  LATER_HISTORY,
  /** The node has nothing to export. */
  NO_DATA,
  /** Followed by the cluster ID, the last Raft term and index, and the position and time of the export. */
  EXPORTED,
  /** The exported node belongs to a restore rehearsal. */
  REHEARSAL,
  /** Followed by the final position of a planned move. */
  FROZEN;

  private static final String VARIABLE = "SPIKE_RESULT_FILE";

  /** Throws if a file must not be replaced. */
  @FunctionalInterface
  public interface FileGuard {
    void check(Path file) throws IOException;
  }

  /** Replaces the file, if one is requested, before the command changes anything. */
  public static void start(Console console, FileGuard guard) throws CommandException {
    String file = console.variable(VARIABLE);
    if (file.isEmpty())
      return;
    try {
      guard.check(console.directory().resolve(file));
      STARTED.write(console, StandardOpenOption.TRUNCATE_EXISTING);
    } catch (IOException e) {
      throw CommandException.usage(describe(e) + "; name a writable file, or unset it.");
    }
  }

  /** Appends a line. A failure is only reported, because it must not interrupt a recovery. */
  public void record(Console console, Object... values) {
    try {
      write(console, StandardOpenOption.APPEND, values);
    } catch (IOException e) {
      console.notice("warning: " + describe(e));
    }
  }

  private void write(Console console, StandardOpenOption mode, Object... values) throws IOException {
    String file = console.variable(VARIABLE);
    if (file.isEmpty())
      return;
    StringBuilder line = new StringBuilder(name().toLowerCase(Locale.ROOT).replace('_', '-'));
    for (Object value : values) {
      line.append(' ').append(value);
    }
    Files.writeString(console.directory().resolve(file), line.append('\n'), StandardOpenOption.CREATE, mode);
  }

  private static String describe(IOException e) {
    return "cannot write " + VARIABLE + " (" + e.getMessage() + ")";
  }
}
