package io.spike.identity;

import static io.spike.identity.TestCertificates.uri;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.spike.identity.SpiffeCertificates.Direction;
import io.spike.identity.TestCertificates.Shape;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Which checks are skipped for a cached leaf certificate, and which are repeated. */
class VerifiedPeerCacheTest {

  private static final TestCertificates OURS = new TestCertificates("spike.ist");
  private static final TestCertificates FORMER = new TestCertificates("spike.ist");
  private static final String ID = "spiffe://spike.ist/peer";
  private static final Identity OWN = OURS.identity(Shape.of(ID), "spike.ist");

  private final VerifiedPeerCache peers = new VerifiedPeerCache();

  /** The leaf cannot be verified without its intermediate, so success proves a cache hit. */
  @Test
  void cachedLeafIsNotVerifiedAgain() throws Exception {
    Shape intermediate = intermediate();
    X509Certificate intermediateCa = OURS.sign(intermediate);
    X509Certificate leaf = Shape.of(ID).sign(intermediateCa.getSubjectX500Principal(), intermediate.keys);
    assertThatThrownBy(() -> verify(OWN, leaf)).isInstanceOf(CertificateException.class);
    assertThat(verify(OWN, leaf, intermediateCa).id()).isEqualTo(SpiffeId.parse(ID));
    assertThat(verify(OWN, leaf)).isSameAs(verify(OWN, leaf, intermediateCa));
  }

  @Test
  void certificateCachedAsClientIsVerifiedAgainAsServer() throws Exception {
    X509Certificate leaf = OURS.sign(Shape.of(ID).purposes(KeyPurposeId.id_kp_clientAuth));
    assertThat(verify(OWN, leaf).id()).isEqualTo(SpiffeId.parse(ID));
    assertThatThrownBy(() -> peers.verify(OWN, new X509Certificate[]{leaf}, Direction.PEER_IS_SERVER))
        .hasMessageContaining("lacks serverAuth");
  }

  @Test
  void cachedLeafIsRejectedAfterCaRemoval() throws Exception {
    X509Certificate leaf = OURS.sign(Shape.of(ID));
    assertThat(verify(OWN, leaf).id()).isEqualTo(SpiffeId.parse(ID));
    Identity without = new Identity(2, OWN.id(), OWN.chain(), OWN.key(),
        Map.of("spike.ist", List.of(FORMER.authority)));
    assertThatThrownBy(() -> verify(without, leaf)).hasMessageContaining("failed verification");
    Identity foreign = new Identity(3, OWN.id(), OWN.chain(), OWN.key(),
        Map.of("elsewhere.org", List.of(FORMER.authority)));
    assertThatThrownBy(() -> verify(foreign, leaf)).hasMessageContaining("no trust bundle");
  }

  @Test
  @Tag("slow")
  void cachedLeafExpiresWithItsChain() throws Exception {
    Instant end = Instant.now().plusSeconds(2);
    Shape intermediate = intermediate().valid(Instant.now().minusSeconds(10), end);
    X509Certificate intermediateCa = OURS.sign(intermediate);
    X509Certificate leaf = Shape.of(ID).sign(intermediateCa.getSubjectX500Principal(), intermediate.keys);
    assertThat(verify(OWN, leaf, intermediateCa).notAfterMillis()).isEqualTo(intermediateCa.getNotAfter().getTime());
    await().untilAsserted(
        () -> assertThatThrownBy(() -> verify(OWN, leaf, intermediateCa)).hasMessageContaining("failed verification"));
  }

  private VerifiedPeerCache.Peer verify(Identity own, X509Certificate... chain) throws CertificateException {
    return peers.verify(own, chain, Direction.PEER_IS_CLIENT);
  }

  private static Shape intermediate() {
    return new Shape().names(uri("spiffe://spike.ist")).authority().subject("CN=between")
        .keyUsage(KeyUsage.keyCertSign | KeyUsage.cRLSign);
  }
}
