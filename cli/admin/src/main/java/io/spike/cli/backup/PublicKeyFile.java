package io.spike.cli.backup;

import io.spike.cli.command.Console;
import io.spike.cli.line.CommandException;
import io.spike.nexus.backup.OpenPgpKeys;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;

/** Reads a holder's key on this machine, so that a private key is refused before anything is sent. */
public final class PublicKeyFile {

  private PublicKeyFile() {}

  /** @param name {@code -} for standard input */
  public static String read(String name, Console console) throws CommandException {
    try (InputStream file = name.equals("-") ? null : Files.newInputStream(console.directory().resolve(name))) {
      return OpenPgpKeys.toArmored((file == null ? console.in() : file).readNBytes(OpenPgpKeys.MAX_BYTES + 1));
    } catch (IOException _) {
      throw CommandException.usage("cannot read the file '" + name + "'; check its path and permissions.");
    } catch (IllegalArgumentException e) {
      throw CommandException.usage(name + ": " + e.getMessage() + ".");
    }
  }
}
