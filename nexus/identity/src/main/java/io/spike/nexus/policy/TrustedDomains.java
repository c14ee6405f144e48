package io.spike.nexus.policy;

import io.spike.identity.SpiffeId;
import io.spike.nexus.issuer.KnownCallers;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;

/**
 * The trust domains in which a caller can have its ID. Thread-safe.
 *
 * @param ofBundles those whose SVIDs this node accepts
 */
public record TrustedDomains(Supplier<Set<String>> ofBundles, KnownCallers callers) {

  /** A tenant's issuer yields only IDs of the cluster's own domain, but a system issuer can name any. */
  public Set<String> names() {
    Set<String> names = new TreeSet<>(ofBundles.get());
    callers.issuersAt("", Long.MAX_VALUE).forEach(
        issuer -> issuer.roles().forEach(role -> names.add(SpiffeId.parse(role.ids().prefix()).trustDomain())));
    return names;
  }
}
