package io.spike.identity;

import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * One consistent state of an {@link SvidSource}: our SVID with its key, and the bundles for verifying peers. Immutable.
 *
 * @param generation starts at 1 and increases by one with every change
 * @param id the SPIFFE ID in the leaf of {@code chain}
 * @param chain leaf first, without the root
 * @param key the leaf's private key
 * @param bundles the authorities of each trust domain, own and federated, by trust domain name; never merged
 */
public record Identity(long generation, SpiffeId id, List<X509Certificate> chain, PrivateKey key,
    Map<String, List<X509Certificate>> bundles) {

  public Identity {
    chain = List.copyOf(chain);
    bundles = Map.copyOf(bundles);
  }

  /**
   * This identity after the Workload API has stopped granting it: it keeps its names but trusts no peer, and is never
   * presented.
   */
  Identity withdrawn() {
    return new Identity(generation + 1, id, chain, key, Map.of());
  }

  /**
   * Whether the Workload API has stopped granting it. A valid identity has at least the bundle of its own trust domain.
   */
  public boolean isWithdrawn() {
    return bundles.isEmpty();
  }

  /** Why no peer accepts this identity now, as a clause; empty if it is usable. */
  public Optional<String> problem() {
    if (isWithdrawn()) {
      return Optional.of("the Workload API has withdrawn the SVID");
    }
    return CertificateExpiry.findExpired(this, Instant.now());
  }

  /** Shows only names and dates, never the key. */
  @Override
  public String toString() {
    return "Identity[" + id + ", generation " + generation + ", until " + chain.getFirst().getNotAfter().toInstant()
        + "]";
  }
}
