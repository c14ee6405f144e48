package io.spike.cli.cipher;

import io.spike.cli.command.CommandTable;

/** The {@code spike cipher} commands. */
public final class CipherCommands {

  private CipherCommands() {}

  /** Returns the commands in the order that help lists them. */
  public static CommandTable table() {
    return new CommandTable()
        .add("encrypt", () -> new CipherEncrypt())
        .add("decrypt", () -> new CipherDecrypt());
  }
}
