package io.spike.cli.importing;

import io.spike.api.wire.RawJson;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/** Lists and reads what the source has. What the token may not see is reported, because it may be anything. Not thread-safe. */
final class VaultListing {
  private final VaultApi source;
  private final ImportReport report;
  private final Set<String> unknownPaths = new HashSet<>();

  VaultListing(VaultApi source, ImportReport report) {
    this.source = source;
    this.report = report;
  }

  List<String> names(String folder) throws IOException, InterruptedException {
    try {
      return source.list(VaultApi.encodePath(folder));
    } catch (VaultApi.StatusException e) {
      reportUnknown(folder, e);
      return List.of();
    }
  }

  VaultFields fields(String path) throws IOException, InterruptedException {
    try {
      return VaultFields.of(source.read(VaultApi.encodePath(path)).orElse(RawJson.NULL));
    } catch (VaultApi.StatusException e) {
      reportUnknown(path, e);
      return VaultFields.NONE;
    }
  }

  /** For what an import can do without. */
  VaultFields fieldsIfPermitted(String path) throws IOException, InterruptedException {
    return new VaultListing(source, new ImportReport(true)).fields(path);
  }

  boolean mayHaveNames(String folder) throws IOException, InterruptedException {
    return namesIfPermitted(folder).map(names -> !names.isEmpty()).orElse(true);
  }

  /** Empty, without a report, if the token may not list the folder. */
  Optional<List<String>> namesIfPermitted(String folder) throws IOException, InterruptedException {
    VaultListing silent = new VaultListing(source, new ImportReport(true));
    return Optional.of(silent.names(folder)).filter(_ -> silent.isComplete(""));
  }

  /** The objects in a folder, by name. */
  SortedMap<String, VaultFields> objects(String folder) throws IOException, InterruptedException {
    SortedMap<String, VaultFields> objects = new TreeMap<>();
    for (String name : names(folder)) {
      objects.put(name, fields(folder + "/" + name));
    }
    return objects;
  }

  NavigableSet<String> secrets(VaultMount mount) throws IOException, InterruptedException {
    NavigableSet<String> secrets = new TreeSet<>();
    Deque<String> folders = new ArrayDeque<>(List.of(""));
    while (!folders.isEmpty()) {
      String folder = folders.pop();
      for (String name : names(mount.path() + (mount.versioned() ? "metadata/" : "") + folder)) {
        // Servers and proxies merge repeated slashes, so listing such a folder would never end.
        if (name.equals("/"))
          report.skip("folder " + mount.path() + folder + name, "Vault's API cannot address an empty path segment");
        else if (name.endsWith("/"))
          folders.push(folder + name);
        else
          secrets.add(folder + name);
      }
    }
    return secrets;
  }

  /** Whether the token could see all that was requested below this path so far. */
  boolean isComplete(String prefix) {
    return unknownPaths.stream().noneMatch(path -> path.startsWith(prefix));
  }

  private void reportUnknown(String path, VaultApi.StatusException e) throws VaultApi.StatusException {
    if (!e.isItemSpecific())
      throw e;
    if (unknownPaths.add(path))
      report.skip("contents of " + path, "unknown, because the source " + e.getMessage());
  }
}
