package io.spike.cli.importing;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.spike.api.wire.JsonOutput;
import io.spike.api.wire.RawJson;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The metadata of a secret that differs between Vault and this cluster: version limit, expiry, check-and-set and custom
 * metadata.
 *
 * @param differences Vault's values of the differing fields
 * @param existsInTarget whether the secret exists in this cluster, where its metadata may have been changed
 */
record VaultMetadataDiff(SortedMap<String, RawJson> differences, boolean existsInTarget) {

  private static final String MAX_VERSIONS = "max_versions";
  private static final List<String> FIELDS = List.of("cas_required", "custom_metadata", "delete_version_after",
      MAX_VERSIONS);

  /**
   * @param source the secret's metadata in {@code mount}
   * @param target its metadata in this cluster; empty if unknown
   */
  static VaultMetadataDiff of(VaultMount mount, Map<String, RawJson> source, Map<String, RawJson> target) {
    SortedMap<String, RawJson> differences = new TreeMap<>();
    for (String name : FIELDS) {
      RawJson value = source.getOrDefault(name, RawJson.NULL);
      if (!isDefault(value)) {
        RawJson effective = name.equals(MAX_VERSIONS)
            ? RawJson.of(Long.toString(mount.maxVersions(source)).getBytes(UTF_8))
            : value;
        if (differs(effective, target.get(name))) {
          differences.put(name, effective);
        }
      }
    }
    return new VaultMetadataDiff(differences, !target.isEmpty());
  }

  /** Also those that only this cluster sets, unless to the value of the source's mount. */
  static Set<String> differingFields(VaultMount mount, Map<String, RawJson> source, Map<String, RawJson> target) {
    Set<String> fields = new TreeSet<>(of(mount, source, target).differences.keySet());
    FIELDS.stream().filter(name -> isDefault(source.getOrDefault(name, RawJson.NULL))
        && !isDefault(target.getOrDefault(name, RawJson.NULL)))
        .filter(name -> differs(target.getOrDefault(name, RawJson.NULL), mount.settings().get(name)))
        .forEach(fields::add);
    return fields;
  }

  /** Whether the source sets a value that this cluster does not have. */
  static boolean differs(RawJson source, @Nullable RawJson target) {
    return !isDefault(source) && (target == null || !target.text().equals(source.text()));
  }

  private static boolean isDefault(RawJson value) {
    return List.of("null", "{}", "0", "false", "0s").contains(value.text());
  }

  /** The metadata to write; empty if it is equal or the local metadata is kept. */
  String jsonToWrite() {
    if (differences.isEmpty() || existsInTarget) {
      return "";
    }
    JsonOutput json = new JsonOutput().beginObject();
    differences.forEach((name, value) -> json.name(name).raw(value));
    return new String(json.endObject().finish(), UTF_8);
  }

  /** The differences that are not imported, for the report, without custom metadata values; empty if none. */
  String unappliedFields() {
    return existsInTarget
        ? differences.entrySet().stream()
            .map(each -> each.getValue().isObject() ? each.getKey() : each.getKey() + "=" + each.getValue().text())
            .collect(Collectors.joining(", "))
        : "";
  }
}
