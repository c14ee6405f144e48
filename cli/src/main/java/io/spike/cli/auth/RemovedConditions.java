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
  static List<String> between(Issuer old, Issuer wanted) {
    List<String> removed = new ArrayList<>(claims("issuer: ", old.boundClaims(), wanted.boundClaims()));
    if (!old.clientId().isEmpty() && !old.clientId().equals(wanted.clientId())
        && wanted.audiences().contains(old.clientId()))
      removed.add(
          "issuer: client ID " + old.clientId() + " (it remains an audience, and then accepts other clients' JWTs)");
    for (IssuerRole was : old.roles()) {
      removed.addAll(wanted.roles().stream().filter(role -> role.name().equals(was.name())).findFirst()
          .map(role -> ofRole(was, role)).orElse(List.of("role '" + was.name() + "'")));
    }
    return removed;
  }

  private static List<String> ofRole(IssuerRole old, IssuerRole wanted) {
    String where = "role '" + old.name() + "': ";
    List<String> removed = new ArrayList<>(claims(where, old.boundClaims(), wanted.boundClaims()));
    if (!old.tokenType().isEmpty() && wanted.tokenType().isEmpty())
      removed.add(where + "token type " + old.tokenType());
    if (old.ttlSeconds() > 0 && wanted.ttlSeconds() == 0)
      removed.add(where + "TTL " + IssuerGet.duration(old.ttlSeconds()));
    if (old.maxTtlSeconds() > 0 && wanted.maxTtlSeconds() == 0)
      removed.add(where + "maximum TTL " + IssuerGet.duration(old.maxTtlSeconds()));
    return removed;
  }

  /** A claim that accepts a new value no longer requires one of the old ones. */
  private static List<String> claims(String where, Map<String, List<String>> old, Map<String, List<String>> wanted) {
    List<String> removed = new ArrayList<>();
    old.forEach((claim, values) -> {
      List<String> now = wanted.get(claim);
      if (now == null || !values.containsAll(now))
        removed.add(where + "bound claim " + IssuerGet.claims(Map.of(claim, values))
            + (now == null ? "" : " (becomes " + IssuerGet.claims(Map.of(claim, now)) + ")"));
    });
    return removed;
  }
}
