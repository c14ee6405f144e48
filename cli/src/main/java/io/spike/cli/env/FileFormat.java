package io.spike.cli.env;

import io.spike.api.SecretValues;
import io.spike.api.wire.RawJson;
import io.spike.api.wire.ValuesJson;
import io.spike.cli.command.Console;
import io.spike.cli.line.CommandException;
import java.util.Arrays;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** The formats of {@code spike secret put --file}. A Kubernetes Secret is a JSON or YAML file. */
public enum FileFormat {
  PROPERTIES(".*\\.properties"), JSON(".*\\.json"), YAML(".*\\.ya?ml"),
  /** Last, because {@code .env.yaml} is YAML. */
  ENV(".*\\.env(\\.[^/]*)?");

  public static final String FILE_FLAG = "--file";
  public static final String FORMAT_FLAG = "--file-format";

  private final Pattern fileNames;

  FileFormat(String fileNames) {
    this.fileNames = Pattern.compile(fileNames, Pattern.CASE_INSENSITIVE);
  }

  /** @param format empty to take it from the file's name */
  public static FileFormat of(String format, String file) throws CommandException {
    String choices = "env, properties, json or yaml.";
    if (format.isEmpty())
      return ofFileName(file).orElseThrow(
          () -> CommandException
              .usage(file + ": the name does not show the format; add " + FORMAT_FLAG + " " + choices));
    return Arrays.stream(values()).filter(each -> each.label().equals(format)).findFirst()
        .orElseThrow(() -> CommandException.usage(FORMAT_FLAG + " must be " + choices));
  }

  static Optional<FileFormat> ofFileName(String file) {
    return Arrays.stream(values()).filter(each -> each.fileNames.matcher(file).matches()).findFirst();
  }

  private String label() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** The next step for a file in this format that was given to another flag. */
  String advice() {
    return "use 'spike secret put PATH " + FILE_FLAG + " FILE " + FORMAT_FLAG + " " + label() + "'";
  }

  /**
   * Returns a JSON object with at least one key, which the caller wipes.
   *
   * @param name of the file, {@code -} for standard input
   */
  public byte[] read(String name, Console console) throws CommandException {
    return switch (this) {
      case ENV -> toJson(EnvFile.readAnyName(name, console));
      case PROPERTIES -> toJson(PropertiesFile.read(name, console));
      case JSON -> unwrap(name, JsonFile.readJson(name, console), console);
      case YAML -> unwrap(name, JsonFile.readYaml(name, console), console);
    };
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
