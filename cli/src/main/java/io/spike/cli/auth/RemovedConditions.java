package io.spike.cli.auth;

import io.spike.api.Issuer;
import io.spike.api.IssuerRole;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Finds what a new definition of an issuer no longer requires or contains. */
final class RemovedConditions {

  private RemovedConditions() {}

  /** One line for each; empty if the change only adds or tightens conditions, or sets other limits. */
  static List<String> between(Issuer old, Issuer desired) {
    List<String> removed = new ArrayList<>(claims("issuer: ", old.boundClaims(), desired.boundClaims()));
    if (!old.clientId().isEmpty() && !old.clientId().equals(desired.clientId())
        && desired.audiences().contains(old.clientId()))
      removed.add(
          "issuer: client ID " + old.clientId() + " (it remains an audience, and then accepts other clients' JWTs)");
    for (IssuerRole oldRole : old.roles()) {
      removed.addAll(desired.roles().stream().filter(role -> role.name().equals(oldRole.name())).findFirst()
          .map(role -> ofRole(oldRole, role)).orElse(List.of("role '" + oldRole.name() + "'")));
    }
    return removed;
  }

  private static List<String> ofRole(IssuerRole old, IssuerRole desired) {
    String where = "role '" + old.name() + "': ";
    List<String> removed = new ArrayList<>(claims(where, old.boundClaims(), desired.boundClaims()));
    if (!old.tokenType().isEmpty() && desired.tokenType().isEmpty())
      removed.add(where + "token type " + old.tokenType());
    if (old.ttlSeconds() > 0 && desired.ttlSeconds() == 0)
      removed.add(where + "TTL " + IssuerGet.duration(old.ttlSeconds()));
    if (old.maxTtlSeconds() > 0 && desired.maxTtlSeconds() == 0)
      removed.add(where + "maximum TTL " + IssuerGet.duration(old.maxTtlSeconds()));
    return removed;
  }

  /** A claim that accepts a new value no longer requires one of the old ones. */
  private static List<String> claims(String where, Map<String, List<String>> old, Map<String, List<String>> desired) {
    List<String> removed = new ArrayList<>();
    old.forEach((claim, values) -> {
      List<String> now = desired.get(claim);
      if (now == null || !values.containsAll(now))
        removed.add(where + "bound claim " + IssuerGet.claims(Map.of(claim, values))
            + (now == null ? "" : " (becomes " + IssuerGet.claims(Map.of(claim, now)) + ")"));
    });
    return removed;
  }
}
