package io.spike.nexus.issuer;

import static io.spike.testkit.JwtSigner.claims;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.JWK;
import com.nimbusds.jose.jwk.gen.ECKeyGenerator;
import com.nimbusds.jwt.JWTClaimsSet;
import io.spike.api.Issuer;
import io.spike.testkit.JwtSigner;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Key selection and the optional checks. TrustedIssuerTest covers whole logins. */
class JwtVerifierTest {

  private static final JwtSigner SIGNER = new JwtSigner();
  private static final ECKey OTHER_KEY = new JwtSigner().key();
  private static final Instant NOW = Instant.ofEpochSecond(1000);

  private final Issuer.Builder issuer = Issuer.builder("sso").issuer(JwtSigner.ISSUER)
      .audiences(List.of(JwtSigner.AUDIENCE));

  private record PublishedKeys(JWK cached, JWK published) implements KeySource {
    @Override
    public List<JWK> currentKeys() {
      return List.of(cached);
    }

    @Override
    public List<JWK> refetchKeys() {
      return List.of(published);
    }

    @Override
    public boolean isStatic() {
      return false;
    }
  }

  @Test
  void keysAreRefetchedOnlyForUnknownKeyId() throws Exception {
    assertThat(subject(new PublishedKeys(OTHER_KEY, SIGNER.key()))).isEqualTo("alice");
    assertNotSigned(new PublishedKeys(OTHER_KEY, OTHER_KEY));
    assertNotSigned(new PublishedKeys(withSignerKeyId(OTHER_KEY), SIGNER.key()));
  }

  @Test
  void matchingKeyIdDoesNotReplaceSignature() throws Exception {
    for (ECKey key : List.of(OTHER_KEY, new ECKeyGenerator(Curve.P_384).generate())) {
      assertNotSigned(() -> List.of(withSignerKeyId(key)));
    }
  }

  @Test
  void keyVerifiesOnlyItsDeclaredAlgorithm() throws Exception {
    ECKey.Builder key = new ECKey.Builder(SIGNER.key());
    assertThat(subject(() -> List.of(key.algorithm(JWSAlgorithm.ES256).build()))).isEqualTo("alice");
    assertNotSigned(() -> List.of(key.algorithm(JWSAlgorithm.ES384).build()));
  }

  @Test
  void unknownKeyIdSuggestsUpdatingStaticKeys() {
    assertThatThrownBy(() -> subject(() -> List.of(new ECKey.Builder(SIGNER.key()).keyID("old").build())))
        .hasMessageContaining("its static keys do not include the JWT's 'kid'");
  }

  @Test
  void onlyJwtsUpTo32KiBAreParsed() {
    assertThatThrownBy(() -> JwtVerifier.signedClaims("a".repeat(32_768), List::of)).hasMessageContaining("malformed");
    assertThatThrownBy(() -> JwtVerifier.signedClaims("a".repeat(32_769), List::of))
        .hasMessageContaining("longer than");
  }

  @Test
  void missingIssuerClaimMustBeAllowed() throws Exception {
    assertThatThrownBy(() -> requireValid(claims("alice").issuer(null))).hasMessageContaining("'iss' is missing");
    issuer.allowMissingIss(true);
    requireValid(claims("alice").issuer(null));
    assertThatThrownBy(() -> requireValid(claims("alice").issuer("other")))
        .hasMessageContaining("'iss' does not match");
  }

  @Test
  void kubernetesTokenExpiresAtWarnAfter() throws Exception {
    long expired = NOW.minus(JwtVerifier.CLOCK_SKEW).getEpochSecond();
    JwtVerifier.requireBeforeWarnAfter(new JwtClaims(Map.of()), NOW);
    requireBeforeWarnAfter(expired + 1);
    assertThatThrownBy(() -> requireBeforeWarnAfter(expired)).hasMessageContaining("has expired");
    assertThatThrownBy(() -> requireBeforeWarnAfter("soon")).hasMessageContaining("is not a time");
  }

  private static void requireBeforeWarnAfter(Object time) throws InvalidJwtException {
    JwtVerifier.requireBeforeWarnAfter(new JwtClaims(Map.of("kubernetes.io", Map.of("warnafter", time))), NOW);
  }

  private void requireValid(JWTClaimsSet.Builder claims) throws InvalidJwtException {
    JwtVerifier.requireValid(claims.build(), issuer.build(), NOW);
  }

  private static ECKey withSignerKeyId(ECKey key) {
    return new ECKey.Builder(key).keyID(SIGNER.key().getKeyID()).build();
  }

  private static String subject(KeySource keys) throws Exception {
    return JwtVerifier.signedClaims(SIGNER.jwt("alice"), keys).getSubject();
  }

  private static void assertNotSigned(KeySource keys) {
    assertThatThrownBy(() -> subject(keys)).hasMessage("the JWT is not signed by a key of the issuer");
  }
}
