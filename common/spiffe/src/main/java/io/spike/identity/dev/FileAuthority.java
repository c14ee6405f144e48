package io.spike.identity.dev;

import io.spike.identity.PemFiles;
import io.spike.identity.SpiffeId;
import java.io.IOException;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.KeyStore;
import java.security.PublicKey;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import javax.security.auth.x500.X500Principal;

/** A certificate authority in PEM files, for issuing SVIDs where there is no SPIRE. */
public final class FileAuthority {

  /** The clock of an administrator's machine can be less accurate than a server's. */
  public static final Duration BACKDATING = Duration.ofMinutes(5);
  private static final int KEY_CERT_SIGN = 5;

  private final Path file;
  private final List<X509Certificate> bundle;
  private final X509Authority authority;

  private FileAuthority(Path file, List<X509Certificate> bundle, X509Authority authority) {
    this.file = file;
    this.bundle = bundle;
    this.authority = authority;
  }

  /** A new self-signed EC P-256 CA, for the caller to store. */
  public static KeyStore.PrivateKeyEntry generate(String trustDomain, Duration lifetime) {
    return toEntry(X509Authority.create(trustDomain, lifetime));
  }

  /**
   * The same for production. It is not backdated, because a recovery from a compromise trusts only CAs that are dated
   * after the isolation.
   */
  public static KeyStore.PrivateKeyEntry generate(X500Principal subject, String trustDomain, Duration lifetime) {
    return toEntry(X509Authority.create(subject, trustDomain, Duration.ZERO, lifetime));
  }

  public static KeyPair newKeys() {
    return X509Authority.newKeys();
  }

  private static KeyStore.PrivateKeyEntry toEntry(X509Authority authority) {
    return new KeyStore.PrivateKeyEntry(authority.privateKey(), new X509Certificate[]{authority.certificate()});
  }

  /** Reads the CA that signs from the start of {@code certificates}; any others in that file join the bundle. */
  public static FileAuthority read(Path certificates, Path key) throws IOException {
    List<X509Certificate> bundle = List.copyOf(PemFiles.completeCertificates(certificates));
    X509Certificate ca = bundle.getFirst();
    boolean[] usage = ca.getKeyUsage();
    if (ca.getBasicConstraints() < 0 || (usage != null && !usage[KEY_CERT_SIGN])) {
      throw new IOException(
          "'" + certificates + "' does not start with a CA certificate; use one with CA:TRUE and keyCertSign");
    }
    return new FileAuthority(certificates, bundle, new X509Authority(ca, PemFiles.privateKey(key, ca.getPublicKey())));
  }

  /** All certificates of the CA's file. */
  public List<X509Certificate> bundle() {
    return bundle;
  }

  /**
   * Issues an SVID with a new EC P-256 key.
   *
   * @throws IllegalArgumentException if the CA would expire before the SVID, or its key is neither RSA nor EC
   */
  public IssuedSvid issue(SpiffeId id, List<String> dnsNames, Duration ttl) {
    requireValidFor(ttl);
    KeyPair keys = newKeys();
    return new IssuedSvid(id, List.of(authority.sign(id, dnsNames, keys.getPublic(), ttl)), keys.getPrivate());
  }

  /** Like {@link #issue} for an existing key. The certificate is valid from {@link #BACKDATING} ago. */
  public X509Certificate certify(SpiffeId id, List<String> hosts, PublicKey key, Duration ttl) {
    requireValidFor(ttl);
    return authority.sign(new X500Principal("O=SPIKE"), id, hosts, key, BACKDATING, ttl);
  }

  private void requireValidFor(Duration ttl) {
    Instant now = Instant.now();
    Instant expiry = authority.certificate().getNotAfter().toInstant();
    if (expiry.isBefore(now)) {
      throw new IllegalArgumentException("the CA in '" + file + "' expired at " + expiry + "; replace it");
    }
    if (expiry.isBefore(now.plus(ttl))) {
      throw new IllegalArgumentException("the CA in '" + file + "' expires at " + expiry
          + ", before the SVID would; use a shorter TTL or replace the CA");
    }
  }
}
