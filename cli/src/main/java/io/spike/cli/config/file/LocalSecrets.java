package io.spike.cli.config.file;

import io.spike.cli.command.Console;
import io.spike.cli.config.model.SecretSource;
import io.spike.cli.io.TextFile;
import io.spike.cli.line.CommandException;

/** Reads client secrets from the command's working directory and environment. */
public record LocalSecrets(Console console) implements SecretSource {

  @Override
  public String fromFile(String name) throws CommandException {
    return TextFile.read(name, console);
  }

  @Override
  public String fromVariable(String name) {
    return console.variable(name);
  }
}
