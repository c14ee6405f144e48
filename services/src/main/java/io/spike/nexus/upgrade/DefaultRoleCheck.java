package io.spike.nexus.upgrade;

import io.spike.api.Issuer;
import io.spike.api.IssuerRole;
import io.spike.api.IssuerWarning;
import io.spike.api.UpgradeFinding;
import io.spike.nexus.issuer.CopiedDefaultRoles;
import io.spike.store.cluster.FeatureLevel;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** Describes which logins end when {@link CopiedDefaultRoles} deletes an issuer's copied role 'default'. */
record DefaultRoleCheck(String tenant, int level, Issuer issuer) {

  private static final String RULE = "issuer-" + IssuerWarning.COPIED_DEFAULT_ROLE;
  private static final Map<String, Function<IssuerRole, Object>> FIELDS = Map.of(
      "spiffeId", IssuerRole::spiffeId,
      "boundClaims", IssuerRole::boundClaims,
      "groupsClaim", IssuerRole::groupsClaim,
      "groupsFilter", IssuerRole::groupsFilter,
      "tokenType", IssuerRole::tokenType,
      "ttlSeconds", IssuerRole::ttlSeconds,
      "maxTtlSeconds", IssuerRole::maxTtlSeconds,
      "tokenCreation", IssuerRole::canCreateTokens);

  Optional<UpgradeFinding> find() {
    return CopiedDefaultRoles.originalOf(issuer).map(this::describe);
  }

  private UpgradeFinding describe(String name) {
    String role = "role '" + name + "'";
    IssuerRole original = issuer.findRole(name).orElse(null);
    if (original == null) {
      return lostLogins(name, role + " is deleted, and the upgrade deletes its copy 'default', so all logins and tokens"
          + " through that copy end. To keep the logins, create " + role + " again with " + command("role put", name));
    }
    IssuerRole copy = issuer.findRole(IssuerRole.DEFAULT).orElseThrow();
    List<String> differences = FIELDS.entrySet().stream()
        .filter(field -> !field.getValue().apply(copy).equals(field.getValue().apply(original)))
        .map(Map.Entry::getKey).sorted().toList();
    if (differences.isEmpty()) {
      return UpgradeFinding.withoutHold(RULE, tenant, issuer.name(), "the upgrade replaces the role 'default' with "
          + role + ", which it was copied from; clients that name no role then log in again" + namingClients(name));
    }
    return lostLogins(name, "the role 'default' differs from " + role + " in " + String.join(", ", differences)
        + ", and the upgrade replaces it with that role, so logins that only 'default' accepts end, and the others get"
        + " that role's identity and tokens. To keep the logins, change " + role + " with "
        + command("role update", name));
  }

  private UpgradeFinding lostLogins(String original, String cause) {
    String text = cause + ", and give it the settings of 'default' that " + command("issuer get", "") + " shows"
        + namingClients(original);
    // Only from that level on can an operator choose another default role.
    return level < FeatureLevel.EXTENDED_ISSUER_SETTINGS
        ? UpgradeFinding.withoutHold(RULE, tenant, issuer.name(), text)
        : new UpgradeFinding(RULE, tenant, issuer.name(), text + ". To end the logins now, run "
            + (issuer.defaultRole().isEmpty() && issuer.findRole(original).isPresent()
                ? command("issuer update", "--default-role " + original) + " and "
                : "")
            + command("role delete", IssuerRole.DEFAULT));
  }

  private static String namingClients(String original) {
    return ". Clients that name the role 'default' must name '" + original + "' instead";
  }

  private String command(String verb, String arguments) {
    return "'spike auth " + verb + " " + issuer.name() + (arguments.isEmpty() ? "" : " " + arguments)
        + (tenant.isEmpty() ? "" : " --tenant " + tenant) + "'";
  }
}
