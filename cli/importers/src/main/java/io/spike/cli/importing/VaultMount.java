package io.spike.cli.importing;

import io.spike.api.wire.RawJson;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A KV mount in Vault.
 *
 * @param path ends with a slash
 * @param folder its folder in the destination tenant; empty for the whole tenant
 * @param versioned whether it is KV version 2
 * @param settings the mount's configuration; empty if unset or unknown
 */
record VaultMount(String path, String folder, boolean versioned, Map<String, RawJson> settings) {

  static final String DEFAULT_PATH = "secret/";
  private static final String MAX_VERSIONS = "max_versions";
  private static final long DEFAULT_MAX_VERSIONS = 10;
  /** The largest version limit that this cluster supports. */
  private static final long MAX_VERSIONS_LIMIT = 10_000;

  /** Parses an entry of {@code sys/mounts}, without settings; empty if it is not a KV engine. */
  static Optional<VaultMount> of(String path, RawJson json) {
    RawJson type = json.isObject() ? json.members().get("type") : null;
    if (type == null || !Set.of("kv", "generic").contains(type.text())) {
      return Optional.empty();
    }
    RawJson options = json.members().getOrDefault("options", RawJson.NULL);
    return Optional.of(new VaultMount(path, path, options.isObject() && options.members().containsKey("version")
        && options.members().get("version").text().equals("2"), Map.of()));
  }

  VaultMount withFolder(String newFolder) {
    return new VaultMount(path, newFolder, versioned, settings);
  }

  VaultMount withSettings(Map<String, RawJson> newSettings) {
    return new VaultMount(path, folder, versioned, newSettings);
  }

  /** A secret's path in the destination tenant. */
  String targetPath(String name) {
    return folder + name;
  }

  /** A secret's version limit in Vault: the larger of its own and the mount's. */
  long maxVersions(Map<String, RawJson> metadata) {
    long configured = Math.max(maxVersionsField(metadata), maxVersionsField(settings));
    return configured == 0 ? DEFAULT_MAX_VERSIONS : Math.min(configured, MAX_VERSIONS_LIMIT);
  }

  private static long maxVersionsField(Map<String, RawJson> json) {
    RawJson value = json.getOrDefault(MAX_VERSIONS, RawJson.NULL);
    return value.isNull() ? 0 : Long.parseLong(value.text());
  }
}
