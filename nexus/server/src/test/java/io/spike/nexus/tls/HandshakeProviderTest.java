package io.spike.nexus.tls;

import static io.spike.nexus.tls.HandshakeProvider.JDK_PROVIDER;
import static io.spike.nexus.tls.HandshakeProvider.NAME;
import static java.math.BigInteger.ONE;
import static java.math.BigInteger.ZERO;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.spike.identity.SpiffeId;
import io.spike.identity.Tls;
import io.spike.identity.dev.DevAuthority;
import io.spike.identity.dev.DevSvidSource;
import io.spike.identity.http.MtlsServer;
import java.math.BigInteger;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.security.InvalidKeyException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PublicKey;
import java.security.Security;
import java.security.Signature;
import java.security.interfaces.ECPublicKey;
import java.security.spec.ECGenParameterSpec;
import java.security.spec.ECPoint;
import java.security.spec.ECPublicKeySpec;
import java.security.spec.NamedParameterSpec;
import java.security.spec.XECPublicKeySpec;
import java.time.Duration;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import javax.crypto.KeyAgreement;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import org.eclipse.jetty.server.Handler;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(120)
class HandshakeProviderTest {

  private static final byte[] MESSAGE = {1, 2, 3};
  private static final BigInteger X25519_PRIME = ONE.shiftLeft(255).subtract(BigInteger.valueOf(19));

  @BeforeAll
  static void install() {
    HandshakeProvider.install();
  }

  @AfterAll
  static void remove() {
    Security.removeProvider(NAME);
  }

  private static KeyPair generate(String curve) throws Exception {
    boolean isXdh = curve.startsWith("X");
    KeyPairGenerator generator = KeyPairGenerator.getInstance(isXdh ? "XDH" : "EC");
    generator.initialize(isXdh ? new NamedParameterSpec(curve) : new ECGenParameterSpec(curve));
    KeyPair pair = generator.generateKeyPair();
    assertThat(generator.getProvider().getName()).isEqualTo(curve.equals("X25519") ? NAME : JDK_PROVIDER);
    return pair;
  }

  private static byte[] agree(KeyAgreement agreement, KeyPair ours, PublicKey theirs) throws Exception {
    agreement.init(ours.getPrivate());
    agreement.doPhase(theirs, true);
    return agreement.generateSecret("TlsPremasterSecret").getEncoded();
  }

  private static PublicKey x25519Key(BigInteger u) throws Exception {
    return KeyFactory.getInstance("XDH").generatePublic(new XECPublicKeySpec(NamedParameterSpec.X25519, u));
  }

  private static byte[] sign(KeyPair pair) throws Exception {
    Signature signer = Signature.getInstance("SHA256withECDSA");
    signer.initSign(pair.getPrivate());
    assertThat(signer.getProvider().getName()).isEqualTo(JDK_PROVIDER);
    signer.update(MESSAGE);
    return signer.sign();
  }

  private static boolean verify(String provider, PublicKey key, byte[] message, byte[] signature) throws Exception {
    Signature verifier = Signature.getInstance("SHA256withECDSA");
    verifier.initVerify(key);
    assertThat(verifier.getProvider().getName()).isEqualTo(provider);
    verifier.update(message);
    return verifier.verify(signature);
  }

  @ParameterizedTest
  @CsvSource({"XDH,X25519", "ECDH,secp256r1"})
  void agreesWithTheJdkAlsoOnSecretsWithALeadingZero(String algorithm, String curve) throws Exception {
    KeyPair theirs = generate(curve);
    byte[] secret;
    do {
      KeyPair ours = generate(curve);
      KeyAgreement agreement = KeyAgreement.getInstance(algorithm);
      secret = agree(agreement, ours, theirs.getPublic());
      assertThat(agreement.getProvider().getName()).isEqualTo(NAME);
      assertThat(secret).isEqualTo(agree(KeyAgreement.getInstance(algorithm, JDK_PROVIDER), theirs, ours.getPublic()));
    } while (secret[0] != 0);
  }

  @ParameterizedTest
  @CsvSource({"XDH,X448", "ECDH,secp384r1", "X25519,X25519"})
  void otherAgreementsStayWithTheJdk(String algorithm, String curve) throws Exception {
    KeyAgreement agreement = KeyAgreement.getInstance(algorithm);
    agree(agreement, generate(curve), generate(curve).getPublic());
    assertThat(agreement.getProvider().getName()).isEqualTo(JDK_PROVIDER);
  }

  @Test
  void rejectsX25519PointsOfSmallOrder() throws Exception {
    KeyPair ours = generate("X25519");
    for (BigInteger u : List.of(ZERO, ONE, X25519_PRIME.subtract(ONE), X25519_PRIME, X25519_PRIME.add(ONE),
        new BigInteger("325606250916557431795983626356110631294008115727848805560023387167927233504"),
        new BigInteger("39382357235489614581723060781553021112529911719440698176882885853963445705823"))) {
      assertThatThrownBy(() -> agree(KeyAgreement.getInstance("XDH", NAME), ours, x25519Key(u)))
          .isInstanceOf(InvalidKeyException.class).hasMessageContaining("small order");
    }
  }

