package io.spike.identity;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import org.jspecify.annotations.Nullable;

/**
 * TLS clients for servers that have no SPIFFE identity: Vault, S3, audit sinks and transparency log witnesses. Error
 * messages name the file.
 */
public final class ExternalTls {

  /** Where distributions keep their CA bundle: Debian and Alpine, Red Hat, SUSE, others. */
  private static final List<String> SYSTEM_BUNDLES = List.of("/etc/ssl/certs/ca-certificates.crt",
      "/etc/pki/tls/certs/ca-bundle.crt", "/etc/ssl/ca-bundle.pem", "/etc/ssl/cert.pem");
  private static final String BUNDLE_VARIABLE = "SSL_CERT_FILE";

  private ExternalTls() {}

  /** PEM files of a client certificate chain and its unencrypted private key; both may be the same file. */
  public record ClientCertificate(Path chain, Path key) {}

  /** A context that uses {@link #trustManagers} and presents the {@code client} certificate, if given. */
  public static SSLContext context(@Nullable Path ca, @Nullable ClientCertificate client,
      Map<String, String> environment) throws IOException {
    try {
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(client == null ? null : keyManagers(client), trustManagers(ca, environment), null);
      return context;
    } catch (GeneralSecurityException e) {
      throw new IOException("cannot set up TLS: " + e.getMessage(), e);
    }
  }

  /** A context that trusts only the certificates in the PEM text. */
  public static SSLContext trusting(String pem) throws IOException {
    try {
      var authorities = CertificateFactory.getInstance("X.509")
          .generateCertificates(new ByteArrayInputStream(pem.getBytes(StandardCharsets.UTF_8)));
      if (authorities.isEmpty() || pem.contains("PRIVATE KEY")) {
        throw new IOException("expected only PEM certificates");
      }
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(null, managersOf(storeOf(authorities)), null);
      return context;
    } catch (GeneralSecurityException e) {
      throw new IOException("expected only PEM certificates", e);
    }
  }

  /**
   * Trusts only the certificates in {@code ca}. Without that file, trusts the system's CA bundle ({@code SSL_CERT_FILE} overrides its
   * location) and the JVM's trust store, which is empty in the packaged runtime.
   */
  public static TrustManager[] trustManagers(@Nullable Path ca, Map<String, String> environment) throws IOException {
    try {
      return managersOf(storeOf(ca == null ? systemAuthorities(environment) : PemFiles.certificates(ca)));
    } catch (GeneralSecurityException e) {
      throw new IOException("cannot use the CA certificates: " + e.getMessage(), e);
    }
  }

  /** The system's CA bundle, for a library that takes a file. {@code SSL_CERT_FILE} overrides its location. */
  public static Optional<Path> systemBundle(Map<String, String> environment) {
    String named = environment.getOrDefault(BUNDLE_VARIABLE, "");
    return named.isEmpty()
        ? SYSTEM_BUNDLES.stream().map(Path::of).filter(Files::isReadable).findFirst()
        : Optional.of(Path.of(named));
  }

  private static List<X509Certificate> systemAuthorities(Map<String, String> environment)
      throws IOException, GeneralSecurityException {
    List<X509Certificate> authorities = new ArrayList<>(
        List.of(((X509TrustManager) managersOf(null)[0]).getAcceptedIssuers()));
    // An explicit JVM trust store is meant to restrict trust.
    if (System.getProperty("javax.net.ssl.trustStore") != null) {
      return authorities;
    }
    Optional<Path> bundle = systemBundle(environment);
    if (bundle.isPresent()) {
      authorities.addAll(PemFiles.certificates(bundle.get()));
    }
    if (authorities.isEmpty()) {
      throw new IOException("this machine has no CA bundle: install the ca-certificates package, or set "
          + BUNDLE_VARIABLE);
    }
    return authorities;
  }

  private static TrustManager[] managersOf(@Nullable KeyStore store) throws GeneralSecurityException {
    TrustManagerFactory factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
    factory.init(store);
    return factory.getTrustManagers();
  }

  private static KeyManager[] keyManagers(ClientCertificate client) throws IOException, GeneralSecurityException {
    List<X509Certificate> chain = PemFiles.certificates(client.chain);
    char[] noPassword = {};
    KeyStore store = emptyStore();
    store.setKeyEntry("client", PemFiles.privateKey(client.key, chain.getFirst().getPublicKey()), noPassword,
        chain.toArray(X509Certificate[]::new));
    KeyManagerFactory factory = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
    factory.init(store, noPassword);
    return factory.getKeyManagers();
  }

  private static KeyStore storeOf(Collection<? extends Certificate> authorities)
      throws IOException, GeneralSecurityException {
    KeyStore store = emptyStore();
    for (Certificate authority : authorities) {
      store.setCertificateEntry("ca-" + store.size(), authority);
    }
    return store;
  }

  private static KeyStore emptyStore() throws IOException, GeneralSecurityException {
    KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
    store.load(null, null);
    return store;
  }
}
