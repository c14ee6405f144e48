package io.spike.cli.env;

import io.spike.api.text.Dotenv;
import io.spike.api.text.Utf8;
import io.spike.cli.command.Console;
import io.spike.cli.io.TextFile;
import io.spike.cli.line.CommandException;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;

/** Reads {@code .env} files. */
public final class EnvFile {

  private EnvFile() {}

  /**
   * Returns at least one key and its UTF-8 value, in file order.
   *
   * @param name of the file, {@code -} for standard input
   * @throws CommandException with the line number and the cause
   */
  public static Map<String, byte[]> read(String name, Console console) throws CommandException {
    FileFormat named = FileFormat.ofFileName(name).orElse(FileFormat.ENV);
    if (named != FileFormat.ENV)
      throw CommandException.usage(name + ": is not named like a .env file; " + named.advice() + ".");
    return readAnyName(name, console);
  }

  static Map<String, byte[]> readAnyName(String name, Console console) throws CommandException {
    String text = TextFile.read(name, console);
    Map<String, String> values;
    try {
      values = Dotenv.parse(text, notice -> console.notice(name + ": " + notice),
          format -> FileFormat.valueOf(format.toUpperCase(Locale.ROOT)).advice());
    } catch (Dotenv.SyntaxException e) {
      TextFile.requireDecrypted(name, text);
      throw CommandException.usage(name + ", " + e.getMessage() + ".");
    }
    if (values.isEmpty())
      throw CommandException.usage(name + ": contains no KEY=value lines.");
    // Checked on the keys, because a quoted value may hold an encrypted file.
    if (values.getOrDefault("sops_mac", "").startsWith("ENC["))
      throw TextFile.stillEncryptedError(name);
    Map<String, byte[]> bytes = new LinkedHashMap<>();
    values.forEach((key, value) -> bytes.put(key, Utf8.encode(value)));
    return bytes;
  }
}
