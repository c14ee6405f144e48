package io.spike.dev;

import io.spike.cli.ExitCode;
import io.spike.cli.CommandException;
import io.spike.cli.line.Command;
import io.spike.cli.line.Parsed;
import java.io.IOException;
import java.io.PrintWriter;

/** {@code spike dev add}: a further Nexus node, which does not vote before an operator says so. */
record DevAdd() implements DevVerb {

  @Override
  public Command command() {
    return Command.named("add", "", "Starts one more Nexus node, which asks to join the cluster.",
        "'spike operator members add NAME' lets it.").with(DATA);
  }

  @Override
  public int run(Parsed given, PrintWriter out, PrintWriter err) throws CommandException, DevException, IOException {
    given.arguments(0, 0);
    String name = ControlClient.ask(DevVerb.running(given), "add").getFirst().getLast();
    err.println("started " + name + "; it asks to join: './spike operator members add " + name + "' lets it");
    return ExitCode.OK;
  }
}
