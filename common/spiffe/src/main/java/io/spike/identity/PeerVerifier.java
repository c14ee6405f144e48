package io.spike.identity;

import io.spike.identity.SpiffeCertificates.Direction;
import io.spike.identity.VerifiedPeerCache.Peer;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;

/**
 * Authenticates peers, at the handshake and again on every request. Thread-safe.
 *
 * <p>The checks run in a fixed order and fail closed: exactly one SPIFFE URI name, the bundle of only that trust
 * domain, the PKIX chain, the leaf profile. The caller authorizes the ID afterwards.
 *
 * <p>The per-request check is needed because a resumed TLS session skips the handshake's checks, and because a
 * connection may outlive its certificate.
 */
public final class PeerVerifier {

  private static final String CACHE_KEY = "io.spike.identity.peer";
  private static final String NO_CERTIFICATE = "the peer presented no certificate";

  private final SvidSource source;
  private final VerifiedPeerCache peerCache = new VerifiedPeerCache();

  /** Verifies against the bundles that {@code source} holds at the time of each call. */
  public PeerVerifier(SvidSource source) {
    this.source = source;
  }

  /**
   * Authenticates the client of a TLS session; call it for every request. Checks that no certificate in the chain has
   * expired and that the trust domain still has a bundle, and verifies the chain again if that bundle has changed.
   *
   * @throws PeerRefusedException if the peer is not, or no longer, trusted
   */
  public SpiffeId verify(SSLSession session) throws PeerRefusedException {
    if (session.getValue(CACHE_KEY) instanceof ConnectionState known) {
      return verify(session, known);
    }
    ConnectionState state = new ConnectionState();
    session.putValue(CACHE_KEY, state);
    return verify(session, state);
  }

  /** What earlier requests established about the client of one connection. Thread-safe. */
  public static final class ConnectionState {
    private volatile @Nullable Peer peer;
    private volatile boolean lacksCertificate;
  }

  /**
   * Like {@link #verify(SSLSession)}, but stores nothing in the session, which would make the JDK send another session
   * ticket and keep a copy of the session on the heap.
   *
   * @param state must be used only with this session
   */
  public SpiffeId verify(SSLSession session, ConnectionState state) throws PeerRefusedException {
    Identity ownIdentity = source.current();
    Peer peer = state.peer;
    if (peer == null || !peer.isValidFor(ownIdentity)) {
      if (state.lacksCertificate || !hasCertificate(session)) {
        state.lacksCertificate = true;
        throw new PeerRefusedException(NO_CERTIFICATE);
      }
      peer = verify(ownIdentity, session, Direction.PEER_IS_CLIENT);
      state.peer = peer;
    }
    return requireUnexpired(peer);
  }

  /**
   * Like {@link #verify(SSLSession)}, for a server; call it for every response. The session that the JDK's HTTP client
   * exposes cannot store values.
   */
  public SpiffeId verifyServer(SSLSession session) throws PeerRefusedException {
    return requireUnexpired(verify(source.current(), session, Direction.PEER_IS_SERVER));
  }

  /** Slow if there is none, because the JDK reports that with an exception. */
  private static boolean hasCertificate(SSLSession session) {
    try {
      return session.getPeerCertificates().length > 0;
    } catch (SSLPeerUnverifiedException ignored) {
      return false;
    }
  }

  static SpiffeId requireUnexpired(Peer peer) throws PeerRefusedException {
    if (peer.hasExpired()) {
      throw new PeerRefusedException("the certificate of " + peer.id() + ", or one in its chain, has expired");
    }
    return peer.id();
  }

  private Peer verify(Identity ownIdentity, SSLSession session, Direction direction) throws PeerRefusedException {
    X509Certificate[] chain = chain(session);
    try {
      return peerCache.verify(ownIdentity, chain, direction);
    } catch (CertificateException e) {
      throw new PeerRefusedException(String.valueOf(e.getMessage()), e);
    }
  }

  static X509Certificate[] chain(SSLSession session) throws PeerRefusedException {
    try {
      Certificate[] chain = session.getPeerCertificates();
      return Arrays.copyOf(chain, chain.length, X509Certificate[].class);
    } catch (ArrayStoreException e) {
      throw new PeerRefusedException("the peer's certificate is not X.509", e);
    } catch (SSLPeerUnverifiedException e) {
      throw new PeerRefusedException(NO_CERTIFICATE, e);
    }
  }
}
