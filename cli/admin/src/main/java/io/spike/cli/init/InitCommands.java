package io.spike.cli.init;

import io.spike.cli.command.CommandTable;
import io.spike.cli.command.Verb;
import java.util.function.Supplier;

/** The {@code spike init} commands. */
public final class InitCommands {

  private InitCommands() {}

  /** @param status creates the {@code spike status} command */
  public static CommandTable table(Supplier<Verb> status) {
    return new CommandTable()
        .withOwnCommand(() -> new Init())
        .add("install", () -> new InitInstall())
        .add("finish", () -> new InitFinish(status))
        .add("certificate", () -> new InitCertificate())
        .add("renew", () -> new InitRenew())
        .add("replace-ca", () -> new InitReplaceCa());
  }
}
