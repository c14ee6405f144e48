package io.spike.nexus.incident;

import io.spike.api.CredentialPlace;
import io.spike.api.IncidentItem;
import io.spike.api.SecretUse;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** The keys of a secret's version that stay exposed beside the credentials whose risk a person has accepted. */
record UnacceptedKeys(long version, List<String> keys) {

  /** By path, for the secrets that serve an accepted credential, and expose nothing but credentials. */
  static Map<String, UnacceptedKeys> of(IncidentScan.Result scan) {
    Map<String, Long> versions = new HashMap<>();
    Map<String, Set<String>> others = new HashMap<>();
    for (IncidentItem credential : scan.credentials().values()) {
      for (CredentialPlace place : credential.places()) {
        if (credential.isAccepted()) {
          versions.merge(place.path(), place.version(), Math::max);
        } else {
          others.computeIfAbsent(place.path(), _ -> new TreeSet<>()).add(place.key());
        }
      }
    }
    scan.items().values().stream().filter(item -> item.isSecret() && !item.covered())
        .forEach(item -> versions.remove(item.name()));
    return versions.entrySet().stream().collect(Collectors.toMap(Map.Entry::getKey,
        each -> new UnacceptedKeys(each.getValue(), List.copyOf(others.getOrDefault(each.getKey(), Set.of())))));
  }

  /** Empty if nothing is left. A version that was written after the scan is not narrowed. */
  Optional<SecretUse> narrow(SecretUse use) {
    if ((use.carried() == null ? use.version() : use.carried().version()) > version) {
      return Optional.of(use);
    }
    return keys.isEmpty()
        ? Optional.empty()
        : Optional.of(new SecretUse(use.path(), use.actor(), use.read(), use.exported(), use.version(), use.count(),
            use.first(), use.last(), use.policy(), use.grant(), use.state(), use.allowed(),
            new SecretUse.Carried(version, keys.size(), keys, false), use.tokenOf(), use.source(), use.incident(),
            use.login(), use.keptUntil()));
  }
}
