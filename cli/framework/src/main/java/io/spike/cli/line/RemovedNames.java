package io.spike.cli.line;

import static java.util.Map.entry;

import java.util.Map;
import java.util.Optional;

/** The commands and flags that the previous release had, each with the replacement that its usage error suggests. */
public final class RemovedNames {

  /** By path without {@code spike}. A replacement can have flags and placeholders. */
  public static final Map<String, String> COMMANDS = Map.ofEntries(
      entry("audit blast-radius", "incident open --dry-run"),
      entry("audit tail", "audit query --follow -f json"),
      entry("audit who-can", "access list --action read"),
      entry("auth apply", "config apply"),
      entry("context show", "context get"),
      entry("operator log", "audit query --entries"),
      entry("operator members check", "operator members list"),
      entry("operator members promote", "operator members list"),
      entry("operator raft recover", "operator raft export"),
      entry("policy explain", "why SUBJECT PATH"),
      entry("secret find", "secret search"),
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

  static Optional<String> findFlagAdvice(Command command, String flag) {
    if (command.relativePath().equals("watch") && flag.equals("--exec"))
      return Optional.of("use 'spike run --watch PATH --reload COMMAND'.");
    return Optional.ofNullable(FLAGS.get(flag)).filter(replacement -> command.flag(replacement) != null)
        .map(replacement -> "did you mean '" + replacement + "'?");
  }
}
