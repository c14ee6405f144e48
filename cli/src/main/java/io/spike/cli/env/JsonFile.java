package io.spike.cli.env;

import io.spike.api.secret.Validation;
import io.spike.api.text.ShellWord;
import io.spike.api.text.Utf8;
import io.spike.api.wire.BadMessageException;
import io.spike.api.wire.RawJson;
import io.spike.cli.command.Console;
import io.spike.cli.io.TextFile;
import io.spike.cli.line.CommandException;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** Reads keys and values from a JSON object, such as {@code spike secret get -f json} prints and Vault's command takes. */
public final class JsonFile {

  private JsonFile() {}

  /**
   * Returns the keys and UTF-8 values in file order. Numbers and booleans become strings.
   *
   * @param name of the file, {@code -} for standard input
   * @throws CommandException with the cause, never quoting a value
   */
  public static Map<String, byte[]> read(String name, Console console) throws CommandException {
    try (RawJson json = RawJson.of(readObject(name, console))) {
      Map<String, byte[]> values = new LinkedHashMap<>();
      for (Map.Entry<String, RawJson> member : json.members().entrySet()) {
        RawJson value = member.getValue();
        if (value.isObject() || value.isArray() || value.isNull())
          throw CommandException.usage(name + ": the value of '" + member.getKey()
              + "' is not a string, number or boolean; use --json FILE to keep nested values, or key=@FILE to store "
              + "a whole file under one key.");
        values.put(member.getKey(), Utf8.encode(value.text()));
      }
      return values;
    }
  }

  /** Returns the object as UTF-8 text without whitespace, which the caller wipes. Otherwise like {@link #read}. */
  public static byte[] readObject(String name, Console console) throws CommandException {
    byte[] text = Utf8.encode(TextFile.requireDecrypted(name, TextFile.read(name, console)));
    try (RawJson json = RawJson.parse(text)) {
      if (!json.isObject())
        throw CommandException.usage(name + ": expected a JSON object of keys and values.");
      Optional<String> conflict = json.conflictingName();
      if (conflict.isPresent())
        throw CommandException
            .usage(name + ": the key '" + conflict.get() + "' appears more than once with different values.");
      for (String key : json.members().keySet()) {
        String invalid = Validation.keyName(key);
        if (invalid != null)
          throw CommandException.usage(name + ": " + invalid + ".");
      }
      return json.bytes();
    } catch (BadMessageException e) {
      throw CommandException
          .usage(name + (e.line() > 0 ? ", line " + e.line() : "") + ": expected a JSON object of keys and values."
              + (name.contains(".env") ? " For a .env file, use --env-file " + ShellWord.of(name) + "." : ""));
    } finally {
      Arrays.fill(text, (byte) 0);
    }
  }
}
