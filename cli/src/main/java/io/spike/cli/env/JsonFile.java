package io.spike.cli.env;

import io.spike.api.file.FileFormat;
import io.spike.api.secret.Validation;
import io.spike.api.text.ShellWord;
import io.spike.api.text.Utf8;
import io.spike.api.wire.BadMessageException;
import io.spike.api.wire.RawJson;
import io.spike.cli.command.Console;
import io.spike.cli.io.TextFile;
import io.spike.cli.io.YamlToJson;
import io.spike.cli.line.CommandException;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Reads keys and values from a JSON object, such as {@code spike secret get -f json} prints, or from a YAML mapping. */
public final class JsonFile {

  private static final Set<String> VAULT_RESPONSE = Set.of("request_id", "lease_duration", "data");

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
    try (RawJson json = readJson(name, console)) {
      if (KubernetesSecret.isSecretOrList(json))
        throw CommandException.usage(name + ": is a Kubernetes manifest; for the keys of a Secret, "
            + FileFormat.JSON.advice() + ", or store the whole file with key=@FILE.");
      return json.bytes();
    }
  }

  static RawJson readJson(String name, Console console) throws CommandException {
    String text = TextFile.read(name, console);
    String advice = FileFormat.ofFileName(name).filter(format -> format != FileFormat.JSON)
        .map(format -> format == FileFormat.ENV
            ? " For a .env file, use --env-file " + ShellWord.of(name) + "."
            : " For this file, " + format.advice() + ".")
        .orElse(text.contains("{") ? " Check its quotes and commas, and remove comments and code fences." : "");
    return parse(name, text, "expected a JSON object of keys and values." + advice);
  }

  static RawJson readYaml(String name, Console console) throws CommandException {
    String text = TextFile.read(name, console);
    String json = YamlToJson.convertSecrets(name, text);
    // An encrypted .env file is one YAML scalar.
    if (!json.strip().startsWith("{"))
      TextFile.requireDecrypted(name, text);
    return parse(name, json, "expected a YAML mapping, with lines such as 'key: value'.");
  }

  private static RawJson parse(String name, String content, String expected) throws CommandException {
    byte[] text = Utf8.encode(TextFile.requireDecrypted(name, content));
    try (RawJson json = RawJson.parse(text)) {
      if (!json.isObject())
        throw CommandException.usage(name + ": " + expected);
      requireNoConflict(name, json);
      Map<String, RawJson> members = json.members();
      for (String key : members.keySet()) {
        String invalid = Validation.keyName(key);
        if (invalid != null)
          throw CommandException.usage(name + ": " + invalid + ".");
      }
      if (members.keySet().containsAll(VAULT_RESPONSE))
        throw CommandException.usage(name + ": is a whole response of Vault; pipe in only the secret, with "
            + "'vault kv get -format=json -field=data PATH'.");
      return RawJson.of(json.bytes());
    } catch (BadMessageException e) {
      throw CommandException.usage(name + (e.line() > 0 ? ", line " + e.line() : "") + ": " + expected);
    } finally {
      Arrays.fill(text, (byte) 0);
    }
  }

  private static void requireNoConflict(String name, RawJson json) throws CommandException {
    Optional<String> conflict = json.isObject() ? json.conflictingName() : Optional.empty();
    if (conflict.isPresent())
      throw CommandException
          .usage(name + ": the key '" + conflict.get() + "' appears more than once with different values.");
    if (!json.isObject() && !json.isArray())
      return;
    for (RawJson child : json.isObject() ? json.members().values() : json.elements()) {
      requireNoConflict(name, child);
    }
  }
}
