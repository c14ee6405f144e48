package io.spike.identity;

import io.spike.identity.SpiffeCertificates.Direction;
import io.spike.identity.VerifiedPeerCache.Peer;
import java.io.IOException;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;

/**
 * The CA certificates with which a client that has no SVID authenticates servers: those of one trust domain, or a
 * {@link HostTrust}. Thread-safe.
 */
public final class TrustBundle {

  private static final String SCHEME = "spiffe://";

  private final String trustDomain;
  private final @Nullable Path file;
  private final @Nullable HostTrust hostTrust;
  private final VerifiedPeerCache peerCache = new VerifiedPeerCache();
  private volatile Map<String, List<X509Certificate>> bundles;

  private TrustBundle(String trustDomain, List<X509Certificate> authorities, @Nullable Path file) {
    this.trustDomain = trustDomain;
    this.file = file;
    this.hostTrust = null;
    this.bundles = Map.of(trustDomain, List.copyOf(authorities));
  }

  private TrustBundle(HostTrust hostTrust) {
    this.trustDomain = "";
    this.file = null;
    this.hostTrust = hostTrust;
    this.bundles = Map.of();
  }

  /** Creates a bundle for servers that have an ordinary certificate. It has no trust domain, and accepts no SVID. */
  public static TrustBundle of(HostTrust hostTrust) {
    return new TrustBundle(hostTrust);
  }

  /** Creates a bundle that never changes. */
  public static TrustBundle of(String trustDomain, List<X509Certificate> authorities) {
    return new TrustBundle(trustDomain, authorities, null);
  }

  /**
   * Reads a PEM file, and reads it again for each new connection, so that the CA can rotate. While the file is missing or
   * malformed, the previous certificates stay in use.
   *
   * @throws IOException naming the file, if it cannot be read now
   */
  public static TrustBundle load(String trustDomain, Path file) throws IOException {
    return new TrustBundle(trustDomain, PemFiles.certificates(file), file);
  }

  /** Empty if there is a {@link #hostTrust()}. */
  public String trustDomain() {
    return trustDomain;
  }

  /** Present if servers are authenticated by host name instead of by SPIFFE ID. */
  public Optional<HostTrust> hostTrust() {
    return Optional.ofNullable(hostTrust);
  }

  /** Returns the trust domain that the certificates in a PEM file name; empty if they name none or several. */
  public static Optional<String> trustDomainOf(Path file) throws IOException {
    Set<String> domains = new HashSet<>();
    try {
      for (X509Certificate authority : PemFiles.certificates(file)) {
        Collection<List<?>> names = authority.getSubjectAlternativeNames();
        for (List<?> name : names == null ? List.<List<?>>of() : names) {
          if (name.get(1) instanceof String uri && uri.startsWith(SCHEME))
            domains.add(uri.substring(SCHEME.length()).split("/", 2)[0]);
        }
      }
    } catch (CertificateException e) {
      throw new IOException("'" + file + "' contains a malformed certificate", e);
    }
    return domains.size() == 1 ? domains.stream().findFirst() : Optional.empty();
  }

  /** Like {@link PeerVerifier#verifyServer}. */
  public SpiffeId verifyServer(SSLSession session) throws PeerRefusedException {
    try {
      return PeerVerifier
          .requireUnexpired(peerCache.verify(bundles, PeerVerifier.chain(session), Direction.PEER_IS_SERVER));
    } catch (CertificateException e) {
      throw new PeerRefusedException(String.valueOf(e.getMessage()), e);
    }
  }

  Peer verifyHandshake(X509Certificate[] chain, Direction direction) throws CertificateException {
    reload();
    return peerCache.verify(bundles, chain, direction);
  }

  private void reload() {
    if (file == null)
      return;
    try {
      bundles = Map.of(trustDomain, PemFiles.completeCertificates(file));
    } catch (IOException ignored) {
      // The file is probably being replaced.
    }
  }

  @Override
  public String toString() {
    return "TrustBundle[" + (hostTrust == null ? trustDomain : hostTrust) + "]";
  }
}
