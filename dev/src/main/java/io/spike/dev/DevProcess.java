package io.spike.dev;

import io.spike.cli.CommandException;
import io.spike.cli.ExitCode;
import io.spike.cli.line.Command;
import io.spike.cli.line.Parsed;
import java.io.IOException;
import java.io.PrintWriter;

/**
 * {@code spike dev stop}, {@code start} and {@code kill}: does something to one process.
 *
 * @param name what, as the control line calls it, too
 * @param summary for help
 */
record DevProcess(String name, String summary) implements DevVerb {

  @Override
  public Command command() {
    return Command.named(name, "NAME", summary, "NAME is nexus-2, keeper-1, ..., or leader.").with(DATA);
  }

  @Override
  public int run(Parsed given, PrintWriter out, PrintWriter err) throws CommandException, DevException, IOException {
    String process = given.arguments(1, 1).getFirst();
    ControlClient.ask(DevVerb.running(given), name, process).forEach(words -> err.println(String.join(" ", words)));
    return ExitCode.OK;
  }
}
