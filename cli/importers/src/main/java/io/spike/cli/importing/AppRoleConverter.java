package io.spike.cli.importing;

import io.spike.api.AppRoleSettings;
import io.spike.api.Issuer;
import io.spike.api.IssuerRole;
import io.spike.api.SecretIdDetails;
import io.spike.api.SecretIdsRequest;
import io.spike.api.endpoint.AuthEndpoints;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Converts an AppRole method. Its roles keep their role IDs. */
record AppRoleConverter(VaultListing source, VaultIdentities identities, ImportTarget target, ImportReport report) {
  private static final Set<String> FIELDS = Set.of("bind_secret_id", "local_secret_ids", "secret_id_ttl",
      "secret_id_num_uses",
      "secret_id_bound_cidrs");

  ConvertedMethod convert(VaultAuthMethod method, Map<String, VaultFields> roles)
      throws IOException, InterruptedException {
    List<VaultRole> converted = new ArrayList<>();
    for (Map.Entry<String, VaultFields> role : roles.entrySet()) {
      convert(method, role.getKey(), role.getValue()).ifPresent(converted::add);
    }
    return new ConvertedMethod(method, Issuer.appRole(method.name(), target.tenant()), converted, "", List.of());
  }

  private Optional<VaultRole> convert(VaultAuthMethod method, String name, VaultFields fields)
      throws IOException, InterruptedException {
    String fullName = method.name() + "/" + name;
    String roleId = source.fields(method.path("role/" + name + "/role-id")).text("role_id");
    Optional<String> obstacle = findObstacle(method, fields, roleId);
    if (obstacle.isPresent()) {
      report.skipAppRole(fullName, obstacle.get());
      return Optional.empty();
    }
    if (hasSecretIds(method.name(), name))
      report.warn("role " + fullName,
          "secret IDs cannot be compared: check that each machine has one here, and revoke here what you revoke in Vault");
    else if (source.mayHaveNames(method.path("role/" + name + "/secret-id")))
      report.addStep("secret IDs of role " + fullName,
          "Vault does not return them; create new ones with 'spike auth secret-id create " + method.name() + " " + name
              + target.tenantFlag() + "'");
    String spiffeId = target.spiffeId(IssuerRole.defaultAppRoleId(target.tenant(), method.name(), name));
    TokenSettings tokens = TokenSettings.of(method, fields);
    return Optional
        .of(new VaultRole(method, name, fields, VaultPolicies.ofRole(fields), RoleIds.of(spiffeId, List.of()),
            Map.of("name", roleId, "metadata.role_name", name),
            new IssuerRole(name, spiffeId, Map.of(), tokens.type(), tokens.ttl(), tokens.maxTtl(), 0, "",
                new AppRoleSettings(roleId,
                    fields.number("secret_id_ttl"), fields.number("secret_id_num_uses"),
                    fields.texts("secret_id_bound_cidrs")))));
  }

  private Optional<String> findObstacle(VaultAuthMethod method, VaultFields fields, String roleId) {
    List<String> unsupported = new ArrayList<>(
        fields.findConditions(name -> FIELDS.contains(name) || TokenSettings.FIELDS.contains(name)));
    if (!fields.isTrue("bind_secret_id"))
      unsupported.add("bind_secret_id=false");
    if (!unsupported.isEmpty())
      return Optional.of("it sets " + String.join(", ", unsupported) + ", which SPIKE does not support");
    if (roleId.isEmpty())
      return Optional.of("its role ID cannot be read");
    return identities.disabledAliasesAt(method.accessor()).stream()
        .filter(alias -> alias.text("name").equalsIgnoreCase(roleId))
        .findAny().map(_ -> "its entity is disabled in the source");
  }

  private boolean hasSecretIds(String issuer, String role) {
    List<SecretIdDetails> found = new ArrayList<>();
    return ImportTarget.attempt(() -> found.addAll(target.client()
        .call(AuthEndpoints.LIST_SECRET_IDS, new SecretIdsRequest(target.tenant(), issuer, role, "")).secretIds()))
        .isEmpty() && !found.isEmpty();
  }
}