  @Test
  void treatsNonCanonicalX25519PointsLikeTheJdk() throws Exception {
    KeyPair ours = generate("X25519");
    for (BigInteger u : List.of(BigInteger.TEN, X25519_PRIME.add(BigInteger.TEN), ONE.shiftLeft(300).subtract(ONE))) {
      assertThat(agree(KeyAgreement.getInstance("XDH", NAME), ours, x25519Key(u)))
          .isEqualTo(agree(KeyAgreement.getInstance("XDH", JDK_PROVIDER), ours, x25519Key(u)));
    }
  }

  @Test
  void rejectsPointsThatAreNotOnP256() throws Exception {
    KeyPair ours = generate("secp256r1");
    ECPublicKey valid = (ECPublicKey) ours.getPublic();
    // The point with x = 0 is on the curve, so the one with x = p is wrong only in its range.
    BigInteger yAtZero = P256.DOMAIN.getCurve().getB().sqrt().toBigInteger();
    for (ECPoint point : List.of(new ECPoint(ZERO, ZERO),
        new ECPoint(valid.getW().getAffineX(), valid.getW().getAffineY().flipBit(0)),
        new ECPoint(P256.DOMAIN.getCurve().getField().getCharacteristic(), yAtZero))) {
      PublicKey key = KeyFactory.getInstance("EC").generatePublic(new ECPublicKeySpec(point, valid.getParams()));
      assertThatThrownBy(() -> agree(KeyAgreement.getInstance("ECDH"), ours, key))
          .isInstanceOf(InvalidKeyException.class).hasMessageContaining("not a point on P-256");
      assertThatThrownBy(() -> Signature.getInstance("SHA256withECDSA", NAME).initVerify(key))
          .isInstanceOf(InvalidKeyException.class);
    }
    assertThatThrownBy(() -> agree(KeyAgreement.getInstance("ECDH"), ours, generate("secp384r1").getPublic()))
        .isInstanceOf(InvalidKeyException.class);
  }

  @ParameterizedTest
  @CsvSource({"secp256r1," + NAME, "secp384r1," + JDK_PROVIDER})
  void verifiesWhatTheJdkSigns(String curve, String provider) throws Exception {
    KeyPair pair = generate(curve);
    byte[] signature = sign(pair);
    assertThat(verify(provider, pair.getPublic(), MESSAGE, signature)).isTrue();
    assertThat(verify(provider, pair.getPublic(), new byte[3], signature)).isFalse();
    assertThat(verify(provider, generate(curve).getPublic(), MESSAGE, signature)).isFalse();
  }

  @Test
  void rejectsMalformedSignatures() throws Exception {
    KeyPair pair = generate("secp256r1");
    byte[] valid = sign(pair);
    for (byte[] signature : List.of(new byte[0], HexFormat.of().parseHex("3006020100020100"),
        HexFormat.of().parseHex("3080".repeat(10_000)), Arrays.copyOf(valid, valid.length - 1),
        Arrays.copyOf(valid, valid.length + 1))) {
      assertThat(verify(NAME, pair.getPublic(), MESSAGE, signature)).isFalse();
    }
  }

  @ParameterizedTest
  @CsvSource({"TLSv1.3,x25519", "TLSv1.3,secp256r1", "TLSv1.3,x448", "TLSv1.3,secp384r1", "TLSv1.2,x25519 secp256r1",
      "TLSv1.2,secp256r1"})
  void servesMutualTls(String version, String groups) throws Exception {
    InetAddress loopback = InetAddress.getLoopbackAddress();
    try (DevSvidSource identity = DevAuthority.create("spike.ist", Duration.ofMinutes(10))
        .svidSource(new SpiffeId("spike.ist", "/spike/nexus"));
        MtlsServer server = MtlsServer.start(
            MtlsServer.Settings.of("test", new InetSocketAddress(loopback, 0), identity, _ -> true, 1).withStrangers(),
            new Handler.Sequence());
        SSLSocket socket = (SSLSocket) Tls.client(identity, _ -> true).getSocketFactory().createSocket(loopback,
            server.port())) {
      SSLParameters parameters = Tls.parametersForStrangers();
      parameters.setProtocols(new String[]{version});
      parameters.setNamedGroups(groups.split(" ", -1));
      socket.setSSLParameters(parameters);
      socket.getOutputStream().write("GET / HTTP/1.0\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
      assertThat(socket.getInputStream().readAllBytes()).asString(StandardCharsets.US_ASCII).contains(" 404 ");
    }
  }
}
