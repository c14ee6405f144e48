package io.spike.dev;

import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.ParsedArguments;
import java.io.IOException;
import java.io.PrintWriter;

/** {@code spike dev add}: starts another Nexus (secret store) node, which does not vote until an operator adds it. */
record DevAdd() implements DevSubcommand {

  @Override
  public Command command() {
    return Command.named("add", "", "Start an additional Nexus node that requests to join the cluster.",
        "Approve the request with 'spike operator members add NAME'.").with(DATA);
  }

  @Override
  public int run(ParsedArguments parsed, PrintWriter out, PrintWriter err)
      throws CommandException, DevException, IOException {
    parsed.arguments(0, 0);
    String name = ControlClient.requestOnce(DevSubcommand.findRunningCluster(parsed), "add").getFirst().getLast();
    err.println("started " + name + "; to add it to the cluster, run '" + DevGreeting.LAUNCHER
        + " operator members add " + name + "'");
    return ExitCode.OK;
  }
}
