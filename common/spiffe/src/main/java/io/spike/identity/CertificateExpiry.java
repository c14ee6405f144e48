package io.spike.identity;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Finds the certificates that have expired, or that should have been renewed by now. Stateless. */
public final class CertificateExpiry {

  private static final String SUBJECT_KEY_ID = "2.5.29.14";
  private static final String AUTHORITY_KEY_ID = "2.5.29.35";
  /** A subject key identifier is wrapped in two DER octet strings. */
  private static final int KEY_ID_OFFSET = 4;

  /** SPIRE renews at half of the lifetime, and cert-manager and certbot at two thirds. */
  private static final Margin USUAL = new Margin(4, Duration.ofDays(30));
  /** SPIRE signs with a CA until a sixth of its lifetime is left, and those SVIDs stay in use for a while. */
  private static final Margin ROTATING_CA = new Margin(20, Duration.ofDays(3));
  private static final Margin SERVER = new Margin(6, Duration.ofDays(14));

  /** The end of a certificate's lifetime: the lifetime over {@code divisor}, but at most {@code max}. */
  private record Margin(int divisor, Duration max) {

    boolean isReached(X509Certificate certificate, Instant now) {
      Duration left = Duration.between(now, expiry(certificate));
      Duration lifetime = Duration.between(certificate.getNotBefore().toInstant(), expiry(certificate));
      return left.compareTo(max) < 0 && left.compareTo(lifetime.dividedBy(divisor)) < 0;
    }
  }

  private CertificateExpiry() {}

  /** Of the SVID and the CAs that it depends on, describes the first to expire among those that are due for renewal. */
  public static Optional<String> warning(Identity identity, Instant now) {
    X509Certificate svid = identity.chain().getFirst();
    List<X509Certificate> bundle = ownBundle(identity);
    return path(identity).stream().filter(certificate -> {
      boolean endsSvid = certificate.equals(svid) || expiry(certificate).isBefore(expiry(svid));
      boolean isLastCa = bundle.contains(certificate)
          && bundle.stream().noneMatch(other -> expiry(other).isAfter(expiry(certificate)));
      return (endsSvid || isLastCa ? USUAL : ROTATING_CA).isReached(certificate, now);
    }).min(Comparator.comparing(CertificateExpiry::expiry)).map(first -> describe(name(first, identity), first, now));
  }

  /** Describes a server certificate that is due for renewal. */
  public static Optional<String> warning(ServerCertificate certificate, Instant now) {
    return Optional.of(certificate.leaf()).filter(leaf -> SERVER.isReached(leaf, now))
        .map(leaf -> describe("the server certificate", leaf, now));
  }

  /** Describes the SVID, or a CA that it depends on, if that has expired. */
  static Optional<String> findExpired(Identity identity, Instant now) {
    for (X509Certificate certificate : path(identity)) {
      if (now.isAfter(expiry(certificate))) {
        return Optional.of(describe(name(certificate, identity), certificate, now));
      }
    }
    return Optional.empty();
  }

  /** The SVID, its intermediate CAs, and the longest-lasting CA of the bundle that has issued the last of those. */
  private static List<X509Certificate> path(Identity identity) {
    List<X509Certificate> bundle = ownBundle(identity);
    List<X509Certificate> path = new ArrayList<>();
    for (X509Certificate certificate : identity.chain()) {
      path.add(certificate);
      Optional<X509Certificate> anchor = findIssuer(bundle, certificate, authority -> hasKeyOf(authority, certificate));
      if (anchor.isPresent()) {
        path.add(anchor.get());
        return path;
      }
    }
    // A certificate can also identify its issuer by serial number, or only by name.
    findIssuer(bundle, path.getLast(), any -> true).ifPresent(path::add);
    return path;
  }

  private static Optional<X509Certificate> findIssuer(List<X509Certificate> bundle, X509Certificate certificate,
      Predicate<X509Certificate> filter) {
    return bundle.stream()
        .filter(authority -> authority.getSubjectX500Principal().equals(certificate.getIssuerX500Principal()))
        .filter(filter).max(Comparator.comparing(CertificateExpiry::expiry));
  }

  /** Compares key identifiers, because a signature check is too slow for every readiness check. */
  private static boolean hasKeyOf(X509Certificate authority, X509Certificate certificate) {
    byte[] keyId = authority.getExtensionValue(SUBJECT_KEY_ID);
    byte[] reference = certificate.getExtensionValue(AUTHORITY_KEY_ID);
    return keyId != null && reference != null && keyId.length > KEY_ID_OFFSET
        && new String(reference, ISO_8859_1).contains(new String(keyId, ISO_8859_1).substring(KEY_ID_OFFSET));
  }

  private static List<X509Certificate> ownBundle(Identity identity) {
    return identity.bundles().getOrDefault(identity.id().trustDomain(), List.of());
  }

  private static String name(X509Certificate certificate, Identity identity) {
    return certificate.equals(identity.chain().getFirst())
        ? "the SVID"
        : "the CA '" + certificate.getSubjectX500Principal() + "'";
  }

  private static String describe(String name, X509Certificate certificate, Instant now) {
    return name + (now.isAfter(expiry(certificate)) ? " expired at " : " expires at ") + expiry(certificate);
  }

  private static Instant expiry(X509Certificate certificate) {
    return certificate.getNotAfter().toInstant();
  }
}
