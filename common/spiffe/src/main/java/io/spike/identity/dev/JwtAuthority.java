package io.spike.identity.dev;

import io.spike.identity.SpiffeId;
import java.io.StringWriter;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.Signature;
import java.security.interfaces.ECPublicKey;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.json.JsonFactory;

/**
 * One ES256 key that signs JWT-SVIDs. Thread-safe.
 *
 * @param keyId the {@code kid}
 * @param keys EC P-256
 */
record JwtAuthority(String keyId, KeyPair keys) {

  private static final JsonFactory JSON = new JsonFactory();
  private static final Base64.Encoder BASE64 = Base64.getUrlEncoder().withoutPadding();
  private static final int COORDINATE_BYTES = 32;

  static JwtAuthority create() {
    return new JwtAuthority(UUID.randomUUID().toString(), X509Authority.newKeys());
  }

  String sign(SpiffeId id, List<String> audience, Duration lifetime) {
    long now = Instant.now().getEpochSecond();
    StringWriter claims = new StringWriter();
    try (JsonGenerator json = JSON.createGenerator(ObjectWriteContext.empty(), claims)) {
      json.writeStartObject();
      json.writeStringProperty("sub", id.toString());
      json.writeArrayPropertyStart("aud");
      for (String one : audience) {
        json.writeString(one);
      }
      json.writeEndArray();
      json.writeNumberProperty("exp", now + Math.max(1, lifetime.toSeconds()));
      json.writeNumberProperty("iat", now);
      json.writeEndObject();
    }
    String header = "{\"alg\":\"ES256\",\"kid\":\"" + keyId + "\",\"typ\":\"JWT\"}";
    String signed = encode(header.getBytes(StandardCharsets.UTF_8)) + "."
        + encode(claims.toString().getBytes(StandardCharsets.UTF_8));
    return signed + "." + encode(signature(signed));
  }

  private byte[] signature(String signed) {
    try {
      Signature signature = Signature.getInstance("SHA256withECDSAinP1363Format");
      signature.initSign(keys.getPrivate());
      signature.update(signed.getBytes(StandardCharsets.US_ASCII));
      return signature.sign();
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("the development CA failed to sign", e);
    }
  }

  /** A JWT-SVID's subject; empty unless this key signed it for this audience and it has not expired. */
  Optional<SpiffeId> subject(String svid, String audience) {
    int end = svid.lastIndexOf('.');
    int start = svid.indexOf('.');
    try {
      if (start < 0 || end <= start || !isSigned(svid.substring(0, end), decode(svid.substring(end + 1)))) {
        return Optional.empty();
      }
      return subject(decode(svid.substring(start + 1, end)), audience);
    } catch (GeneralSecurityException | IllegalArgumentException ignored) {
      return Optional.empty();
    }
  }

  private boolean isSigned(String signed, byte[] signatureBytes) throws GeneralSecurityException {
    Signature signature = Signature.getInstance("SHA256withECDSAinP1363Format");
    signature.initVerify(keys.getPublic());
    signature.update(signed.getBytes(StandardCharsets.US_ASCII));
    return signature.verify(signatureBytes);
  }

  private static Optional<SpiffeId> subject(byte[] claims, String audience) {
    String id = "";
    boolean hasAudience = false;
    boolean isUnexpired = false;
    try (JsonParser json = JSON.createParser(ObjectReadContext.empty(), claims)) {
      json.nextToken();
      for (String claim; (claim = json.nextName()) != null;) {
        json.nextToken();
        switch (claim) {
          case "sub" -> id = json.getString();
          case "exp" -> isUnexpired = json.getLongValue() > Instant.now().getEpochSecond();
          case "aud" -> {
            while (json.nextToken() != JsonToken.END_ARRAY) {
              hasAudience |= json.getString().equals(audience);
            }
          }
          default -> json.skipChildren();
        }
      }
    }
    return hasAudience && isUnexpired ? Optional.of(SpiffeId.parse(id)) : Optional.empty();
  }

  private static byte[] decode(String text) {
    return Base64.getUrlDecoder().decode(text);
  }

  /** The public keys of {@code authorities} as a JWK set. */
  static String keySet(List<JwtAuthority> authorities) {
    StringWriter set = new StringWriter();
    try (JsonGenerator json = JSON.createGenerator(ObjectWriteContext.empty(), set)) {
      json.writeStartObject();
      json.writeArrayPropertyStart("keys");
      for (JwtAuthority authority : authorities) {
        ECPublicKey key = (ECPublicKey) authority.keys.getPublic();
        json.writeStartObject();
        json.writeStringProperty("kty", "EC");
        json.writeStringProperty("use", "jwt-svid");
        json.writeStringProperty("kid", authority.keyId);
        json.writeStringProperty("crv", "P-256");
        json.writeStringProperty("x", coordinate(key.getW().getAffineX()));
        json.writeStringProperty("y", coordinate(key.getW().getAffineY()));
        json.writeEndObject();
      }
      json.writeEndArray();
      json.writeEndObject();
    }
    return set.toString();
  }

  private static String coordinate(BigInteger value) {
    byte[] signed = value.toByteArray();
    byte[] fixed = new byte[COORDINATE_BYTES];
    int length = Math.min(signed.length, COORDINATE_BYTES);
    System.arraycopy(signed, signed.length - length, fixed, COORDINATE_BYTES - length, length);
    return encode(fixed);
  }

  private static String encode(byte[] bytes) {
    return BASE64.encodeToString(bytes);
  }

  /** The key's name only. */
  @Override
  public String toString() {
    return "JwtAuthority[" + keyId + "]";
  }
}
