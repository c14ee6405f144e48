package io.spike.dev;

import io.spike.cli.line.CommandException;
import io.spike.cli.context.DevFile;
import io.spike.cli.line.Command;
import io.spike.cli.line.Flag;
import io.spike.cli.line.Parsed;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;

/** {@code spike dev} or one of its subcommands. */
interface DevVerb {

  /** Selects the cluster; accepted before or after the subcommand. */
  Flag DATA = Flag.value("DIR", "the cluster's data directory", "--data").withDefault(DevFile.DEFAULT_DIRECTORY);

  Command command();

  /** Returns the exit code. */
  int run(Parsed given, PrintWriter out, PrintWriter err) throws CommandException, DevException, IOException;

  static Path data(Parsed given) {
    return Path.of(given.value("--data", ""));
  }

  static DevFile running(Parsed given) throws IOException, DevException {
    return ControlClient.running(data(given));
  }
}
