package io.spike.identity;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Reads {@code X509SVIDResponse} of the Workload API.
 *
 * @see <a href="https://github.com/spiffe/spiffe/blob/main/standards/SPIFFE_Workload_API.md">Workload API</a>
 */
final class SvidResponse {

  private static final int MAX_SVIDS = 1000;

  /** One offered SVID, still encoded. */
  @SuppressWarnings("ArrayRecordComponent") // never compared
  private record OfferedSvid(SpiffeId id, byte[] chain, byte[] key, byte[] bundle) {
    @Override
    public String toString() {
      return "OfferedSvid[" + id + "]";
    }
  }

  private final List<OfferedSvid> offers = new ArrayList<>();
  private final Map<String, byte[]> federated = new HashMap<>();

  private SvidResponse() {}

  /**
   * The first offered identity that {@code selector} accepts. Wipes {@code message}.
   *
   * @throws NoMatchingIdentityException when it accepts none of those offered
   * @throws IOException when the message breaks the standard
   */
  static Identity read(byte[] message, Predicate<SpiffeId> selector, long generation) throws IOException {
    SvidResponse response = new SvidResponse();
    try {
      response.parse(message);
      return response.choose(selector, generation);
    } catch (CertificateException e) {
      throw new IOException("cannot parse an SVID: " + e.getMessage(), e);
    } catch (GeneralSecurityException e) {
      throw new IOException("cannot parse the private key of an SVID", e);
    } finally {
      Arrays.fill(message, (byte) 0);
      for (OfferedSvid offer : response.offers) {
        Arrays.fill(offer.key, (byte) 0);
      }
    }
  }

  /** None of the offered identities is the one we need. */
  static final class NoMatchingIdentityException extends IOException {
    private static final long serialVersionUID = 1;

    NoMatchingIdentityException(String message) {
      super(message);
    }
  }

  private void parse(byte[] message) throws IOException {
    ProtobufFields<IOException> fields = ProtobufFields.read(message, WorkloadApi::malformedResponse);
    for (ProtobufFields<IOException> svid : fields.messages(1)) {
      if (offers.size() == MAX_SVIDS) {
        throw new IOException("the response contains more than " + MAX_SVIDS + " SVIDs");
      }
      offers.add(parseOfferedSvid(svid));
    }
    for (ProtobufFields<IOException> entry : fields.messages(3)) {
      addFederatedBundle(entry.text(1), entry.content(2));
    }
  }

  private static OfferedSvid parseOfferedSvid(ProtobufFields<IOException> svid) throws IOException {
    try {
      return new OfferedSvid(SpiffeId.parse(svid.text(1)), svid.content(2), svid.content(3), svid.content(4));
    } catch (IllegalArgumentException e) {
      throw new IOException("the response contains a malformed SPIFFE ID: " + e.getMessage(), e);
    }
  }

  private void addFederatedBundle(String trustDomain, byte[] bundle) throws IOException {
    String name = trustDomain.startsWith("spiffe://") ? trustDomain.substring("spiffe://".length()) : trustDomain;
    if (!SpiffeId.isTrustDomain(name)) {
      throw new IOException("the response contains a bundle for the malformed trust domain '" + name + "'");
    }
    federated.put(name, bundle);
  }

  private Identity choose(Predicate<SpiffeId> selector, long generation) throws IOException, GeneralSecurityException {
    for (OfferedSvid offer : offers) {
      if (selector.test(offer.id)) {
        return identity(offer, generation);
      }
    }
    StringBuilder names = new StringBuilder();
    for (OfferedSvid offer : offers) {
      names.append(names.isEmpty() ? "" : ", ").append(offer.id);
    }
    throw new NoMatchingIdentityException(
        offers.isEmpty()
            ? "no identity is issued to this process"
            : "none of the issued identities has the required SPIFFE ID: " + names + "; "
                + OwnTrustDomain.advice(offers.getFirst().id));
  }

  private Identity identity(OfferedSvid offer, long generation) throws IOException, GeneralSecurityException {
    CertificateFactory factory = CertificateFactory.getInstance("X.509");
    List<X509Certificate> chain = certificates(factory, offer.chain);
    if (chain.isEmpty()) {
      throw new IOException("the SVID of " + offer.id + " contains no certificate");
    }
    X509Certificate leaf = chain.getFirst();
    if (!SpiffeCertificates.idOf(leaf).equals(offer.id)) {
      throw new IOException("the SVID of " + offer.id + " contains a different SPIFFE ID");
    }
    PrivateKey key = KeyFactory.getInstance(leaf.getPublicKey().getAlgorithm())
        .generatePrivate(new PKCS8EncodedKeySpec(offer.key));
    Map<String, List<X509Certificate>> bundles = new HashMap<>();
    for (Map.Entry<String, byte[]> bundle : federated.entrySet()) {
      bundles.put(bundle.getKey(), List.copyOf(certificates(factory, bundle.getValue())));
    }
    for (OfferedSvid other : offers) {
      if (other == offer || !other.id.trustDomain().equals(offer.id.trustDomain())) {
        bundles.put(other.id.trustDomain(), List.copyOf(certificates(factory, other.bundle)));
      }
    }
    return new Identity(generation, offer.id, chain, key, bundles);
  }

  private static List<X509Certificate> certificates(CertificateFactory factory, byte[] der)
      throws CertificateException {
    List<X509Certificate> certificates = new ArrayList<>();
    for (Certificate certificate : factory.generateCertificates(new ByteArrayInputStream(der))) {
      certificates.add((X509Certificate) certificate);
    }
    return certificates;
  }
}
