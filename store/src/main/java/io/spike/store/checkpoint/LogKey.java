package io.spike.store.checkpoint;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.spike.store.crypto.Crypto;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Optional;

/**
 * Formats and parses the Ed25519 public key that verifies the log's checkpoints, in the C2SP signed-note format.
 * Stateless.
 */
public final class LogKey {

  /** Bytes of a key hash. */
  public static final int HASH_BYTES = 4;
  private static final byte[] TYPE = {1};
  private static final byte[] NEW_LINE = {'\n'};

  private LogKey() {}

  /**
   * The first 4 bytes of SHA-256(name ‖ 0x0A ‖ 0x01 ‖ public key).
   *
   * @param publicKey raw, 32 bytes
   */
  public static byte[] hash(String name, byte[] publicKey) {
    return Arrays.copyOf(Crypto.sha256(name.getBytes(UTF_8), NEW_LINE, TYPE, publicKey), HASH_BYTES);
  }

  /** Name and hash, without the key: {@code <name>+<hash, 8 hex digits>}. */
  public static String id(String name, byte[] publicKey) {
    return name + "+" + HexFormat.of().formatHex(hash(name, publicKey));
  }

  /**
   * The raw public key in a {@link #verifierKey}; empty if {@code vkey} is not a verifier key for this log name. Never throws.
   */
  public static Optional<byte[]> publicKey(String name, String vkey) {
    try {
      byte[] typedKey = Base64.getDecoder().decode(vkey.substring(name.length() + 1 + 2 * HASH_BYTES + 1));
      byte[] key = Arrays.copyOfRange(typedKey, TYPE.length, typedKey.length);
      return verifierKey(name, key).equals(vkey) ? Optional.of(key) : Optional.empty();
    } catch (IllegalArgumentException | IndexOutOfBoundsException _) {
      return Optional.empty();
    }
  }

  /** The verifier key: {@code <name>+<hash, 8 hex digits>+<base64 of 0x01 ‖ public key>}. */
  public static String verifierKey(String name, byte[] publicKey) {
    byte[] typedKey = new byte[TYPE.length + publicKey.length];
    typedKey[0] = TYPE[0];
    System.arraycopy(publicKey, 0, typedKey, TYPE.length, publicKey.length);
    return id(name, publicKey) + "+" + Base64.getEncoder().encodeToString(typedKey);
  }
}
