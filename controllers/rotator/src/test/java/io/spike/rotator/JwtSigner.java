package io.spike.rotator;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.time.Instant;
import java.util.Base64;

/** An identity provider with one static key. */
record JwtSigner(KeyPair key) {

  private static final String URL = "https://sso.example.org";

  static JwtSigner generate() throws GeneralSecurityException {
    KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
    generator.initialize(256);
    return new JwtSigner(generator.generateKeyPair());
  }

  /** The request that trusts this key; {@code roles} are JSON objects, separated by commas. */
  String issuer(String tenant, String name, String roles) {
    return """
        {'issuer':{'name':'%s','tenant':'%s','issuer':'%s','audiences':['spike'],'roles':[%s],
        'keys':'-----BEGIN PUBLIC KEY-----\\n%s\\n-----END PUBLIC KEY-----'}}""".formatted(name, tenant, URL, roles,
        Base64.getEncoder().encodeToString(key.getPublic().getEncoded()));
  }

  String sign(String subject) throws GeneralSecurityException {
    String signed = encode("{\"alg\":\"ES256\"}".getBytes(UTF_8)) + "." + encode("""
        {"iss":"%s","aud":"spike","sub":"%s","exp":%d}"""
        .formatted(URL, subject, Instant.now().plusSeconds(600).getEpochSecond()).getBytes(UTF_8));
    Signature signature = Signature.getInstance("SHA256withECDSAinP1363Format");
    signature.initSign(key.getPrivate());
    signature.update(signed.getBytes(UTF_8));
    return signed + "." + encode(signature.sign());
  }

  private static String encode(byte[] bytes) {
    return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
  }
}
