package io.spike.cli.importing;

import io.spike.api.wire.RawJson;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/** The fields of an object in Vault's configuration. An absent or null field reads as empty. */
record VaultFields(Map<String, RawJson> members) {
  static final VaultFields NONE = new VaultFields(Map.of());

  /** Go's zero values, as JSON. */
  private static final Set<String> UNSET = Set.of("null", "", "{}", "[]", "false", "0", "0001-01-01T00:00:00Z");

  static VaultFields of(RawJson json) {
    return json.isObject() ? new VaultFields(new TreeMap<>(json.members())) : NONE;
  }

  boolean isEmpty() {
    return members.isEmpty();
  }

  Set<String> names() {
    return members.keySet();
  }

  String text(String name) {
    return value(name).isNull() ? "" : value(name).text();
  }

  boolean isTrue(String name) {
    return text(name).equals("true");
  }

  long number(String name) {
    return text(name).isEmpty() ? 0 : Long.parseLong(text(name));
  }

  /** Reads a list or a single value. */
  List<String> texts(String name) {
    if (value(name).isArray())
      return value(name).elements().stream().map(RawJson::text).toList();
    return text(name).isEmpty() ? List.of() : List.of(text(name));
  }

  VaultFields object(String name) {
    return of(value(name));
  }

  List<VaultFields> objects(String name) {
    return value(name).isArray() ? value(name).elements().stream().map(VaultFields::of).toList() : List.of();
  }

  /** The fields that may restrict access. Any that is set and not {@code known} counts, because Vault keeps adding them. */
  List<String> findConditions(Predicate<String> known) {
    return names().stream().filter(name -> !known.test(name) && !UNSET.contains(text(name))).toList();
  }

  private RawJson value(String name) {
    return members.getOrDefault(name, RawJson.NULL);
  }
}
