package io.spike.cli.auth;

import io.spike.api.AppRoleSettings;
import io.spike.api.Issuer;
import io.spike.api.IssuerRole;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Finds what a new definition of a trusted JWT issuer no longer requires or contains (bound claims, roles, token
 * limits), so that the user can be warned before replacing it.
 */
final class RemovedConditions {

  private RemovedConditions() {}

  /** One line for each; empty if the change only adds or tightens conditions, or sets other limits. */
  static List<String> between(Issuer old, Issuer desired) {
    List<String> removed = new ArrayList<>(removedClaims("issuer: ", old.boundClaims(), desired.boundClaims()));
    if (!old.clientId().isEmpty() && !old.clientId().equals(desired.clientId())
        && desired.audiences().contains(old.clientId()))
      removed.add(
          "issuer: client ID " + old.clientId() + " (it remains an audience, and then accepts other clients' JWTs)");
    if (!old.clientSecret().isEmpty() && desired.clientSecret().isEmpty())
      removed.add("issuer: client secret");
    for (IssuerRole oldRole : old.roles()) {
      removed.addAll(desired.roles().stream().filter(role -> role.name().equals(oldRole.name())).findFirst()
          .map(role -> removedFromRole(oldRole, role)).orElse(List.of("role '" + oldRole.name() + "'")));
    }
    return removed;
  }

  private static List<String> removedFromRole(IssuerRole old, IssuerRole desired) {
    String linePrefix = "role '" + old.name() + "': ";
    List<String> removed = new ArrayList<>(removedClaims(linePrefix, old.boundClaims(), desired.boundClaims()));
    if (!old.groupsClaim().isEmpty() && desired.groupsClaim().isEmpty())
      removed.add(linePrefix + "groups claim " + old.groupsClaim());
    if (!old.groupsFilter().isEmpty()
        && (desired.groupsFilter().isEmpty() || !old.groupsFilter().containsAll(desired.groupsFilter())))
      removed.add(linePrefix + "groups filter " + String.join(", ", old.groupsFilter()));
    if (!old.tokenType().isEmpty() && desired.tokenType().isEmpty())
      removed.add(linePrefix + "token type " + old.tokenType());
    if (old.ttlSeconds() > 0 && desired.ttlSeconds() == 0)
      removed.add(linePrefix + "TTL " + IssuerGet.formatTtl(old.ttlSeconds()));
    if (old.maxTtlSeconds() > 0 && desired.maxTtlSeconds() == 0)
      removed.add(linePrefix + "maximum TTL " + IssuerGet.formatTtl(old.maxTtlSeconds()));
    AppRoleSettings before = old.appRoleOrDefaults();
    AppRoleSettings after = desired.appRoleOrDefaults();
    if (before.secretIdTtlSeconds() > 0 && after.secretIdTtlSeconds() == 0)
      removed.add(linePrefix + "secret ID TTL " + IssuerGet.formatTtl(before.secretIdTtlSeconds()));
    if (before.secretIdUses() > 0 && after.secretIdUses() == 0)
      removed.add(linePrefix + "secret ID uses " + before.secretIdUses());
    if (!before.boundCidrs().isEmpty()
        && (after.boundCidrs().isEmpty() || !before.boundCidrs().containsAll(after.boundCidrs())))
      removed.add(linePrefix + "addresses " + IssuerGet.formatRanges(before.boundCidrs()) + " (becomes "
          + IssuerGet.formatRanges(after.boundCidrs()) + ")");
    return removed;
  }

  /** A claim that accepts a new value no longer requires one of the old ones. */
  private static List<String> removedClaims(String linePrefix, Map<String, List<String>> old,
      Map<String, List<String>> desired) {
    List<String> removed = new ArrayList<>();
    old.forEach((claim, values) -> {
      List<String> newValues = desired.get(claim);
      if (newValues == null || !values.containsAll(newValues))
        removed.add(linePrefix + "bound claim " + IssuerGet.formatClaims(Map.of(claim, values))
            + (newValues == null ? "" : " (becomes " + IssuerGet.formatClaims(Map.of(claim, newValues)) + ")"));
    });
    return removed;
  }
}
