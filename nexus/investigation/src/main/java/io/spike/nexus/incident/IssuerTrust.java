package io.spike.nexus.incident;

import io.spike.api.Issuer;
import io.spike.nexus.issuer.KeySourceIds;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The settings of an issuer that decide whose JWTs it accepts. */
final class IssuerTrust {

  private static final Map<String, Function<Issuer, Object>> FIELDS = new TreeMap<>(
      Map.ofEntries(Map.entry("issuer", Issuer::issuer),
          Map.entry("audiences", Issuer::audiences),
          Map.entry("discoveryUrl", Issuer::discoveryUrl),
          Map.entry("jwksUrl", Issuer::jwksUrl),
          Map.entry("keys", Issuer::keys),
          Map.entry("caBundle", Issuer::caBundle),
          Map.entry("boundClaims", Issuer::boundClaims),
          Map.entry("subjectClaim", Issuer::subjectClaim),
          Map.entry("clientId", Issuer::clientId),
          Map.entry("clientSecret", Issuer::clientSecret),
          Map.entry("defaultRole", Issuer::defaultRole),
          Map.entry("expireAtWarnAfter", Issuer::expireAtWarnAfter),
          Map.entry("ignoreWarnAfter", Issuer::ignoreWarnAfter),
          Map.entry("allowMissingIss", Issuer::allowMissingIss)));

  private IssuerTrust() {}

  /** The names of those that a write changed. For a new issuer, that is the source of its keys. */
  static List<String> changedFields(Issuer written, Optional<Issuer> before) {
    Issuer old = before.orElseGet(() -> written.toBuilder().discoveryUrl("").jwksUrl("").keys("").build());
    return FIELDS.keySet().stream().filter(field -> !isEqual(field, written, old)).toList();
  }

  /** The {@link KeySourceIds} that a write added, and whose private keys its author may have. */
  static Set<String> suspectKeySources(Issuer written, Optional<Issuer> before) {
    Set<String> old = before.map(KeySourceIds::of).orElse(Set.of());
    return KeySourceIds.of(written).stream().filter(id -> !old.contains(id) && !KeySourceIds.isWellKnown(id))
        .collect(Collectors.toSet());
  }

  static boolean isEqual(String field, Issuer one, Issuer other) {
    Function<Issuer, Object> value = Objects.requireNonNull(FIELDS.get(field));
    return value.apply(one).equals(value.apply(other));
  }
}
