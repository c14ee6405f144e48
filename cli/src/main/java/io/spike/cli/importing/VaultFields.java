package io.spike.cli.importing;

import io.spike.api.wire.RawJson;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Finds the fields of a Vault policy or role that restrict access in a way that cannot be imported. Any field that is
 * set and not known to be harmless counts, because Vault keeps adding them.
 */
final class VaultFields {

  /** Go's zero values, as JSON. */
  private static final Set<String> UNSET = Set.of("null", "", "{}", "[]", "false", "0", "0001-01-01T00:00:00Z");

  private VaultFields() {}

  /** The names of the fields that are set, other than the {@code harmless} ones, sorted. */
  static List<String> findConditions(Map<String, RawJson> fields, Set<String> harmless) {
    return fields.entrySet().stream()
        .filter(field -> !harmless.contains(field.getKey()) && !UNSET.contains(field.getValue().text()))
        .map(Map.Entry::getKey).sorted().toList();
  }
}
