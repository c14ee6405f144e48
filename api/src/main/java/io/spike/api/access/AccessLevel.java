package io.spike.api.access;

import io.spike.api.secret.TransitPaths;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** What a grant allows. The constants are ordered so that the first one that allows a request is the narrowest. */
public enum AccessLevel {

  READER("read and list", List.of("read", "list"), List.of()),

  PROPOSER("write new versions, but not read, list or delete", List.of("put"), List.of()), EDITOR(
      "read, change, delete and undelete, but not destroy", List.of("read", "list", "put", "delete", "undelete"),
      List.of()),

  ENCRYPTER("encrypt", List.of(), List.of("read", "encrypt", "datakey/wrapped")),

  USER("encrypt and decrypt", List.of(),
      List.of("read", "encrypt", "datakey/wrapped", "decrypt", "rewrap", "datakey/plaintext")),

  OWNER("use, change, configure and destroy", List.of("read", "list", "write"),
      List.of("read", "encrypt", "datakey/wrapped", "decrypt", "rewrap", "datakey/plaintext", "manage")),

  ROTATOR("use, change, configure, destroy and rotate", List.of("read", "list", "write", "execute"), List.of());

  private final String description;
  @SuppressWarnings("ImmutableEnumChecker") // From List.of.
  private final List<String> permissions;
  @SuppressWarnings("ImmutableEnumChecker") // From List.of.
  private final List<String> transitActions;

  AccessLevel(String description, List<String> permissions, List<String> transitActions) {
    this.description = description;
    this.permissions = permissions;
    this.transitActions = transitActions;
  }

  public static Optional<AccessLevel> find(String wire) {
    return Arrays.stream(values()).filter(level -> level.wire().equals(wire)).findFirst();
  }

  public static String[] wireNames() {
    return Arrays.stream(values()).map(AccessLevel::wire).toArray(String[]::new);
  }

  /** The name in requests, commands and files. */
  public String wire() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** What its holder can do, as verbs. */
  public String description() {
    return description;
  }

  /** The permissions on a secret or folder; empty if the level is only for transit keys. */
  public List<String> permissions() {
    return permissions;
  }

  /** The actions of {@link TransitPaths#policyPath}; empty if the level is only for secrets. */
  public List<String> transitActions() {
    return transitActions;
  }
}
