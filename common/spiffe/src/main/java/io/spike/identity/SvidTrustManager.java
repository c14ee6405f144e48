package io.spike.identity;

import io.spike.identity.SpiffeCertificates.Direction;
import io.spike.identity.VerifiedPeerCache.Peer;
import java.net.Socket;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.function.Predicate;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;

/**
 * Verifies a peer's chain against the latest bundles, then checks its SPIFFE ID. It must extend the extended class: the
 * JDK wraps the plain interface and adds a host name check that no SVID can pass.
 */
final class SvidTrustManager extends X509ExtendedTrustManager {

  private interface Verifier {
    Peer verify(X509Certificate[] chain, Direction direction) throws CertificateException;
  }

  private final Verifier verifier;
  private final Predicate<SpiffeId> isTrustedPeer;

  SvidTrustManager(SvidSource source, Predicate<SpiffeId> isTrustedPeer) {
    VerifiedPeerCache peerCache = new VerifiedPeerCache();
    this.verifier = (chain, direction) -> peerCache.verify(source.current(), chain, direction);
    this.isTrustedPeer = isTrustedPeer;
  }

  SvidTrustManager(TrustBundle bundle, Predicate<SpiffeId> isTrustedPeer) {
    this.verifier = bundle::verifyHandshake;
    this.isTrustedPeer = isTrustedPeer;
  }

  private void check(X509Certificate @Nullable [] chain, Direction direction) throws CertificateException {
    try {
      if (chain == null || chain.length == 0) {
        throw new CertificateException("the peer presented no certificate");
      }
      SpiffeId id = verifier.verify(chain, direction).id();
      if (!isTrustedPeer.test(id)) {
        throw new CertificateException(id + " is not an expected peer identity"
            + (direction == Direction.PEER_IS_SERVER ? "; " + OwnTrustDomain.advice(id) : ""));
      }
    } catch (CertificateException e) {
      if (direction == Direction.PEER_IS_CLIENT) {
        // The client sees only a TLS alert, so log the reason here.
        RefusalLog.log(e);
      }
      throw e;
    }
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String authType) throws CertificateException {
    check(chain, Direction.PEER_IS_CLIENT);
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String authType, Socket socket) throws CertificateException {
    check(chain, Direction.PEER_IS_CLIENT);
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
      throws CertificateException {
    check(chain, Direction.PEER_IS_CLIENT);
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String authType) throws CertificateException {
    check(chain, Direction.PEER_IS_SERVER);
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String authType, Socket socket) throws CertificateException {
    check(chain, Direction.PEER_IS_SERVER);
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
      throws CertificateException {
    check(chain, Direction.PEER_IS_SERVER);
  }

  /** Empty, which keeps the handshake small and independent of bundle changes. */
  @Override
  public X509Certificate[] getAcceptedIssuers() {
    return new X509Certificate[0];
  }
}
