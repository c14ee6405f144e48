package io.spike.identity;

import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509ExtendedKeyManager;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;

/**
 * Mutual TLS with SVIDs. One context can serve for the life of a process: its key and trust managers query the source
 * in every full handshake, so they follow SVID and bundle rotation. All methods are thread-safe.
 */
public final class Tls {

  private Tls() {}

  /**
   * A server context. Its sessions can be resumed for at most a quarter of our SVID's lifetime.
   *
   * @param peers the IDs that may connect; requests must still be authorized
   */
  public static SSLContext server(SvidSource source, Predicate<SpiffeId> peers) {
    return server(source, peers, null);
  }

  /** Like the other {@code server}; clients that request a name of {@code certificate} get it instead of the SVID. */
  public static SSLContext server(SvidSource source, Predicate<SpiffeId> peers,
      @Nullable ServerCertificate certificate) {
    SSLContext context = context(new KeyManager[]{serverKeyManager(source, certificate)}, trustManager(source, peers));
    SessionLimit limit = new SessionLimit(context.getServerSessionContext(), false);
    limit.accept(source.current());
    source.onChange(limit);
    return context;
  }

  /**
   * A client context; use it with {@link #parameters()}. It need not be replaced when the SVID rotates: sessions that
   * used the old SVID are not resumed.
   *
   * @param peers the expected servers; never accept all, because the ID replaces the host name check
   */
  public static SSLContext client(SvidSource source, Predicate<SpiffeId> peers) {
    SSLContext context = context(source, peers);
    source.onChange(limitClientSessions(context, source));
    return context;
  }

  /** A client context for callers that create a new one on each rotation; the source keeps no reference to it. */
  public static SSLContext briefClient(SvidSource source, Predicate<SpiffeId> peers) {
    SSLContext context = context(source, peers);
    limitClientSessions(context, source);
    return context;
  }

  /** A client context that presents no certificate; otherwise like {@link #client}. */
  public static SSLContext clientWithoutSvid(TrustBundle bundle, Predicate<SpiffeId> peers) {
    return context(new KeyManager[0], new SvidTrustManager(bundle, peers));
  }

  private static SessionLimit limitClientSessions(SSLContext context, SvidSource source) {
    SessionLimit limit = new SessionLimit(context.getClientSessionContext(), true);
    limit.accept(source.current());
    return limit;
  }

  /** Only TLS 1.3 and its three AEAD suites. Returns a new object that the caller may change. */
  public static SSLParameters parameters() {
    return new SSLParameters(
        new String[]{"TLS_AES_128_GCM_SHA256", "TLS_AES_256_GCM_SHA384", "TLS_CHACHA20_POLY1305_SHA256"},
        new String[]{"TLSv1.3"});
  }

  /**
   * Parameters for ports that accept clients without an SVID. Also allows TLS 1.2 with forward-secret AEAD suites,
   * which some third-party clients need.
   */
  public static SSLParameters parametersForStrangers() {
    SSLParameters ours = parameters();
    List<String> suites = new ArrayList<>(List.of(ours.getCipherSuites()));
    for (String key : List.of("ECDSA", "RSA")) {
      suites.add("TLS_ECDHE_" + key + "_WITH_AES_128_GCM_SHA256");
      suites.add("TLS_ECDHE_" + key + "_WITH_AES_256_GCM_SHA384");
      suites.add("TLS_ECDHE_" + key + "_WITH_CHACHA20_POLY1305_SHA256");
    }
    return new SSLParameters(suites.toArray(String[]::new), new String[]{"TLSv1.3", "TLSv1.2"});
  }

  /** Presents the latest SVID of {@code source} in every full handshake. */
  public static X509ExtendedKeyManager keyManager(SvidSource source) {
    return new SvidKeyManager(source);
  }

  /** Like {@link #keyManager}; clients that request a name of {@code certificate} get it instead of the SVID. */
  public static X509ExtendedKeyManager serverKeyManager(SvidSource source, @Nullable ServerCertificate certificate) {
    return certificate == null ? keyManager(source) : new ServerNameKeyManager(certificate, keyManager(source));
  }

  /** Verifies chains against the latest bundles of {@code source}, then checks the ID with {@code peers}. */
  public static X509ExtendedTrustManager trustManager(SvidSource source, Predicate<SpiffeId> peers) {
    return new SvidTrustManager(source, peers);
  }

  private static SSLContext context(SvidSource source, Predicate<SpiffeId> peers) {
    return context(new KeyManager[]{keyManager(source)}, trustManager(source, peers));
  }

  private static SSLContext context(KeyManager[] keys, TrustManager trust) {
    try {
      SSLContext context = SSLContext.getInstance("TLSv1.3");
      context.init(keys, new TrustManager[]{trust}, null);
      return context;
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("TLS 1.3 is not available in this JDK", e);
    }
  }
}
