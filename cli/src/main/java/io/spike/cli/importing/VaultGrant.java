package io.spike.cli.importing;

import io.spike.api.PolicyDetails;
import io.spike.api.PutPolicyRequest;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * A policy that the Vault importer writes: one role's permissions on one path or prefix.
 *
 * @param path a full path in this cluster
 */
record VaultGrant(String policyName, String spiffeIdPattern, String path, boolean isPrefix, List<String> permissions) {

  private static final String NAME_PREFIX = "vault/";

  static VaultGrant of(VaultRoles.Role role, String path, VaultPermissions.Grant grant) {
    return new VaultGrant(NAME_PREFIX + role.name() + " " + path + (grant.isPrefix() ? "*" : ""),
        role.spiffeIdPattern(),
        path, grant.isPrefix(), grant.permissions());
  }

  /** Empty unless an import wrote the policy. */
  static Optional<VaultGrant> of(PolicyDetails policy) {
    String pattern = policy.pathPattern();
    String path = pattern.replaceAll("^\\^|(\\.\\*)?\\$$", "").replaceAll("\\\\(.)", "$1");
    VaultGrant grant = new VaultGrant(policy.name(), policy.spiffeIdPattern(), path, pattern.endsWith(".*$"),
        policy.permissions());
    return policy.name().startsWith(NAME_PREFIX) && grant.pathPattern().equals(pattern)
        ? Optional.of(grant)
        : Optional.empty();
  }

  PutPolicyRequest toPolicy() {
    return new PutPolicyRequest(policyName, spiffeIdPattern, pathPattern(), permissions, OptionalLong.of(0));
  }

  private String pathPattern() {
    return "^" + VaultRoles.escapeRegex(path) + (isPrefix ? ".*$" : "$");
  }

  boolean matches(String secret) {
    return isPrefix ? secret.startsWith(path) : secret.equals(path);
  }

  boolean reachesInto(String folder) {
    return path.startsWith(folder) || matches(folder);
  }

  /** Whether it grants the same identities all that {@code other} does. */
  boolean includes(VaultGrant other) {
    return spiffeIdPattern.equals(other.spiffeIdPattern) && matches(other.path) && (isPrefix || !other.isPrefix)
        && other.permissions.stream()
            .allMatch(each -> permissions.contains(each) || (each.equals("put") && permissions.contains("write")));
  }
}
