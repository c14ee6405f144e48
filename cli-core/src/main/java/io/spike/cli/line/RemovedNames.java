package io.spike.cli.line;

import static java.util.Map.entry;

import java.util.Map;
import java.util.Optional;

/** The commands and flags that the previous release had, each with the replacement that its usage error suggests. */
public final class RemovedNames {

  /** By path without {@code spike}. A replacement can have flags. */
  public static final Map<String, String> COMMANDS = Map.ofEntries(
      entry("context show", "context get"),
      entry("operator members promote", "operator members list"),
      entry("operator raft recover", "operator raft export"),
      entry("tenant import-key", "tenant get-import-key"),
      entry("tenant show", "tenant get"));

  private static final Map<String, String> FLAGS = Map.of(
      "--all-below", "--recursive",
      "--by-line", "--show-values",
      "--ca", "--ca-file",
      "--data", "--data-dir",
      "--out", "--output",
      "--spiffeid", "--spiffe-id");

  private RemovedNames() {}

  static Optional<String> findCommand(Command group, String word) {
    return Optional.ofNullable(COMMANDS.get(group.relativePath() + " " + word)).map(path -> "spike " + path);
  }

  static Optional<String> findFlag(Command command, String flag) {
    return Optional.ofNullable(FLAGS.get(flag)).filter(replacement -> command.flag(replacement) != null);
  }
}
