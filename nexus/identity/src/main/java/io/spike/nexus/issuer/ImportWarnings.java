package io.spike.nexus.issuer;

import io.spike.api.Issuer;
import io.spike.api.IssuerRole;
import io.spike.api.IssuerWarning;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds the access that outlives its revocation in an issuer that was imported from Vault below feature level 7. Imported
 * roles are recognized by the form of their SPIFFE IDs, which also survives an export or a tenant move.
 */
record ImportWarnings(Issuer issuer) {
  private static final Pattern IMPORTED_ID = Pattern
      .compile("spiffe://[^/]+(/tenant/[^/]+)?/vault/[^/]+/(?<role>[^/{]+)/\\{.*");
  private static final Map<String, Function<IssuerRole, Object>> ROLE_FIELDS = Map.of(
      "spiffeId", IssuerRole::spiffeId,
      "boundClaims", IssuerRole::boundClaims,
      "groupsClaim", IssuerRole::groupsClaim,
      "groupsFilter", IssuerRole::groupsFilter,
      "tokenType", IssuerRole::tokenType,
      "ttlSeconds", IssuerRole::ttlSeconds,
      "maxTtlSeconds", IssuerRole::maxTtlSeconds,
      "tokenCreation", IssuerRole::canCreateTokens);

  List<IssuerWarning> find() {
    return findCopiedDefaultRole().stream().toList();
  }

  /** The name that the role had in Vault; empty unless it is an imported role for JWTs. */
  private static Optional<String> nameInVault(IssuerRole role) {
    Matcher id = IMPORTED_ID.matcher(role.spiffeId());
    return id.matches() ? Optional.of(id.group("role")) : Optional.empty();
  }

  /** The name of the role that the role 'default' is a copy of. */
  private Optional<String> originalOfDefaultRole() {
    return issuer.findRole(IssuerRole.DEFAULT).flatMap(ImportWarnings::nameInVault)
        .filter(original -> !original.equals(IssuerRole.DEFAULT));
  }

  /** Like {@link #originalOfDefaultRole}, but only if that role exists and has the same settings. */
  Optional<String> equalOriginalOfDefaultRole() {
    return originalOfDefaultRole().flatMap(issuer::findRole)
        .filter(original -> differencesFromDefaultRole(original).isEmpty()).map(IssuerRole::name);
  }

  private List<String> differencesFromDefaultRole(IssuerRole original) {
    IssuerRole copy = issuer.findRole(IssuerRole.DEFAULT).orElseThrow();
    return ROLE_FIELDS.entrySet().stream()
        .filter(field -> !field.getValue().apply(copy).equals(field.getValue().apply(original)))
        .map(Map.Entry::getKey).sorted().toList();
  }

  private Optional<IssuerWarning> findCopiedDefaultRole() {
    return originalOfDefaultRole()
        .map(original -> new IssuerWarning(issuer.name(), IssuerWarning.COPIED_DEFAULT_ROLE, describeCopyOf(original)));
  }

  private String describeCopyOf(String original) {
    String delete = command("role delete", " default", "");
    IssuerRole role = issuer.findRole(original).orElse(null);
    if (role == null) {
      return "role '" + original + "' is deleted, but its logins and tokens continue through its copy 'default'; to end"
          + " them, run " + delete;
    }
    List<String> differences = differencesFromDefaultRole(role);
    return "role 'default' is a copy of role '" + original + "', so logins and tokens continue through it when '"
        + original + "' is changed or deleted; "
        + (differences.isEmpty()
            ? ""
            : "they differ in " + String.join(", ", differences) + ", so first give '" + original
                + "' the settings that you want to keep; then ")
        + "run "
        + (issuer.defaultRole().isEmpty() ? command("issuer update", "", " --default-role " + original) + " and " : "")
        + delete;
  }

  private String command(String verb, String argument, String flags) {
    return "'spike auth " + verb + " " + issuer.name() + argument
        + (issuer.tenant().isEmpty() ? "" : " --tenant " + issuer.tenant()) + flags + "'";
  }
}
