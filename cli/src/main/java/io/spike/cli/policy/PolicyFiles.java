package io.spike.cli.policy;

import io.spike.api.PutPolicyRequest;
import io.spike.cli.command.Console;
import io.spike.cli.config.kind.PolicyFields;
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
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Reads policies from YAML or JSON files, in Go SPIKE's format or as printed by {@code policy get} and
 * {@code policy list}.
 */
public final class PolicyFiles {

  private static final int MAX_BYTES = 1 << 20;
  private static final String STANDARD_INPUT = "-";

  private PolicyFiles() {}

  /** Returns at least one policy, by name. Errors, including duplicate names, name the file. */
  static SortedMap<String, PutPolicyRequest> read(Console console, List<String> sources) throws CommandException {
    SortedMap<String, PutPolicyRequest> policies = new TreeMap<>();
    for (String source : sources) {
      for (YamlFile.Mapping mapping : mappings(console, source)) {
        PutPolicyRequest policy = PolicyFields.parsePolicy(mapping.location(), mapping.fields());
        if (policies.put(policy.name(), policy) != null)
          throw CommandException
              .usage(mapping.location() + ": policy '" + policy.name() + "' is defined more than once.");
      }
    }
    if (policies.isEmpty())
      throw CommandException.usage(String.join(", ", sources) + ": no .yaml, .yml or .json files found.");
    return policies;
  }

  private static Collection<Path> files(Path path, String asGiven) throws CommandException {
    if (!Files.exists(path)) {
      throw CommandException.usage("Error reading policy file: [fs_file_open_failed] file " + asGiven
          + " does not exist");
    }
    if (!Files.isDirectory(path))
      return List.of(path);
    try {
      return FileTree.find(path, ".*\\.(yaml|yml|json)");
    } catch (IOException e) {
      throw unreadableError(path, e);
    }
  }

  private static List<YamlFile.Mapping> mappings(Console console, String source) throws CommandException {
    if (source.equals(STANDARD_INPUT))
      return YamlFile.mappings(source, TextFile.read(source, console), "a policy");
    List<YamlFile.Mapping> mappings = new ArrayList<>();
    for (Path file : files(console.directory().resolve(source), source)) {
      try {
        long size = Files.size(file);
        if (size > MAX_BYTES)
          throw CommandException
              .usage(file + ": a policy file must be at most " + MAX_BYTES + " bytes, not " + size + ".");
      } catch (IOException e) {
        throw unreadableError(file, e);
      }
      mappings.addAll(YamlFile.mappings(file.toString(), TextFile.read(file, file.toString()), "a policy"));
    }
    return mappings;
  }

  private static CommandException unreadableError(Path file, IOException e) {
    return new CommandException(ExitCode.USAGE, "Error reading policy file: " + file + ": " + e.getMessage());
  }

}
