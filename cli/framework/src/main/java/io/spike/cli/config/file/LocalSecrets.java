package io.spike.cli.config.file;

import io.spike.cli.command.Console;
import io.spike.cli.config.model.SecretSource;
import io.spike.cli.io.TextFile;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;

/** Reads client secrets, only from the files and variables that the command line allows: others may write the configuration. */
public record LocalSecrets(ParsedArguments parsed, Console console) implements SecretSource {

  private static final String ALLOW_FILE = "--allow-secret-file";
  private static final String ALLOW_VARIABLE = "--allow-secret-env";

  public static Command addTo(Command command) {
    return command
        .with(Flag.value("FILE", "allow this clientSecretFile, spelled as in the files; repeatable", ALLOW_FILE)
            .repeatable())
        .with(Flag.value("NAME", "allow this clientSecretEnv; repeatable", ALLOW_VARIABLE).repeatable());
  }

  @Override
  public String fromFile(String name) throws CommandException {
    requireAllowed(ALLOW_FILE, name);
    return TextFile.read(name, console);
  }

  @Override
  public String fromVariable(String name) throws CommandException {
    requireAllowed(ALLOW_VARIABLE, name);
    return console.variable(name);
  }

  private void requireAllowed(String flag, String name) throws CommandException {
    if (!parsed.values(flag).contains(name))
      throw CommandException.usage("the command line does not allow reading '" + name
          + "'; if it holds this issuer's client secret, add " + flag + " with that name.");
  }
}
