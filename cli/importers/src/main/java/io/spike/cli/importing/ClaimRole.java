package io.spike.cli.importing;

import io.spike.api.IssuerRole;
import io.spike.api.access.EscapedIds;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * What Kubernetes, JWT and OIDC roles have in common.
 *
 * @param claims the claim for each variable of its SPIFFE IDs
 */
record ClaimRole(SequencedMap<String, String> claims, Map<String, String> aliasFields,
    Map<String, List<String>> boundClaims,
    String groupsClaim) {
  /** A pointer, so that it cannot collide with {@code aud} among a role's own bound claims. */
  static final String AUDIENCE = "/aud";

  /** Its IDs have a prefix of their own, on which no preset or template grants anything. */
  VaultRole toRole(VaultAuthMethod method, String name, VaultFields fields, ImportTarget target) {
    String start = target.spiffeId((target.tenant().isEmpty() ? "" : "/tenant/" + target.tenant()) + "/vault/"
        + EscapedIds.escape(method.name()) + "/" + name);
    TokenSettings tokens = TokenSettings.of(method, fields);
    // A token with groups must end some time.
    boolean needsLimit = !groupsClaim.isEmpty() && tokens.type().equals("periodic") && tokens.maxTtl() == 0;
    return new VaultRole(method, name, fields, VaultPolicies.ofRole(fields), RoleIds.of(start, claims.keySet()),
        aliasFields,
        new IssuerRole(name,
            claims.values().stream().map(claim -> "/{" + claim + "|escape}").collect(Collectors.joining("", start, "")),
            new TreeMap<>(boundClaims), tokens.type(), tokens.ttl(),
            needsLimit ? TokenSettings.MAX_RENEWAL_SECONDS : tokens.maxTtl(), 0, groupsClaim));
  }
}
