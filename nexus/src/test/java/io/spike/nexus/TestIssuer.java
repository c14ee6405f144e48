package io.spike.nexus;

import static org.assertj.core.api.Assertions.assertThat;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.ECDSASigner;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.gen.ECKeyGenerator;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import io.spike.api.Routes;
import java.time.Instant;
import java.util.Date;
import java.util.UUID;

/** Signs JWTs as an identity provider does. */
public final class TestIssuer {

  public static final String ISSUER = "https://issuer.example.org";
  public static final String AUDIENCE = "spike";

  private final ECKey key;

  public TestIssuer() {
    try {
      key = new ECKeyGenerator(Curve.P_256).keyID(UUID.randomUUID().toString()).generate();
    } catch (JOSEException e) {
      throw new IllegalStateException(e);
    }
  }

  public ECKey key() {
    return key;
  }

  public String jwks() {
    return new JWKSet(key).toString();
  }

  /** Claims that are valid for ten minutes. */
  public static JWTClaimsSet.Builder claims(String subject) {
    return new JWTClaimsSet.Builder().issuer(ISSUER).audience(AUDIENCE).subject(subject)
        .expirationTime(Date.from(Instant.now().plusSeconds(600)));
  }

  public String jwt(String subject) throws JOSEException {
    return sign(claims(subject));
  }

  public String sign(JWTClaimsSet.Builder claims) throws JOSEException {
    SignedJWT jwt = new SignedJWT(new JWSHeader.Builder(JWSAlgorithm.ES256).keyID(key.getKeyID()).build(),
        claims.build());
    jwt.sign(new ECDSASigner(key));
    return jwt.serialize();
  }

  /** The request that trusts this issuer's key; {@code roles} are JSON objects, separated by commas. */
  String definition(String tenant, String name, String roles) {
    return definition(tenant, name, "\"keys\":\"" + jwks().replace("\"", "\\\"") + "\"", roles);
  }

  /** Likewise, with other JSON fields in place of the static key. */
  static String definition(String tenant, String name, String fields, String roles) {
    return """
        {"issuer":{"name":"%s","tenant":"%s","issuer":"%s","audiences":["%s"],%s,"roles":[%s]}}"""
        .formatted(name, tenant, ISSUER, AUDIENCE, fields, roles);
  }

  static RawHttps.Response login(RawHttps client, String tenant, String issuer, String role, String jwt)
      throws Exception {
    return client.post(Routes.LOGIN, """
        {"tenant":"%s","issuer":"%s","role":"%s","jwt":"%s"}""".formatted(tenant, issuer, role, jwt));
  }

  /** Logs in through the native API. */
  static String token(RawHttps client, String tenant, String issuer, String role, String jwt) throws Exception {
    RawHttps.Response response = login(client, tenant, issuer, role, jwt);
    assertThat(response.status()).as(response.header("X-Spike-Message")).isEqualTo(200);
    return VaultCalls.text(response, "token");
  }
}
