package io.spike.dev;

import io.spike.cli.line.CommandException;
import io.spike.cli.context.DevFile;
import io.spike.cli.line.Command;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.Optional;

/** {@code spike dev} or one of its subcommands. */
interface DevSubcommand {

  /** Selects the cluster; accepted before or after the subcommand. */
  Flag DATA = Flag.value("DIR", "the cluster's data directory", "--data-dir")
      .withDefault(DevFile.DEFAULT_DIRECTORY);

  Command command();

  /** Returns the exit code. */
  int run(ParsedArguments parsed, PrintWriter out, PrintWriter err) throws CommandException, DevException, IOException;

  static Path dataDirectory(ParsedArguments parsed) {
    return Path.of(parsed.value("--data-dir", ""));
  }

  /** Without the flag, also searches the parent directories, as all other commands do. */
  static DevFile findRunningCluster(ParsedArguments parsed) throws IOException, DevException {
    Optional<DevFile> nearest = parsed.has("--data-dir") ? Optional.empty() : DevFile.find(Path.of(""));
    return nearest.isPresent() ? nearest.get() : ControlClient.findRunningCluster(dataDirectory(parsed));
  }
}
