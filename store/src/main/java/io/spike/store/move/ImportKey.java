package io.spike.store.move;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.spike.store.crypto.Crypto;
import io.spike.store.crypto.Hpke;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A cluster's public key for tenant imports; only that cluster's unsealed nodes can decrypt an export encrypted to it.
 * Users copy it by hand, so its text form has a checksum: {@code spike-import+<8 hex digits>+<base64>}.
 *
 * @param publicKey raw X25519, 32 bytes, not copied
 */
@SuppressWarnings("ArrayRecordComponent") // compared as text
public record ImportKey(byte[] publicKey) {

  private static final Pattern TEXT = Pattern.compile("spike-import\\+([0-9a-f]{8})\\+([A-Za-z0-9+/]{43}=)");
  private static final int CHECKSUM_BYTES = 4;

  /** Parses {@link #toString}; throws {@link IllegalArgumentException} with a one-clause message. */
  public static ImportKey parse(String text) {
    Matcher parts = TEXT.matcher(text);
    if (parts.matches()) {
      ImportKey key = new ImportKey(Base64.getDecoder().decode(parts.group(2)));
      if (key.publicKey.length == Hpke.PUBLIC_KEY_BYTES && key.toString().equals(text)) {
        return key;
      }
    }
    throw new IllegalArgumentException(
        "not a valid import key; get one with 'spike tenant get-import-key' on the destination cluster");
  }

  /** The text form that users copy. */
  @Override
  public String toString() {
    byte[] checksum = Arrays.copyOf(Crypto.sha256("spike-import".getBytes(US_ASCII), publicKey), CHECKSUM_BYTES);
    return "spike-import+" + HexFormat.of().formatHex(checksum) + "+" + Base64.getEncoder().encodeToString(publicKey);
  }
}
