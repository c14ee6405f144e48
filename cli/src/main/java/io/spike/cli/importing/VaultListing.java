package io.spike.cli.importing;

import io.spike.api.wire.RawJson;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Reads the source's configuration. What the token may not see is reported, because it may be anything. */
record VaultListing(VaultApi source, ImportReport report) {

  List<String> names(String folder) throws IOException, InterruptedException {
    try {
      return source.list(VaultApi.encodePath(folder));
    } catch (VaultApi.StatusException e) {
      reportUnknown(folder, e);
      return List.of();
    }
  }

  Map<String, RawJson> fields(String path) throws IOException, InterruptedException {
    try {
      return source.read(VaultApi.encodePath(path)).orElse(RawJson.NULL).members();
    } catch (VaultApi.StatusException e) {
      reportUnknown(path, e);
      return Map.of();
    }
  }

  /** The entries of {@code sys/mounts} or {@code sys/auth}: the type at each path, without a namespace's prefix. */
  Map<String, String> types(String table) throws IOException, InterruptedException {
    Map<String, String> types = new TreeMap<>();
    fields(table).forEach((path, entry) -> {
      if (entry.isObject())
        types.put(path, VaultRoles.text(entry.members(), "type").replaceFirst("^ns_", ""));
    });
    return types;
  }

  private void reportUnknown(String path, VaultApi.StatusException e) throws VaultApi.StatusException {
    if (!e.isItemSpecific())
      throw e;
    report.skip("contents of " + path, "unknown, because the source " + e.getMessage());
  }
}
