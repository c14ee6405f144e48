package io.spike.cli.policy;

import io.spike.api.PutPolicyRequest;
import io.spike.cli.command.Console;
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
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Reads policies from YAML or JSON files, in Go SPIKE's format or as printed by {@code policy get} and
 * {@code policy list}.
 */
public final class PolicyFiles {

  private static final int MAX_BYTES = 1 << 20;
  private static final String STANDARD_INPUT = "-";
  /** By lowercase spelling: Go SPIKE prints lowercase names in YAML, and misspells one in JSON. */
  private static final Map<String, String> FIELDS = Map.of("name", "name", "spiffeidpattern", "spiffeidPattern",
      "spiffiedpattern", "spiffeidPattern", "pathpattern", "pathPattern", "permissions", "permissions", "group",
      "group", "excludepatterns", "excludePatterns");
  /** Server-set or descriptive fields, which do not affect what a policy allows. */
  private static final Set<String> IGNORED_FIELDS = Set.of("id", "createdat", "updatedat", "version", "idregex",
      "pathregex", "description");

  private PolicyFiles() {}

  /** Returns at least one policy, by name. Errors, including duplicate names, name the file. */
  static SortedMap<String, PutPolicyRequest> read(Console console, List<String> sources) throws CommandException {
    SortedMap<String, PutPolicyRequest> policies = new TreeMap<>();
    for (String source : sources) {
      for (YamlFile.Mapping mapping : mappings(console, source)) {
        PutPolicyRequest policy = parsePolicy(mapping.location(), mapping.fields());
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

  /** Builds a policy from these fields; errors name {@code file} and the field. */
  public static PutPolicyRequest parsePolicy(String file, Map<?, ?> given) throws CommandException {
    Map<String, @Nullable Object> fields = new HashMap<>();
    for (Map.Entry<?, ?> entry : given.entrySet()) {
      String spelling = String.valueOf(entry.getKey()).toLowerCase(Locale.ROOT);
      if (IGNORED_FIELDS.contains(spelling))
        continue;
      String field = FIELDS.get(spelling);
      if (field == null)
        throw CommandException.usage(file + ": unknown field '" + entry.getKey()
            + "'; a policy has name, spiffeidPattern, pathPattern and permissions. It can also have excludePatterns.");
      if (fields.put(field, entry.getValue()) != null)
        throw CommandException.usage(file + ": " + field + " is given twice, in different spellings; keep only one.");
    }
    return PolicyArguments.validatePolicy(text(file, fields, "name"), grantee(file, fields),
        text(file, fields, "pathPattern"), permissions(file, fields), exclusions(file, fields), file + ": ");
  }

  private static String grantee(String file, Map<?, ?> fields) throws CommandException {
    if (!fields.containsKey("group"))
      return text(file, fields, "spiffeidPattern");
    if (fields.containsKey("spiffeidPattern"))
      throw CommandException.usage(file + ": a policy has either group or spiffeidPattern; write one policy for each.");
    return PolicyArguments.GROUP_PREFIX + text(file, fields, "group");
  }

  private static String text(String file, Map<?, ?> fields, String field) throws CommandException {
    if (fields.get(field) instanceof String text && !text.isEmpty())
      return text;
    throw CommandException.usage(file + ": " + field + " must be a non-empty string.");
  }

  private static List<String> permissions(String file, Map<?, ?> fields) throws CommandException {
    if (fields.get("permissions") instanceof List<?> list && !list.isEmpty()) {
      List<String> words = new ArrayList<>();
      list.forEach(word -> words.add(String.valueOf(word)));
      return words;
    }
    throw CommandException.usage(file + ": permissions must be a non-empty list.");
  }

  private static List<String> exclusions(String file, Map<?, ?> fields) throws CommandException {
    if (!fields.containsKey("excludePatterns"))
      return List.of();
    if (fields.get("excludePatterns") instanceof List<?> list && list.stream().allMatch(String.class::isInstance))
      return list.stream().map(String.class::cast).toList();
    throw CommandException.usage(file + ": excludePatterns must be a list of strings.");
  }
}
