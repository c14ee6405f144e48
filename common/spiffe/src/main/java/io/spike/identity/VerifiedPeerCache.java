package io.spike.identity;

import io.spike.identity.SpiffeCertificates.Direction;
import java.security.GeneralSecurityException;
import java.security.cert.CertPathValidator;
import java.security.cert.CertPathValidatorException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.PKIXCertPathValidatorResult;
import java.security.cert.PKIXParameters;
import java.security.cert.TrustAnchor;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Date;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Verifies chains and caches verified peers by leaf certificate, for clients that open a connection per request. A
 * cached leaf needs no intermediates; each handshake still proves possession of its key. Thread-safe.
 */
final class VerifiedPeerCache {

  private static final int MAX_ENTRIES = 1024;

  /**
   * A verified peer.
   *
   * @param notAfterMillis the earliest expiry in its chain
   * @param authorities the bundle that it was verified against
   */
  record Peer(SpiffeId id, long notAfterMillis, List<X509Certificate> authorities) {

    /** Whether it is still trusted, ignoring expiry. */
    boolean isValidFor(Identity ownIdentity) {
      return isTrustedBy(ownIdentity.bundles());
    }

    private boolean isTrustedBy(Map<String, List<X509Certificate>> bundles) {
      return authorities.equals(bundles.get(id.trustDomain()));
    }

    boolean hasExpired() {
      return System.currentTimeMillis() > notAfterMillis;
    }
  }

  private record CacheKey(X509Certificate leaf, Direction direction) {}

  private final Map<CacheKey, Peer> peers = new ConcurrentHashMap<>();

  /** Fully verifies a non-empty chain, leaf first, but does not authorize its ID. */
  Peer verify(Identity ownIdentity, X509Certificate[] chain, Direction direction) throws CertificateException {
    if (ownIdentity.isWithdrawn()) {
      throw new CertificateException("the Workload API withdrew this process's identity " + ownIdentity.id());
    }
    return verify(ownIdentity.bundles(), chain, direction);
  }

  /** The same, against bundles by trust domain. */
  Peer verify(Map<String, List<X509Certificate>> bundles, X509Certificate[] chain, Direction direction)
      throws CertificateException {
    CacheKey key = new CacheKey(chain[0], direction);
    Peer peer = peers.get(key);
    if (peer == null || !peer.isTrustedBy(bundles) || peer.hasExpired()) {
      peer = verifyUncached(bundles, chain, direction);
      if (peers.size() >= MAX_ENTRIES) {
        peers.clear();
      }
      peers.put(key, peer);
    }
    return peer;
  }

  private static Peer verifyUncached(Map<String, List<X509Certificate>> bundles, X509Certificate[] chain,
      Direction direction)
      throws CertificateException {
    X509Certificate leaf = chain[0];
    SpiffeId id = SpiffeCertificates.idOf(leaf);
    List<X509Certificate> authorities = bundles.get(id.trustDomain());
    if (authorities == null) {
      throw new CertificateException("there is no trust bundle for trust domain " + id.trustDomain());
    }
    long notAfter = checkPath(id, chain, authorities);
    SpiffeCertificates.checkLeafProfile(leaf, direction);
    return new Peer(id, notAfter, authorities);
  }

  /** Validates the path and returns its expiry in milliseconds. */
  private static long checkPath(SpiffeId id, X509Certificate[] chain, List<X509Certificate> authorities)
      throws CertificateException {
    Set<TrustAnchor> anchors = anchors(authorities);
    if (anchors.isEmpty()) {
      throw new CertificateException("the trust bundle for " + id.trustDomain() + " contains no valid CA certificate");
    }
    List<X509Certificate> path = new ArrayList<>(chain.length);
    for (X509Certificate certificate : chain) {
      if (authorities.contains(certificate)) {
        break;
      }
      path.add(certificate);
    }
    if (path.isEmpty()) {
      throw new CertificateException("the certificate is a CA certificate, not a workload certificate");
    }
    try {
      PKIXParameters parameters = new PKIXParameters(anchors);
      parameters.setRevocationEnabled(false);
      PKIXCertPathValidatorResult result = (PKIXCertPathValidatorResult) CertPathValidator.getInstance("PKIX")
          .validate(CertificateFactory.getInstance("X.509").generateCertPath(path), parameters);
      path.add(result.getTrustAnchor().getTrustedCert());
    } catch (CertPathValidatorException e) {
      throw new CertificateException("the certificate of " + id + " failed verification: " + e.getMessage(), e);
    } catch (GeneralSecurityException e) {
      throw new CertificateException("the certificate of " + id + " cannot be verified", e);
    }
    return path.stream().mapToLong(certificate -> certificate.getNotAfter().getTime()).min().orElseThrow();
  }

  // The JDK's PKIX does not check the validity period of an anchor.
  private static Set<TrustAnchor> anchors(List<X509Certificate> authorities) {
    Date now = new Date();
    Set<TrustAnchor> anchors = new HashSet<>();
    for (X509Certificate authority : authorities) {
      if (!now.after(authority.getNotAfter()) && !now.before(authority.getNotBefore())) {
        anchors.add(new TrustAnchor(authority, null));
      }
    }
    return anchors;
  }
}
