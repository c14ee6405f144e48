package io.spike.cli.context;

import io.spike.cli.command.Console;
import io.spike.cli.command.Verb;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.ParsedArguments;

/** The {@code spike context set} command: creates or changes a context, a named set of connection settings. */
final class ContextSet implements Verb {

  @Override
  public Command command() {
    Command command = Command.named("set", "<name>", "Create or change a context.",
        "A context authenticates with a login (--issuer), the Workload API (--socket) or SVID files (--svid-cert and",
        "--svid-key). Settings that you omit keep their values. Changing a context deletes its stored token."
            + "\n\nExamples:"
            + "\n  spike context set prod --addr https://spike.example.org:8200 --ca-bundle ca.pem --issuer corp"
            + "\n  spike context set node --addr https://localhost:8553 --socket unix:///run/spire/agent.sock");
    for (Setting setting : Setting.values()) {
      command.with(setting.toFlag());
    }
    return command;
  }

  @Override
  public int run(ParsedArguments parsed, Console console) throws CommandException {
    String name = parsed.arguments(1, 1).getFirst();
    ConfigFile.update(console, (config, tokens) -> {
      Context before = config.getOrNew(name);
      Context after = before.withFlags(parsed, console).validated();
      if (config.contexts().isEmpty())
        config.use(name);
      config.put(after);
      if (!after.equals(before) && tokens.get(before) != null)
        console.notice("the stored token belongs to the previous settings; run 'spike login --context " + name + "'");
    });
    console.out().println("Context '" + name + "' saved.");
    return ExitCode.OK;
  }
}
