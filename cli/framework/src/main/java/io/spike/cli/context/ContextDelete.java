package io.spike.cli.context;

import io.spike.api.LoginAnswer;
import io.spike.cli.command.Console;
import io.spike.cli.command.Verb;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.ParsedArguments;
import java.time.Instant;

/** The {@code spike context delete} command: deletes a named set of connection settings and its stored token. */
final class ContextDelete implements Verb {

  @Override
  public Command command() {
    return Command.named("delete", "<name>", "Delete a context, with its stored token or imported certificate.",
        "Run 'spike logout' first to revoke the token." + "\n\nExample:" + "\n  spike context delete staging");
  }

  @Override
  public int run(ParsedArguments parsed, Console console) throws CommandException {
    String name = parsed.arguments(1, 1).getFirst();
    ConfigFile.update(console, (config, tokens) -> {
      LoginAnswer login = tokens.get(config.require(name));
      config.remove(name);
      ContextDirectory.deleteImportedFiles(config, name);
      if (login != null && login.expires().isAfter(Instant.now()))
        console.notice("its token is not revoked, and expires at " + TokenFile.expiry(login));
    });
    console.out().println("Context '" + name + "' deleted.");
    return ExitCode.OK;
  }
}
