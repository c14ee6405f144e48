package io.spike.nexus.issuer;

import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.JWK;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.KeyUse;
import com.nimbusds.jose.jwk.RSAKey;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.interfaces.ECPublicKey;
import java.security.interfaces.RSAPublicKey;
import java.security.spec.InvalidKeySpecException;
import java.security.spec.X509EncodedKeySpec;
import java.text.ParseException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses the public signing keys of JWT issuers. Errors are {@link IllegalArgumentException}s that never quote the
 * input.
 */
final class PublicKeys {

  private static final int MAX_KEYS = 100;
  private static final int MIN_RSA_BITS = 2048;
  private static final Pattern PEM = Pattern.compile("-----BEGIN ([A-Z ]+)-----([^-]*)-----END \\1-----");

  private PublicKeys() {}

  /** Static keys, as a JWK set or in PEM. Rejects every key that could not be used. */
  static List<JWK> parseStatic(String text) {
    List<JWK> keys = text.strip().startsWith("{") ? parseJwks(text) : parsePem(text);
    if (keys.stream().anyMatch(JWK::isPrivate)) {
      throw new IllegalArgumentException("they contain a private or symmetric key; give only public keys");
    }
    List<JWK> usable = usableKeys(keys);
    if (usable.size() < keys.stream().filter(PublicKeys::isSigningKey).count()) {
      throw new IllegalArgumentException("each key must be RSA with at least " + MIN_RSA_BITS + " bits, or ECDSA");
    }
    return usable;
  }

  /** A provider's JWK set, which may also hold keys of other types and uses. */
  static List<JWK> parsePublished(String json) {
    return usableKeys(parseJwks(json));
  }

  /** The same for every encoding of a usable key. That of RFC 7638 changes with a number's leading zeros. */
  static String thumbprint(JWK key) {
    return (key instanceof RSAKey rsa ? rsa.getModulus() : key.toECKey().getX()).decodeToBigInteger().toString(16);
  }

  private static List<JWK> usableKeys(List<JWK> keys) {
    List<JWK> usable = keys.stream().filter(PublicKeys::isSigningKey)
        .filter(key -> key instanceof ECKey || (key instanceof RSAKey && key.size() >= MIN_RSA_BITS)).toList();
    if (usable.isEmpty() || usable.size() > MAX_KEYS) {
      throw new IllegalArgumentException(
          "expected 1 to " + MAX_KEYS + " signing keys, each RSA with at least " + MIN_RSA_BITS + " bits, or ECDSA");
    }
    return usable;
  }

  private static boolean isSigningKey(JWK key) {
    return !KeyUse.ENCRYPTION.equals(key.getKeyUse());
  }

  private static List<JWK> parseJwks(String json) {
    try {
      return JWKSet.parse(json).getKeys();
    } catch (ParseException | RuntimeException _) {
      throw new IllegalArgumentException("not a valid JWK set");
    }
  }

  private static List<JWK> parsePem(String text) {
    List<JWK> keys = new ArrayList<>();
    Matcher block = PEM.matcher(text);
    while (block.find()) {
      if (!block.group(1).equals("PUBLIC KEY")) {
        throw new IllegalArgumentException(
            "PEM may contain only PUBLIC KEY blocks; extract one with 'openssl pkey -pubout'");
      }
      try {
        keys.add(toJwk(new X509EncodedKeySpec(Base64.getMimeDecoder().decode(block.group(2)))));
      } catch (GeneralSecurityException | RuntimeException _) {
        throw new IllegalArgumentException("PEM block " + (keys.size() + 1) + " is not an RSA or ECDSA public key");
      }
    }
    if (block.replaceAll("").contains("-----")) {
      throw new IllegalArgumentException("a PEM block is incomplete or encrypted");
    }
    return keys;
  }

  private static JWK toJwk(X509EncodedKeySpec encoded) throws GeneralSecurityException {
    try {
      return new RSAKey.Builder((RSAPublicKey) KeyFactory.getInstance("RSA").generatePublic(encoded)).build();
    } catch (InvalidKeySpecException _) {
      ECPublicKey key = (ECPublicKey) KeyFactory.getInstance("EC").generatePublic(encoded);
      return new ECKey.Builder(Curve.forECParameterSpec(key.getParams()), key).build();
    }
  }
}
