package io.spike.cli.importing;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.spike.api.wire.JsonOutput;
import io.spike.api.wire.RawJson;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The metadata of a secret that differs between Vault and this cluster: version limit, expiry, check-and-set and custom
 * metadata.
 *
 * @param news Vault's values of the differing fields
 * @param isHere whether the secret exists in this cluster, where its metadata may have been changed
 */
record VaultMetadata(SortedMap<String, RawJson> news, boolean isHere) {

  private static final String MAX_VERSIONS = "max_versions";
  private static final List<String> FIELDS = List.of("cas_required", "custom_metadata", "delete_version_after",
      MAX_VERSIONS);

  /**
   * @param there the secret's metadata in {@code mount}
   * @param ours its metadata in this cluster; empty if unknown
   */
  static VaultMetadata of(VaultMount mount, Map<String, RawJson> there, Map<String, RawJson> ours) {
    SortedMap<String, RawJson> news = new TreeMap<>();
    for (String name : FIELDS) {
      RawJson value = there.getOrDefault(name, RawJson.NULL);
      if (!isUsual(value)) {
        RawJson counts = name.equals(MAX_VERSIONS)
            ? RawJson.of(Long.toString(mount.keeps(there)).getBytes(UTF_8))
            : value;
        if (isNews(counts, ours.get(name))) {
          news.put(name, counts);
        }
      }
    }
    return new VaultMetadata(news, !ours.isEmpty());
  }

  /** Whether the source sets a value that this cluster does not have. */
  static boolean isNews(RawJson there, @Nullable RawJson ours) {
    return !isUsual(there) && (ours == null || !ours.text().equals(there.text()));
  }

  private static boolean isUsual(RawJson value) {
    return List.of("null", "{}", "0", "false", "0s").contains(value.text());
  }

  /** The metadata to write; empty if it is equal or the local metadata is kept. */
  String toWrite() {
    if (news.isEmpty() || isHere) {
      return "";
    }
    JsonOutput json = new JsonOutput().beginObject();
    news.forEach((name, value) -> json.name(name).raw(value));
    return new String(json.endObject().finish(), UTF_8);
  }

  /** The differences that are not imported, for the report, without custom metadata values; empty if none. */
  String staying() {
    return isHere
        ? news.entrySet().stream()
            .map(each -> each.getValue().isObject() ? each.getKey() : each.getKey() + "=" + each.getValue().text())
            .collect(Collectors.joining(", "))
        : "";
  }
}
