package io.spike.cli.importing;

import io.spike.api.access.EscapedIds;
import java.util.List;
import java.util.function.Function;

/** The claim values that an imported policy captures from a SPIFFE ID and compares with a segment of a path. */
enum CapturedValues {
  /** The values that escaping leaves unchanged. */
  PLAIN("[A-Za-z0-9.-]+", "letters, digits, '.' and '-'"),
  /** Omits the characters that are separators or wildcards in Vault's paths. */
  ESCAPED("(?:[A-Za-z0-9.-]|_5f|_40)+", "letters, digits, '.', '-', '_' and '@'");

  final String idPattern;
  final String description;

  CapturedValues(String idPattern, String description) {
    this.idPattern = idPattern;
    this.description = description;
  }

  /** All that the role's logins need. Kubernetes allows only plain names. */
  static CapturedValues neededBy(VaultRole role) {
    return role.method().type().equals("kubernetes") ? PLAIN : ESCAPED;
  }

  /** Chooses for each role. A role keeps the choice of an earlier import, whose policies would otherwise count as revoked. */
  static Function<VaultRole, CapturedValues> choose(VaultPolicies source, ImportedPolicies existing) {
    boolean hasTemplates = source.rulesInScope(source.all().keySet()).stream()
        .anyMatch(rule -> !rule.templates().isEmpty());
    if (!hasTemplates)
      return _ -> PLAIN;
    List<String> plainIds = existing.all().map(policy -> policy.values().text("spiffeidPattern"))
        .filter(ids -> ids.contains(PLAIN.idPattern)).distinct().toList();
    return role -> plainIds.stream().anyMatch(ids -> ids.startsWith("^" + role.ids().startPattern() + "/"))
        ? PLAIN
        : neededBy(role);
  }

  boolean includes(String value) {
    return EscapedIds.escape(value).matches(idPattern);
  }

  /** Adds the filter that the variables of a path pattern need with this ID pattern. */
  static String addFilters(String idPattern, String pathPattern) {
    return idPattern.contains(ESCAPED.idPattern) ? pathPattern.replace("}}", "|unescape}}") : pathPattern;
  }

  static String removeFilters(String pathPattern) {
    return pathPattern.replace("|unescape}}", "}}");
  }
}
