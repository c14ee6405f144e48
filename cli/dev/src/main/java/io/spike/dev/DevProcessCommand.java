package io.spike.dev;

import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.Command;
import io.spike.cli.line.ParsedArguments;
import java.io.IOException;
import java.io.PrintWriter;

/**
 * {@code spike dev stop}, {@code start} and {@code kill}.
 *
 * @param name the command, which is also the control request
 * @param summary for help
 */
record DevProcessCommand(String name, String summary) implements DevSubcommand {

  @Override
  public Command command() {
    return Command.named(name, "NAME", summary,
        "NAME is a process name such as nexus-2 or keeper-1, or 'leader' for the current leader.").with(DATA);
  }

  @Override
  public int run(ParsedArguments parsed, PrintWriter out, PrintWriter err)
      throws CommandException, DevException, IOException {
    String process = parsed.arguments(1, 1).getFirst();
    ControlClient.requestOnce(DevSubcommand.findRunningCluster(parsed), name, process)
        .forEach(words -> err.println(String.join(" ", words)));
    return ExitCode.OK;
  }
}
