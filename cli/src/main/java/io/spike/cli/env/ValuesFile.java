package io.spike.cli.env;

import io.spike.api.SecretValues;
import io.spike.api.file.DotenvParser;
import io.spike.api.file.FileFormat;
import io.spike.api.file.InvalidFileException;
import io.spike.api.text.Utf8;
import io.spike.api.wire.RawJson;
import io.spike.api.wire.ValuesJson;
import io.spike.cli.command.Console;
import io.spike.cli.io.TextFile;
import io.spike.cli.line.CommandException;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;

/** Reads a secret's keys and values from a file in any {@link FileFormat}. */
public final class ValuesFile {

  private ValuesFile() {}

  /**
   * Returns a JSON object with at least one key, which the caller wipes.
   *
   * @param name of the file, {@code -} for standard input
   * @param format empty to take it from the file's name
   */
  public static byte[] read(String name, String format, Console console) throws CommandException {
    return switch (formatOf(name, format)) {
      case ENV -> toJson(parseEnv(name, console));
      case PROPERTIES -> toJson(PropertiesFile.read(name, console));
      case JSON -> unwrap(name, JsonFile.readJson(name, console), console);
      case YAML -> unwrap(name, JsonFile.readYaml(name, console), console);
    };
  }

  /** The UTF-8 values of a {@code .env} file, in file order. */
  public static Map<String, byte[]> readEnv(String name, Console console) throws CommandException {
    try {
      DotenvParser.requireName(name);
    } catch (InvalidFileException e) {
      throw TextFile.usageError(e);
    }
    return parseEnv(name, console);
  }

  private static Map<String, byte[]> parseEnv(String name, Console console) throws CommandException {
    Map<String, byte[]> bytes = new LinkedHashMap<>();
    try {
      DotenvParser.parse(name, TextFile.read(name, console), console::notice)
          .forEach((key, value) -> bytes.put(key, Utf8.encode(value)));
    } catch (InvalidFileException e) {
      throw TextFile.usageError(e);
    }
    return bytes;
  }

  private static FileFormat formatOf(String file, String format) throws CommandException {
    String choices = "env, properties, json or yaml.";
    if (format.isEmpty())
      return FileFormat.ofFileName(file).orElseThrow(() -> CommandException
          .usage(file + ": the name does not show the format; add " + FileFormat.FORMAT_FLAG + " " + choices));
    return Arrays.stream(FileFormat.values()).filter(each -> each.label().equals(format)).findFirst()
        .orElseThrow(() -> CommandException.usage(FileFormat.FORMAT_FLAG + " must be " + choices));
  }

  private static byte[] unwrap(String name, RawJson document, Console console) throws CommandException {
    try (document) {
      if (KubernetesSecret.isManifest(document))
        return toJson(KubernetesSecret.read(name, document, console));
      if (document.members().isEmpty())
        throw CommandException.usage(name + ": contains no keys.");
      return document.bytes();
    }
  }

  private static byte[] toJson(Map<String, byte[]> keys) {
    try (SecretValues values = SecretValues.owning(keys)) {
      return ValuesJson.encode(values);
    }
  }
}
