package io.spike.cli.run;

import io.spike.api.text.Template;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What to deliver.
 *
 * @param imports the secrets and folders whose keys all become variables, in order
 * @param variables those that the command line names
 * @param overrides from the local {@code .env} file
 * @param files by destination
 * @param moved keys that are delivered whole under another name or as a file, and so are left out of the imports
 * @param convertsNames whether imported keys are converted to conventional names
 * @param expands whether references within values are filled
 */
record Selection(List<Import> imports, SequencedMap<String, Template> variables, Map<String, String> overrides,
    SequencedMap<String, Template> files, Set<KeyReference> moved, boolean convertsNames, boolean expands) {

  /** @param path ends with a slash for a folder */
  record Import(String path, String prefix) {

    boolean isFolder() {
      return path.endsWith("/");
    }

    boolean contains(String secret) {
      return isFolder() ? secret.startsWith(path) : secret.equals(path);
    }
  }

  /** The keys that are named with their path. A stored value cannot add to them. */
  Set<KeyReference> namedKeys() {
    return Stream.concat(variables.values().stream(), files.values().stream())
        .flatMap(template -> template.names().stream()).map(KeyReference::parse).filter(Objects::nonNull)
        .collect(Collectors.toCollection(LinkedHashSet::new));
  }

  List<String> folders() {
    return imports.stream().filter(Import::isFolder).map(Import::path).distinct().toList();
  }

  /** The secrets that must exist. */
  Set<String> namedSecrets() {
    return Stream.concat(imports.stream().filter(each -> !each.isFolder()).map(Import::path),
        namedKeys().stream().map(KeyReference::path)).collect(Collectors.toCollection(LinkedHashSet::new));
  }

  boolean importsAllOf(String secret) {
    return imports.stream().anyMatch(each -> each.contains(secret));
  }

  /** Equal for selections that need the same values. */
  String describeSources() {
    return Stream.concat(imports.stream().map(Import::path), namedKeys().stream().map(KeyReference::toString))
        .distinct().sorted().collect(Collectors.joining("\n"));
  }
}
