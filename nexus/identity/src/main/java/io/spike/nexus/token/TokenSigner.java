package io.spike.nexus.token;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.spike.store.EventStore;
import io.spike.store.TokenKeyAccess;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Base64;
import java.util.Optional;

/**
 * Converts between claims and the texts of a token and of its accessor. Both are the claims followed by a MAC, but the
 * MACs differ, so only the cluster can derive one text from the other, and it needs no table to do so. Thread-safe.
 */
record TokenSigner(EventStore store) {

  static final int MAX_LENGTH = 4096;

  private static final int MAC_BYTES = 16;

  /** The two texts of the same claims. */
  enum Form {
    TOKEN("s.", ""),
    /** No token's claims start with the first byte of this label. */
    ACCESSOR("a.", "/accessor");

    private final String prefix;
    private final String macLabel;

    Form(String prefix, String macLabel) {
      this.prefix = prefix;
      this.macLabel = macLabel;
    }

    boolean matches(String text) {
      return text.startsWith(prefix);
    }

    private String encode(byte[] claimsWithMac) {
      return prefix + Base64.getUrlEncoder().withoutPadding().encodeToString(claimsWithMac);
    }

    /** Empty for any text that {@link #encode} does not return. */
    private Optional<byte[]> decode(String text) {
      if (!matches(text) || text.length() > MAX_LENGTH) {
        return Optional.empty();
      }
      try {
        // Revocations are keyed by the text, so other padding or trailing bits would bypass them.
        return Optional.of(Base64.getUrlDecoder().decode(text.substring(prefix.length())))
            .filter(bytes -> bytes.length > MAC_BYTES && encode(bytes).equals(text));
      } catch (IllegalArgumentException _) {
        return Optional.empty();
      }
    }

    /** The version of the token key that the text names, which is not verified. */
    int keyVersion(String text) {
      return decode(text).map(bytes -> SignedClaims.decode(bytes).keyVersion()).orElse(0);
    }
  }

  String sign(Token token) {
    return sign(Form.TOKEN, new SignedClaims(store.compromisedKeys().tokenKeyVersion(), token.encode()).encode());
  }

  /** The claims of a token that this cluster issued under its current key. */
  Optional<Token> parse(String text) {
    try {
      return verify(Form.TOKEN, text).map(claims -> Token.decode(SignedClaims.decode(claims).claims()));
    } catch (IllegalArgumentException _) {
      return Optional.empty();
    }
  }

  Optional<String> accessorOf(String token) {
    return verify(Form.TOKEN, token).map(claims -> sign(Form.ACCESSOR, claims));
  }

  /** The result is a secret that the accessor's holder must not get. */
  Optional<String> tokenOf(String accessor) {
    return verify(Form.ACCESSOR, accessor).map(claims -> sign(Form.TOKEN, claims));
  }

  boolean isCurrentKey(int version) {
    return version == store.compromisedKeys().tokenKeyVersion();
  }

  private String sign(Form form, byte[] claims) {
    return form.encode(concat(claims, mac(form, claims)));
  }

  private Optional<byte[]> verify(Form form, String text) {
    return form.decode(text).flatMap(claimsWithMac -> {
      byte[] claims = Arrays.copyOf(claimsWithMac, claimsWithMac.length - MAC_BYTES);
      byte[] mac = Arrays.copyOfRange(claimsWithMac, claims.length, claimsWithMac.length);
      // The version is checked first, so that the old key cannot authenticate a token that names the next one.
      return isCurrentKey(SignedClaims.decode(claims).keyVersion()) && MessageDigest.isEqual(mac, mac(form, claims))
          ? Optional.of(claims)
          : Optional.empty();
    });
  }

  private byte[] mac(Form form, byte[] claims) {
    return Arrays.copyOf(TokenKeyAccess.of(store).tokenMac(concat(form.macLabel.getBytes(US_ASCII), claims)),
        MAC_BYTES);
  }

  private static byte[] concat(byte[] first, byte[] second) {
    return ByteBuffer.allocate(first.length + second.length).put(first).put(second).array();
  }
}
