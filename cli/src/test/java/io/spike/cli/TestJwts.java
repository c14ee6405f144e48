package io.spike.cli;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.JWSObject;
import com.nimbusds.jose.Payload;
import com.nimbusds.jose.crypto.RSASSASigner;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.RSAKey;
import com.nimbusds.jose.jwk.gen.RSAKeyGenerator;
import java.security.KeyPair;
import java.security.interfaces.RSAPublicKey;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;

/** The tokens and key set of an identity provider with an RSA key. */
final class TestJwts {
  private TestJwts() {}

  /** A key of the JDK's default size, 3072 bits, takes seconds to generate. */
  static KeyPair generateKey() throws JOSEException {
    return new RSAKeyGenerator(2048).generate().toKeyPair();
  }

  static String keySet(KeyPair key) {
    return new JWKSet(new RSAKey.Builder((RSAPublicKey) key.getPublic()).build()).toString();
  }

  /** The token is valid for an hour. */
  static String sign(KeyPair key, Map<String, Object> claims) throws JOSEException {
    long now = Instant.now().getEpochSecond();
    Map<String, Object> payload = new HashMap<>(claims);
    payload.putAll(Map.of("iat", now, "exp", now + 3600));
    JWSObject jwt = new JWSObject(new JWSHeader(JWSAlgorithm.RS256), new Payload(payload));
    jwt.sign(new RSASSASigner(key.getPrivate()));
    return jwt.serialize();
  }
}
