package io.spike.cli.io;

import io.spike.api.Limits;
import io.spike.api.file.FileText;
import io.spike.api.file.InvalidFileException;
import io.spike.cli.command.Console;
import io.spike.cli.line.CommandException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/** Reads user-written text files: UTF-8, with any line endings. */
public final class TextFile {

  private static final int MAX_BYTES = 2 * Limits.MAX_VALUE_BYTES;

  private TextFile() {}

  /** Throws if sops has encrypted the text, which is still valid JSON, YAML or dotenv then. */
  public static String requireDecrypted(String name, String text) throws CommandException {
    try {
      FileText.requireDecrypted(name, text);
      return text;
    } catch (InvalidFileException e) {
      throw usageError(e);
    }
  }

  public static CommandException usageError(InvalidFileException e) {
    return CommandException.usage(String.valueOf(e.getMessage()));
  }

  /**
   * Reads the whole file, without its byte order mark.
   *
   * @param name of the file, {@code -} for standard input
   * @throws CommandException if it is unreadable, too large or not valid text
   */
  public static String read(String name, Console console) throws CommandException {
    return read(name, console, MAX_BYTES);
  }

  /** Like {@link #read(String, Console)}, with another size limit. */
  public static String read(String name, Console console, int maxBytes) throws CommandException {
    try {
      return name.equals("-")
          ? read(console.in(), name, maxBytes)
          : read(console.directory().resolve(name), name, maxBytes);
    } catch (IOException | InvalidPathException e) {
      throw unreadableError(name, e);
    }
  }

  /** Reads {@code file}, and calls it {@code name} in errors. */
  public static String read(Path file, String name) throws CommandException {
    return read(file, name, MAX_BYTES);
  }

  private static String read(Path file, String name, int maxBytes) throws CommandException {
    try (InputStream in = Files.newInputStream(file)) {
      return read(in, name, maxBytes);
    } catch (NoSuchFileException _) {
      throw CommandException.usage("the file '" + name + "' does not exist.");
    } catch (IOException e) {
      throw unreadableError(name, e);
    }
  }

  private static String read(InputStream in, String name, int maxBytes) throws IOException, CommandException {
    byte[] bytes = in.readNBytes(maxBytes + 1);
    if (bytes.length > maxBytes)
      throw CommandException.usage(name + ": is larger than the limit of " + maxBytes + " bytes.");
    try {
      return FileText.decode(name, bytes);
    } catch (InvalidFileException e) {
      throw usageError(e);
    }
  }

  private static CommandException unreadableError(String name, Exception e) {
    return CommandException.usage("the file '" + name + "' cannot be read: " + e.getMessage() + ".");
  }
}
