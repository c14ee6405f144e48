package io.spike.client.audit;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PublicKey;
import java.security.Signature;
import java.security.spec.X509EncodedKeySpec;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The Ed25519 public key that verifies the event log's signed checkpoints, or a witness's cosignatures on them, with
 * its name (C2SP signed-note). Immutable.
 */
public final class VerifierKey {

  /** The length of a key hash in bytes. */
  static final int KEY_HASH_BYTES = 4;
  private static final int ED25519 = 1;
  /** The key type of a witness, which cosigns the heads of other logs. */
  private static final int COSIGNATURE = 4;
  private static final int RAW_KEY_BYTES = 32;
  private static final Pattern KEY_PATTERN = Pattern.compile("([^+\\s]+)\\+([0-9a-f]{8})\\+([A-Za-z0-9+/]{44})");
  /** SubjectPublicKeyInfo of RFC 8410 up to the raw key. */
  private static final byte[] SPKI = HexFormat.of().parseHex("302a300506032b6570032100");

  private final String name;
  private final byte[] hash;
  private final byte[] raw;

  private VerifierKey(String name, byte[] hash, byte[] raw) {
    this.name = name;
    this.hash = hash;
    this.raw = raw;
  }

  /**
   * Parses {@code <name>+<hash, 8 hex digits>+<base64 of 0x01 and the raw key>}, ignoring surrounding whitespace.
   *
   * @throws IllegalArgumentException if the text is malformed
   */
  public static VerifierKey parse(String text) {
    return parse(text, ED25519, "the log key");
  }

  /** Parses a witness key, whose base64 data begins with 0x04. */
  static VerifierKey ofWitness(String text) {
    return parse(text, COSIGNATURE, "the witness key");
  }

  private static VerifierKey parse(String text, int type, String what) {
    Matcher parts = KEY_PATTERN.matcher(text.strip());
    if (!parts.matches()) {
      throw new IllegalArgumentException(what + " is not of the form <name>+<hash>+<key>");
    }
    byte[] typeAndKey = Base64.getDecoder().decode(parts.group(3));
    byte[] hash = Arrays.copyOf(Sha256.of(parts.group(1).getBytes(UTF_8), new byte[]{'\n'}, typeAndKey),
        KEY_HASH_BYTES);
    if (typeAndKey.length != 1 + RAW_KEY_BYTES || !parts.group(2).equals(HexFormat.of().formatHex(hash))) {
      throw new IllegalArgumentException(what + " is corrupt: its hash does not match its name and key");
    }
    if (typeAndKey[0] != type) {
      throw new IllegalArgumentException(what + " has signature type " + typeAndKey[0] + ", expected " + type);
    }
    return new VerifierKey(parts.group(1), hash, Arrays.copyOfRange(typeAndKey, 1, typeAndKey.length));
  }

  /** The name, which is the origin of the log's checkpoints. */
  public String name() {
    return name;
  }

  /** Name and hash, without the key. */
  public String id() {
    return name + "+" + HexFormat.of().formatHex(hash);
  }

  /** Whether the four-byte key hash in a signed note identifies this key. */
  boolean hasKeyHash(byte[] keyHash) {
    return Arrays.equals(hash, keyHash);
  }

  /** Whether {@code signature} is valid for {@code text}. */
  boolean isValidSignature(String text, byte[] signature) {
    return isValidSignature(text.getBytes(UTF_8), signature);
  }

  boolean isValidSignature(byte[] text, byte[] signature) {
    byte[] spki = Arrays.copyOf(SPKI, SPKI.length + RAW_KEY_BYTES);
    System.arraycopy(raw, 0, spki, SPKI.length, RAW_KEY_BYTES);
    try {
      PublicKey key = KeyFactory.getInstance("Ed25519").generatePublic(new X509EncodedKeySpec(spki));
      Signature verifier = Signature.getInstance("Ed25519");
      verifier.initVerify(key);
      verifier.update(text);
      return verifier.verify(signature);
    } catch (GeneralSecurityException ignored) {
      return false;
    }
  }

  /** The same log key for another name. A restore keeps the key, and starts a log with a new name. */
  public VerifierKey withName(String other) {
    return new VerifierKey(other,
        Arrays.copyOf(Sha256.of(other.getBytes(UTF_8), new byte[]{'\n', ED25519}, raw), KEY_HASH_BYTES), raw);
  }
}
