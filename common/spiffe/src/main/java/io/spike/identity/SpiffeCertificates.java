package io.spike.identity;

import java.security.cert.CertificateException;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The X.509-SVID standard's requirements for a leaf certificate, beyond a valid chain.
 *
 * @see <a href="https://github.com/spiffe/spiffe/blob/main/standards/X509-SVID.md">X509-SVID</a>
 */
final class SpiffeCertificates {

  private static final int SAN_URI = 6;
  private static final int DIGITAL_SIGNATURE = 0;
  private static final int KEY_CERT_SIGN = 5;
  private static final int CRL_SIGN = 6;

  private SpiffeCertificates() {}

  /** The SPIFFE ID of {@code leaf}, which must have exactly one URI name. */
  static SpiffeId idOf(X509Certificate leaf) throws CertificateException {
    String uri = null;
    Collection<List<?>> names = namesOf(leaf);
    if (names != null) {
      for (List<?> name : names) {
        // Check the tag before the value: an otherName's value is a byte array chosen by an unauthenticated peer.
        if (name.get(0) instanceof Integer tag && tag == SAN_URI) {
          if (uri != null) {
            throw new CertificateException("the certificate has more than one URI SAN");
          }
          uri = String.valueOf(name.get(1));
        }
      }
    }
    if (uri == null) {
      throw new CertificateException("the certificate has no URI SAN");
    }
    try {
      return SpiffeId.parse(uri);
    } catch (IllegalArgumentException e) {
      throw new CertificateException("the certificate's URI SAN is not a SPIFFE ID: " + e.getMessage(), e);
    }
  }

  /** The trust domain that a CA certificate names in its SPIFFE ID; null if it has none, which the standard allows. */
  static @Nullable String trustDomainOf(X509Certificate authority) {
    try {
      for (List<?> name : Objects.requireNonNullElse(namesOf(authority), List.<List<?>>of())) {
        if (name.get(0).equals(SAN_URI) && name.get(1) instanceof String uri && uri.startsWith("spiffe://")) {
          return uri.split("/", -1)[2];
        }
      }
      return null;
    } catch (CertificateException ignored) {
      return null;
    }
  }

  private static @Nullable Collection<List<?>> namesOf(X509Certificate leaf) throws CertificateException {
    try {
      return leaf.getSubjectAlternativeNames();
    } catch (CertificateParsingException e) {
      throw new CertificateException("cannot parse the certificate's subject alternative names", e);
    }
  }

  /** Rejects CA certificates, and certificates that may not be used in {@code direction}. */
  static void checkLeafProfile(X509Certificate leaf, Direction direction) throws CertificateException {
    if (leaf.getBasicConstraints() != -1) {
      throw new CertificateException("the certificate is a CA certificate, not a workload certificate");
    }
    boolean[] usage = leaf.getKeyUsage();
    if (usage == null || !usage[DIGITAL_SIGNATURE]) {
      throw new CertificateException("the certificate's key usage lacks digitalSignature");
    }
    if (usage[KEY_CERT_SIGN] || usage[CRL_SIGN]) {
      throw new CertificateException("the certificate's key usage must not include keyCertSign or cRLSign");
    }
    List<String> purposes = leaf.getExtendedKeyUsage();
    if (purposes != null && !purposes.contains(direction.purpose)) {
      throw new CertificateException("the certificate's extended key usage lacks " + direction.purposeName);
    }
  }

  /** The peer's side of a connection. */
  enum Direction {
    PEER_IS_CLIENT("1.3.6.1.5.5.7.3.2", "clientAuth"), PEER_IS_SERVER("1.3.6.1.5.5.7.3.1", "serverAuth");

    private final String purpose;
    private final String purposeName;

    Direction(String purpose, String purposeName) {
      this.purpose = purpose;
      this.purposeName = purposeName;
    }
  }
}
