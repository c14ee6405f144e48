package io.spike.bench;

import io.spike.cli.line.CommandException;
import io.spike.cli.line.ParsedArguments;
import java.nio.file.Files;
import java.nio.file.Path;

/** The {@code spike} command of another version, which a benchmark compares this one with. */
final class BaselineLauncher {
  static final String FLAG = "--baseline";

  private BaselineLauncher() {}

  static Path require(ParsedArguments given) throws CommandException {
    Path launcher = Path.of(given.value(FLAG, "")).toAbsolutePath();
    if (!Files.isRegularFile(launcher) || !Files.isExecutable(launcher))
      throw CommandException.usage(FLAG + " must be the 'spike' command of a built source tree or a package.");
    return launcher;
  }
}
