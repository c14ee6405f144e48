package io.spike.cli.io;

import io.spike.api.Limits;
import io.spike.api.platform.Utf8Text;
import io.spike.cli.command.Console;
import io.spike.cli.line.CommandException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.regex.Pattern;

/** Reads user-written text files: UTF-8, with any line endings. */
public final class TextFile {

  private static final int MAX_BYTES = 2 * Limits.MAX_VALUE_BYTES;

  /**
   * The checksum that sops adds to a JSON, YAML, dotenv or INI file. A file that is only quoted in a JSON string does not match,
   * because its quotes and line breaks are escaped.
   */
  private static final Pattern SOPS_MAC = Pattern
      .compile("(?m)(?:\"mac\"\\s*+:\\s*+\"|^[ \\t]++mac: \"?|^sops_mac=|^mac *+= )ENC\\[AES256_GCM,");

  private TextFile() {}

  /** Throws if sops has encrypted the text, which is still valid JSON, YAML or dotenv then. */
  public static String requireDecrypted(String name, String text) throws CommandException {
    if (SOPS_MAC.matcher(text).find())
      throw stillEncryptedError(name);
    return text;
  }

  public static CommandException stillEncryptedError(String name) {
    return CommandException.usage(name + ": is still encrypted with sops; pipe the output of 'sops decrypt FILE' into "
        + "this command, with - as the file name.");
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
    return decode(name, bytes);
  }

  private static CommandException unreadableError(String name, Exception e) {
    return CommandException.usage("the file '" + name + "' cannot be read: " + e.getMessage() + ".");
  }

  /** CR-only line endings become newlines. */
  private static String decode(String name, byte[] bytes) throws CommandException {
    try {
      String text = Utf8Text.decode(bytes);
      return text.indexOf('\n') < 0 ? text.replace('\r', '\n') : text;
    } catch (Utf8Text.NotUtf8Exception e) {
      throw CommandException.usage(name + ", " + e.getMessage() + ".");
    }
  }

  /** An error at a position, with its line number. */
  public static CommandException syntaxError(String name, String text, int position, String reason) {
    long line = 1 + text.substring(0, Math.max(0, position)).chars().filter(c -> c == '\n').count();
    return CommandException.usage(name + ", line " + line + ": " + reason + ".");
  }
}
