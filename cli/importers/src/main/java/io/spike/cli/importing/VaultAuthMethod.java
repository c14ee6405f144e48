package io.spike.cli.importing;

import java.util.List;

/**
 * An auth method as the source describes it.
 *
 * @param name its path, without the final slash
 * @param entry from {@code sys/auth}
 * @param effectiveTuning with the server's defaults; empty if the token may not read it
 */
record VaultAuthMethod(String name, VaultFields entry, VaultFields effectiveTuning) {
  /** Its own setting, or the server's if that is shorter than {@code usual}; otherwise 0. */
  long lifetime(String setting, long usual) {
    long own = entry.object("config").number(setting);
    return own == 0 && effectiveTuning.number(setting) < usual ? effectiveTuning.number(setting) : own;
  }

  String type() {
    return VaultScope.typeOf(entry);
  }

  String accessor() {
    return entry.text("accessor");
  }

  String path(String rest) {
    return "auth/" + name + "/" + rest;
  }

  /** Where it keeps its roles or users; none for an unknown type. */
  List<String> roleFolders() {
    return switch (type()) {
      case "cert" -> List.of("certs");
      case "token" -> List.of("roles");
      case "userpass", "radius" -> List.of("users");
      case "ldap", "okta" -> List.of("users", "groups");
      case "approle", "jwt", "oidc", "kubernetes", "aws", "azure", "gcp" -> List.of("role");
      default -> List.of();
    };
  }

  /** The start of the templates that refer to its aliases. */
  String aliasTemplate() {
    return "identity.entity.aliases." + accessor() + ".";
  }
}
