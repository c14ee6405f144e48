package io.spike.cli.importing;

import io.spike.api.wire.RawJson;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Where secrets are in a Vault.
 *
 * @param path ends with a slash
 * @param versioned whether its engine is of version 2
 * @param settings what it says of all its secrets; empty where it says nothing, or that is not known
 */
record VaultMount(String path, boolean versioned, Map<String, RawJson> settings) {

  private static final String MAX_VERSIONS = "max_versions";
  private static final long USUALLY_KEPT = 10;
  /** More cannot be said here. */
  private static final long MAX_KEPT = 10_000;

  /** What {@code sys/mounts} says of a path, without settings yet; empty where that is no key-value engine. */
  static Optional<VaultMount> of(String path, RawJson said) {
    RawJson type = said.isObject() ? said.members().get("type") : null;
    if (type == null || !Set.of("kv", "generic").contains(type.text())) {
      return Optional.empty();
    }
    RawJson options = said.members().getOrDefault("options", RawJson.NULL);
    return Optional.of(new VaultMount(path, options.isObject() && options.members().containsKey("version")
        && options.members().get("version").text().equals("2"), Map.of()));
  }

  VaultMount with(Map<String, RawJson> known) {
    return new VaultMount(path, versioned, known);
  }

  /** What names there become here: those of {@code secret/} stay, others keep their mount as a folder. */
  String placeOf(String name) {
    return path.equals("secret/") ? name : path + name;
  }

  /** How many versions a secret keeps there: the larger number counts, of its own metadata and of the mount. */
  long keeps(Map<String, RawJson> metadata) {
    long said = Math.max(number(metadata), number(settings));
    return said == 0 ? USUALLY_KEPT : Math.min(said, MAX_KEPT);
  }

  private static long number(Map<String, RawJson> said) {
    RawJson value = said.getOrDefault(MAX_VERSIONS, RawJson.NULL);
    return value.isNull() ? 0 : Long.parseLong(value.text());
  }
}
