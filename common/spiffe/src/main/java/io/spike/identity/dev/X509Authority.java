package io.spike.identity.dev;

import io.spike.identity.SpiffeId;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Date;
import java.util.List;
import javax.security.auth.x500.X500Principal;
import org.bouncycastle.asn1.ASN1Encodable;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.ASN1OctetString;
import org.bouncycastle.asn1.x509.AuthorityKeyIdentifier;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.GeneralNamesBuilder;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.asn1.x509.SubjectKeyIdentifier;
import org.bouncycastle.cert.CertIOException;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509ExtensionUtils;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.bouncycastle.util.IPAddress;

/** A certificate authority that signs SVIDs. Thread-safe. */
final class X509Authority {

  /** SPIRE's allowance for clocks that are behind. */
  private static final Duration CLOCK_SKEW_ALLOWANCE = Duration.ofSeconds(10);
  private static final Duration CA_LIFETIME = Duration.ofDays(365);
  private static final int SERIAL_BITS = 127;
  private static final SecureRandom RANDOM = new SecureRandom();

  private final X509Certificate certificate;
  private final PrivateKey privateKey;

  X509Authority(X509Certificate certificate, PrivateKey privateKey) {
    this.certificate = certificate;
    this.privateKey = privateKey;
  }

  /** A new self-signed EC P-256 authority. */
  static X509Authority create(String trustDomain) {
    return create(trustDomain, CA_LIFETIME);
  }

  static X509Authority create(String trustDomain, Duration lifetime) {
    return create(new X500Principal("O=SPIKE development, CN=" + trustDomain), trustDomain, CLOCK_SKEW_ALLOWANCE,
        lifetime);
  }

  static X509Authority create(X500Principal name, String trustDomain, Duration backdating, Duration lifetime) {
    KeyPair keys = newKeys();
    X509Certificate certificate = new Builder(name, name, keys.getPublic(), backdating, lifetime)
        .extension(Extension.basicConstraints, true, new BasicConstraints(true))
        .extension(Extension.keyUsage, true, new KeyUsage(KeyUsage.keyCertSign | KeyUsage.cRLSign))
        .extension(Extension.subjectAlternativeName, false, uri("spiffe://" + trustDomain))
        .sign(keys.getPrivate());
    return new X509Authority(certificate, keys.getPrivate());
  }

  X509Certificate certificate() {
    return certificate;
  }

  PrivateKey privateKey() {
    return privateKey;
  }

  /** Nexus also gets the name localhost: clients unaware of SPIFFE check the host name. */
  static List<String> defaultDnsNames(SpiffeId id) {
    return id.path().startsWith("/spike/nexus") ? List.of("localhost") : List.of();
  }

  X509Certificate sign(SpiffeId id, List<String> dnsNames, PublicKey key, Duration lifetime) {
    return sign(new X500Principal("O=SPIKE development"), id, dnsNames, key, CLOCK_SKEW_ALLOWANCE, lifetime);
  }

  X509Certificate sign(X500Principal subject, SpiffeId id, List<String> hosts, PublicKey key, Duration backdating,
      Duration lifetime) {
    Builder leaf = new Builder(certificate.getSubjectX500Principal(), subject, key, backdating, lifetime);
    // The authority's name survives its rotation; the key identifier tells the two apart. It is copied, because CAs compute it in different ways.
    byte[] identifier = certificate.getExtensionValue(Extension.subjectKeyIdentifier.getId());
    if (identifier != null) {
      leaf.extension(Extension.authorityKeyIdentifier, false, new AuthorityKeyIdentifier(
          SubjectKeyIdentifier.getInstance(ASN1OctetString.getInstance(identifier).getOctets()).getKeyIdentifier()));
    }
    return leaf
        .extension(Extension.basicConstraints, true, new BasicConstraints(false))
        .extension(Extension.keyUsage, true, new KeyUsage(KeyUsage.digitalSignature))
        .extension(Extension.extendedKeyUsage, false,
            new ExtendedKeyUsage(new KeyPurposeId[]{KeyPurposeId.id_kp_serverAuth, KeyPurposeId.id_kp_clientAuth}))
        .extension(Extension.subjectAlternativeName, false, names(id, hosts))
        .sign(privateKey);
  }

  /** A fresh EC P-256 key pair. */
  static KeyPair newKeys() {
    try {
      KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
      generator.initialize(new ECGenParameterSpec("secp256r1"), RANDOM);
      return generator.generateKeyPair();
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("EC P-256 is not available in this JDK", e);
    }
  }

  private static GeneralNames uri(String uri) {
    return new GeneralNames(new GeneralName(GeneralName.uniformResourceIdentifier, uri));
  }

  private static GeneralNames names(SpiffeId id, List<String> hosts) {
    GeneralNamesBuilder names = new GeneralNamesBuilder().addNames(uri(id.toString()));
    for (String host : hosts) {
      names.addName(new GeneralName(IPAddress.isValid(host) ? GeneralName.iPAddress : GeneralName.dNSName, host));
    }
    return names.build();
  }

  /** Builds a certificate. */
  private static final class Builder {
    private final JcaX509v3CertificateBuilder certificate;

    Builder(X500Principal issuer, X500Principal subject, PublicKey key, Duration backdating, Duration lifetime) {
      Instant now = Instant.now();
      this.certificate = new JcaX509v3CertificateBuilder(issuer, new BigInteger(SERIAL_BITS, RANDOM),
          Date.from(now.minus(backdating)),
          // Round up: certificates have whole seconds and must not expire earlier than promised.
          Date.from(now.plus(lifetime).plusMillis(999).truncatedTo(ChronoUnit.SECONDS)), subject, key);
      try {
        certificate.addExtension(Extension.subjectKeyIdentifier, false,
            new JcaX509ExtensionUtils().createSubjectKeyIdentifier(key));
      } catch (GeneralSecurityException | CertIOException e) {
        throw new IllegalStateException("cannot create key identifiers", e);
      }
    }

    Builder extension(ASN1ObjectIdentifier oid, boolean critical,
        ASN1Encodable value) {
      try {
        certificate.addExtension(oid, critical, value);
        return this;
      } catch (CertIOException e) {
        throw new IllegalStateException("extension " + oid + " cannot be encoded", e);
      }
    }

    X509Certificate sign(PrivateKey issuerKey) {
      String algorithm = switch (issuerKey.getAlgorithm()) {
        case "EC" -> "SHA256withECDSA";
        case "RSA" -> "SHA256withRSA";
        default -> throw new IllegalArgumentException(
            "the CA's key is " + issuerKey.getAlgorithm() + "; use a CA with an RSA or EC key");
      };
      try {
        return new JcaX509CertificateConverter().getCertificate(
            certificate.build(new JcaContentSignerBuilder(algorithm).build(issuerKey)));
      } catch (OperatorCreationException | CertificateException e) {
        throw new IllegalStateException("the CA failed to sign", e);
      }
    }
  }
}
