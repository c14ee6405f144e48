package io.spike.identity;

import io.spike.identity.SpiffeCertificates.Direction;
import java.io.IOException;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.PrivateKey;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * The PEM files of an X.509-SVID. The certificate and the key may be in the same file.
 *
 * @param certificate the chain, leaf first
 * @param key unencrypted, in PKCS #8, PKCS #1 or SEC 1
 * @param bundle the CA certificates of the SVID's own trust domain
 * @param federatedBundles the CA certificates of other trust domains, by trust domain name
 */
public record SvidFiles(Path certificate, Path key, Path bundle, Map<String, Path> federatedBundles) {

  private static final long RETRY_MILLIS = 100;

  /** @throws IllegalArgumentException if a key of {@code federatedBundles} is not a trust domain name */
  public SvidFiles {
    federatedBundles = Map.copyOf(federatedBundles);
    for (String name : federatedBundles.keySet()) {
      if (!SpiffeId.isTrustDomain(name)) {
        throw new IllegalArgumentException("'" + name + "' is not a trust domain name, such as example.org");
      }
    }
  }

  /** Files without federated bundles. */
  public SvidFiles(Path certificate, Path key, Path bundle) {
    this(certificate, key, bundle, Map.of());
  }

  /** Reads the first identity, retrying until {@code timeout} while the files are missing or inconsistent. */
  Identity await(Duration timeout, Predicate<SpiffeId> selector) throws IdentityUnavailableException {
    long deadline = System.nanoTime() + timeout.toNanos();
    Identity identity = null;
    while (identity == null) {
      try {
        identity = read();
      } catch (IOException e) {
        if (deadline - System.nanoTime() < RETRY_MILLIS * 1_000_000 || !pause()) {
          throw new IdentityUnavailableException("cannot load the SVID: " + e.getMessage(), e);
        }
      }
    }
    if (!selector.test(identity.id())) {
      throw new IdentityUnavailableException("the certificate in '" + certificate + "' is for " + identity.id()
          + ", which is not the required SPIFFE ID; use a certificate for this role or, "
          + OwnTrustDomain.advice(identity.id()), null);
    }
    return identity;
  }

  private static boolean pause() {
    try {
      Thread.sleep(RETRY_MILLIS);
      return true;
    } catch (InterruptedException ignored) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  /** Reads the files and verifies that they belong together, as a peer would. The generation is 1. */
  Identity read() throws IOException {
    List<X509Certificate> chain = certificates(certificate, "the SVID's certificate chain");
    SpiffeId id = idOf(chain.getFirst());
    PrivateKey privateKey;
    try {
      privateKey = PemFiles.privateKey(key, chain.getFirst().getPublicKey());
    } catch (IOException e) {
      throw new IOException(e.getMessage() + "; provide the private key for '" + certificate + "'", e);
    }
    Map<String, List<X509Certificate>> bundles = new HashMap<>();
    bundles.put(id.trustDomain(), authorities(bundle, id.trustDomain()));
    for (Map.Entry<String, Path> federated : federatedBundles.entrySet()) {
      if (federated.getKey().equals(id.trustDomain())) {
        throw new IOException("'" + federated.getValue() + "' is given as a federated bundle for the SVID's own trust"
            + " domain " + id.trustDomain() + "; add its certificates to '" + bundle + "' instead");
      }
      bundles.put(federated.getKey(), authorities(federated.getValue(), federated.getKey()));
    }
    Identity identity = new Identity(1, id, chain, privateKey, bundles);
    verify(identity);
    return identity;
  }

  private SpiffeId idOf(X509Certificate leaf) throws IOException {
    try {
      for (Direction direction : Direction.values()) {
        SpiffeCertificates.checkLeafProfile(leaf, direction);
      }
      return SpiffeCertificates.idOf(leaf);
    } catch (CertificateException e) {
      throw new IOException("'" + certificate + "' does not start with an X.509-SVID: " + e.getMessage()
          + "; issue a certificate with one spiffe:// URI SAN, digitalSignature, serverAuth and clientAuth", e);
    }
  }

  private void verify(Identity identity) throws IOException {
    X509Certificate leaf = identity.chain().getFirst();
    Instant now = Instant.now();
    if (now.isAfter(leaf.getNotAfter().toInstant())) {
      throw new IOException("the certificate in '" + certificate + "' expired at " + leaf.getNotAfter().toInstant()
          + "; check the program that renews it");
    }
    if (now.isBefore(leaf.getNotBefore().toInstant())) {
      throw new IOException("the certificate in '" + certificate + "' is not valid before "
          + leaf.getNotBefore().toInstant() + "; check the clocks of this machine and the issuer");
    }
    try {
      new VerifiedPeerCache().verify(identity, identity.chain().toArray(new X509Certificate[0]),
          Direction.PEER_IS_CLIENT);
    } catch (CertificateException e) {
      throw new IOException("the chain in '" + certificate + "' does not verify against the bundle in '" + bundle
          + "': " + e.getMessage() + "; put the intermediate CAs after the leaf, and the root CA in the bundle", e);
    }
  }

  /** Rejects a merged bundle, which would let the CA of one trust domain issue the SPIFFE IDs of another. */
  private static List<X509Certificate> authorities(Path file, String trustDomain) throws IOException {
    List<X509Certificate> authorities = certificates(file, "the CA certificates of " + trustDomain);
    for (X509Certificate authority : authorities) {
      String named = SpiffeCertificates.trustDomainOf(authority);
      if (named != null && !named.equals(trustDomain)) {
        throw new IOException("'" + file + "' is the bundle of " + trustDomain + " but contains a CA of " + named
            + "; keep each trust domain in its own file, and list the others as federated bundles");
      }
    }
    return authorities;
  }

  private static List<X509Certificate> certificates(Path file, String content) throws IOException {
    try {
      return PemFiles.completeCertificates(file);
    } catch (IOException e) {
      throw new IOException(e.getMessage() + "; provide a readable PEM file with " + content, e);
    }
  }

  /** A digest of all contents, because modification times and sizes can survive a rotation. Empty if unreadable. */
  String fingerprint() {
    List<Path> all = new ArrayList<>(List.of(certificate, key, bundle));
    all.addAll(federatedBundles.values());
    try {
      MessageDigest digest = MessageDigest.getInstance("SHA-256");
      StringBuilder fingerprint = new StringBuilder();
      for (Path file : all) {
        byte[] content = PemFiles.read(file);
        HexFormat.of().formatHex(fingerprint, digest.digest(content));
        Arrays.fill(content, (byte) 0);
      }
      return fingerprint.toString();
    } catch (IOException ignored) {
      return "";
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("SHA-256 is not available in this JDK", e);
    }
  }
}
