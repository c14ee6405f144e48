package io.spike.cli.importing;

import io.spike.api.Issuer;
import io.spike.api.wire.RawJson;
import java.io.IOException;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Reports the engines, auth methods and identities that an import leaves behind.
 *
 * @param policies the rules of each policy
 */
record VaultInventory(VaultListing source, VaultScope scope, Map<String, List<VaultRule>> policies,
    ImportReport report) {

  private static final Set<String> BUILT_IN_ENGINES = Set.of("system", "identity", "cubbyhole", "agent_registry");
  private static final String NEW_ISSUER = "create its equivalent with 'spike auth apply'";

  void reportEngines() throws IOException, InterruptedException {
    Map<String, String> engines = scope.isWhole() ? source.types("sys/mounts") : Map.of();
    for (Map.Entry<String, String> engine : engines.entrySet()) {
      String path = engine.getKey();
      if (engine.getValue().equals("transit")) {
        report.skip("mount " + path, "transit engines are not imported; this cluster has its own at transit/");
        source.names(path + "keys").forEach(key -> report.skip("transit key " + path + key,
            "only Vault can decrypt its ciphertexts; encrypt the data again here before you switch Vault off"));
      } else if (!BUILT_IN_ENGINES.contains(engine.getValue())
          && scope.mounts().stream().noneMatch(mount -> mount.path().equals(path))) {
        report.skip("mount " + path, "SPIKE has no " + engine.getValue() + " engine; keep Vault for it");
      }
    }
  }

  /** @param handled the roles, as {@code METHOD/NAME}, that are imported or already reported */
  void reportLogins(Set<String> handled) throws IOException, InterruptedException {
    if (!includesAny(policies.keySet()))
      return;
    for (Map.Entry<String, String> method : source.types("sys/auth").entrySet()) {
      if (!method.getValue().equals(Issuer.APP_ROLE))
        reportMethod(method.getKey(), method.getValue(), handled);
    }
    for (String id : source.names("identity/group/id")) {
      Map<String, RawJson> group = source.fields("identity/group/id/" + id);
      if (includesAny(VaultRoles.strings(group, "policies")))
        report.skip("group " + nameOf(group, id),
            "groups are not imported; grant its access with 'spike policy create'");
    }
  }

  private void reportMethod(String path, String type, Set<String> handled) throws IOException, InterruptedException {
    List<String> folders = switch (type) {
      case "cert" -> List.of("certs");
      case "token" -> List.of("roles");
      case "userpass", "radius" -> List.of("users");
      case "ldap", "okta" -> List.of("users", "groups");
      case "jwt", "oidc", "kubernetes", "aws", "azure", "gcp" -> List.of("role");
      default -> List.of();
    };
    // This cluster has tokens and certificate logins of its own. Nothing shows whom an unknown type admits.
    if (folders.isEmpty() || (scope.isWhole() && !type.equals("token") && !type.equals("cert")))
      report.skip("auth method " + path, "methods of type " + type + " are not imported; " + NEW_ISSUER);
    for (String folder : folders) {
      for (String name : source.names("auth/" + path + folder)) {
        String role = "auth/" + path + folder + "/" + name;
        if (!handled.contains(path + name) && (scope.isWhole() || mayReachScope(type, source.fields(role))))
          report.skip(role, "only AppRole roles and roles that name SPIFFE IDs are imported; " + NEW_ISSUER);
      }
    }
  }

  /** Vault creates an entity for each login, so only changed ones count. Returns the disabled aliases, as {@code auth/METHOD/NAME}. */
  Set<String> reportEntities() throws IOException, InterruptedException {
    Set<String> disabledAliases = new HashSet<>();
    for (String id : includesAny(policies.keySet()) ? source.names("identity/entity/id") : List.<String>of()) {
      Map<String, RawJson> entity = source.fields("identity/entity/id/" + id);
      List<String> assigned = VaultRoles.strings(entity, "policies");
      RawJson aliases = entity.getOrDefault("aliases", RawJson.NULL);
      if (VaultRoles.text(entity, "disabled").equals("true") && aliases.isArray()) {
        aliases.elements().stream().map(RawJson::members)
            .forEach(
                alias -> disabledAliases.add(VaultRoles.text(alias, "mount_path") + VaultRoles.text(alias, "name")));
        report.skip("entity " + nameOf(entity, id),
            "it is disabled in the source; check that no imported policy names its SPIFFE ID");
      } else if (!assigned.isEmpty() && includesAny(assigned)) {
        report.skip("entity " + nameOf(entity, id),
            "an entity's own policies are not imported: " + String.join(", ", assigned));
      }
    }
    return disabledAliases;
  }

  private boolean mayReachScope(String type, Map<String, RawJson> role) {
    List<String> allowed = VaultRoles.strings(role, "allowed_policies");
    return includesAny(VaultRoles.policies(role)) || (type.equals("token")
        && (allowed.isEmpty() || includesAny(allowed) || !VaultRoles.strings(role, "allowed_policies_glob").isEmpty()));
  }

  private static String nameOf(Map<String, RawJson> fields, String id) {
    return fields.containsKey("name") ? VaultRoles.text(fields, "name") : id;
  }

  private boolean includesAny(Collection<String> policyNames) {
    return scope
        .includesPolicy(policyNames.stream().flatMap(name -> policies.getOrDefault(name, List.of()).stream()).toList());
  }
}
