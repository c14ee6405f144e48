package io.spike.cli.config.file;

import io.spike.cli.command.Console;
import io.spike.cli.config.kind.Kinds;
import io.spike.cli.config.model.ConfigObject;
import io.spike.cli.config.model.Configuration;
import io.spike.cli.config.model.ObjectKind;
import io.spike.cli.config.model.Values;
import io.spike.cli.io.FileTree;
import io.spike.cli.io.TextFile;
import io.spike.cli.io.YamlFile;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/** Reads a configuration from YAML and JSON files. */
public final class ConfigReader {

  private static final int MAX_BYTES = 64 << 20;

  private final Configuration configuration = new Configuration();
  private final List<String> errors = new ArrayList<>();

  private ConfigReader() {}

  /**
   * Returns at least one object, or throws with the first error of each invalid one.
   *
   * @param sources files and directories; {@code -} for standard input
   */
  public static Configuration read(List<String> sources, Console console) throws CommandException {
    ConfigReader reader = new ConfigReader();
    for (String source : sources) {
      for (String file : files(source, console)) {
        reader.readFile(file, console);
      }
    }
    if (!reader.errors.isEmpty())
      throw new CommandException(ExitCode.USAGE, "Nothing was changed: the configuration is invalid.", reader.errors);
    return reader.configuration;
  }

  private static List<String> files(String source, Console console) throws CommandException {
    Path directory = console.directory().resolve(source);
    if (source.equals("-") || !Files.isDirectory(directory))
      return List.of(source);
    try {
      Collection<Path> files = FileTree.find(directory, "(?is).*\\.(yaml|yml|json)");
      if (files.isEmpty())
        throw CommandException.usage(source + ": no .yaml, .yml or .json files found.");
      return files.stream().map(file -> Path.of(source).resolve(directory.relativize(file)).toString()).toList();
    } catch (IOException e) {
      throw CommandException.usage("the directory '" + source + "' cannot be read: " + e.getMessage() + ".");
    }
  }

  private void readFile(String file, Console console) {
    try {
      YamlFile.mappings(file, TextFile.read(file, console, MAX_BYTES), "a configuration object")
          .forEach(this::readObject);
    } catch (CommandException e) {
      errors.add(String.valueOf(e.getMessage()));
    }
  }

  private void readObject(YamlFile.Mapping mapping) {
    Values values = new Values(mapping.fields());
    try {
      ObjectKind kind = Kinds.find(values.text("kind"))
          .orElseThrow(
              () -> CommandException.usage(mapping.location() + ": kind must be one of: " + Kinds.names() + "."));
      // An unset variable in a template must not turn a tenant's object into a system object.
      if ("".equals(mapping.fields().get("tenant")))
        throw CommandException.usage(mapping.location() + ": tenant is empty; omit it for the system tenant.");
      configuration.add(ConfigObject.of(kind, values.without("kind"), mapping.location()));
    } catch (CommandException e) {
      errors.add(String.valueOf(e.getMessage()));
    }
  }
}
