package io.spike.store.crypto;

import io.spike.store.entry.BlindedName;
import io.spike.store.entry.EntryKind;
import io.spike.store.entry.PayloadType;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.Arrays;

/**
 * One encrypted field of a log entry, such as a secret's value. The entry keeps a salted hash of it, the commitment, so
 * the payload can be erased or re-encrypted without changing the entry.
 *
 * <p>Plaintext = salt (32) ‖ u32 length ‖ content ‖ zero padding; commitment = SHA-256(0x02 ‖ u8 payload type ‖ salt ‖
 * u32 length ‖ content); stored payload = u8 suite ‖ u32 epoch ‖ (suite 1: nonce ‖ ciphertext ‖ tag, suite 0:
 * plaintext).
 *
 * @param size bytes of the padded plaintext
 * @param commitment 32 bytes, not copied
 * @param stored the stored payload, not copied
 */
public record Payload(int size, byte[] commitment, byte[] stored) {

  /** Suite: not encrypted. */
  public static final int CLEAR = 0;
  /** Suite: AES-256-GCM under the tenant's data or audit key. */
  public static final int AES_256_GCM = 1;
  /** The key epoch of unencrypted payloads. */
  public static final int CLEAR_EPOCH = 0;
  private static final int SALT_BYTES = 32;
  private static final int PLAINTEXT_PREFIX_BYTES = SALT_BYTES + 4;
  /** Bytes of suite and epoch, which every stored payload begins with. */
  public static final int STORED_PREFIX_BYTES = 1 + 4;

  /**
   * The context that a payload is bound to; decryption fails on any difference.
   *
   * @param clusterId 16 bytes
   * @param stream blinded name
   * @param kind the entry's kind
   * @param type which of the entry's payloads
   * @param request blinded request ID
   * @param ordinal index of the command in its proposal
   */
  public record Context(byte[] clusterId, int tenant, BlindedName stream, EntryKind kind, PayloadType type,
      BlindedName request,
      int ordinal) {

    private byte[] aad(int keyEpoch) {
      ByteBuffer out = ByteBuffer.allocate(Labels.PAYLOAD.length() + 2 + 16 + 4 + 16 + 2 + 1 + 4 + 16 + 2);
      out.put(Labels.PAYLOAD.bytes()).putShort((short) 1).put(clusterId).putInt(tenant);
      stream.write(out);
      out.putShort((short) kind.code()).put((byte) type.code()).putInt(keyEpoch);
      request.write(out);
      return out.putShort((short) ordinal).array();
    }
  }

  /** Encrypts a payload with a fresh salt and nonce. */
  public static Payload encrypt(SecretBytes key, int keyEpoch, Context context, byte[] content) {
    return encrypt(key.use(Crypto.Gcm::new), keyEpoch, context, content);
  }

  static Payload encrypt(Crypto.Gcm cipher, int keyEpoch, Context context, byte[] content) {
    byte[] plaintext = plaintext(content);
    byte[] commitment = commitment(context.type, plaintext, content.length);
    byte[] encrypted = cipher.encrypt(context.aad(keyEpoch), plaintext);
    Crypto.wipe(plaintext);
    return new Payload(plaintext.length, commitment, stored(AES_256_GCM, keyEpoch, encrypted));
  }

  /** Builds an unencrypted payload with a fresh salt, for content that is already encrypted or not sensitive. */
  public static Payload unencrypted(PayloadType type, byte[] content) {
    byte[] plaintext = plaintext(content);
    return new Payload(plaintext.length, commitment(type, plaintext, content.length),
        stored(CLEAR, CLEAR_EPOCH, plaintext));
  }

  /** The suite of a stored payload. */
  public static int suite(byte[] stored) {
    return stored[0];
  }

  /** The key epoch of a stored payload; 0 for a clear one. */
  public static int epoch(byte[] stored) {
    return ByteBuffer.wrap(stored, 1, 4).getInt();
  }

  /** Whether the stored bytes are long enough for their declared suite and size. */
  public static boolean isWellFormed(byte[] stored, int size) {
    if (stored.length < STORED_PREFIX_BYTES) {
      return false;
    }
    return switch (stored[0]) {
      case CLEAR -> stored.length == STORED_PREFIX_BYTES + size;
      case AES_256_GCM -> stored.length == STORED_PREFIX_BYTES + Crypto.NONCE_BYTES + size + Crypto.TAG_BYTES;
      default -> false;
    };
  }

  /**
   * Decrypts a payload and checks it against its commitment.
   *
   * @throws DecryptionException if key, context, bytes and commitment do not match
   */
  public static byte[] decrypt(SecretBytes key, Context context, byte[] commitment, byte[] stored)
      throws DecryptionException {
    return decryptWithSalt(key, context, commitment, stored).content();
  }

  /**
   * The opening of a commitment: salt and content prove the content to a third party.
   *
   * @param salt 32 bytes, not copied
   * @param content not copied
   */
  public record SaltedContent(byte[] salt, byte[] content) {

    public byte[] commitment(PayloadType type) {
      return Crypto.sha256(new byte[]{2, (byte) type.code()}, salt,
          ByteBuffer.allocate(4).putInt(content.length).array(), content);
    }
  }

  /** As {@link #decrypt}, with the salt. */
  public static SaltedContent decryptWithSalt(SecretBytes key, Context context, byte[] commitment, byte[] stored)
      throws DecryptionException {
    requireEncrypted(stored);
    byte[] plaintext = Crypto.decrypt(key, context.aad(epoch(stored)), stored, STORED_PREFIX_BYTES);
    try {
      byte[] content = verifiedContent(Crypto.sha256(), context.type, plaintext, 0, commitment);
      return new SaltedContent(Arrays.copyOf(plaintext, SALT_BYTES), content);
    } finally {
      Crypto.wipe(plaintext);
    }
  }

  /** As {@link #decrypt(SecretBytes, Context, byte[], byte[])}; leaves {@code digest} reset. */
  static byte[] decrypt(Crypto.Gcm cipher, MessageDigest digest, Context context, byte[] commitment, byte[] stored)
      throws DecryptionException {
    requireEncrypted(stored);
    byte[] plaintext = cipher.decrypt(context.aad(epoch(stored)), stored, STORED_PREFIX_BYTES);
    try {
      return verifiedContent(digest, context.type, plaintext, 0, commitment);
    } finally {
      Crypto.wipe(plaintext);
    }
  }

  private static void requireEncrypted(byte[] stored) throws DecryptionException {
    if (stored.length < STORED_PREFIX_BYTES || stored[0] != AES_256_GCM) {
      throw new DecryptionException("payload does not use cipher suite 1");
    }
  }

  /**
   * Re-encrypts the same plaintext, salt included, with another key and a fresh nonce, so the commitment is unchanged.
   *
   * @param key the key that {@code stored} is encrypted with
   * @param to the new key
   * @param epoch epoch of {@code to}
   * @return the new stored form
   */
  public static byte[] reencrypt(SecretBytes key, SecretBytes to, int epoch, Context context, byte[] commitment,
      byte[] stored) throws DecryptionException {
    requireEncrypted(stored);
    byte[] plaintext = Crypto.decrypt(key, context.aad(epoch(stored)), stored, STORED_PREFIX_BYTES);
    try {
      Crypto.wipe(verifiedContent(Crypto.sha256(), context.type, plaintext, 0, commitment));
      return stored(AES_256_GCM, epoch, Crypto.encrypt(to, context.aad(epoch), plaintext));
    } finally {
      Crypto.wipe(plaintext);
    }
  }

  /** The content of an unencrypted payload, checked against its commitment. */
  public static byte[] readUnencrypted(PayloadType type, byte[] commitment, byte[] stored) throws DecryptionException {
    if (stored.length < STORED_PREFIX_BYTES || stored[0] != CLEAR) {
      throw new DecryptionException("payload does not use cipher suite 0");
    }
    return verifiedContent(Crypto.sha256(), type, stored, STORED_PREFIX_BYTES, commitment);
  }

  /** The {@link #size} of a payload whose content is {@code length} bytes long. */
  public static int sizeOf(int length) {
    return paddedLength(PLAINTEXT_PREFIX_BYTES + length);
  }

  /** Bytes to which a plaintext of {@code length} is padded: the next multiple of 64, above 1 KiB by Padmé. */
  static int paddedLength(int length) {
    if (length <= 1024) {
      return (length + 63) & ~63;
    }
    int exponent = 31 - Integer.numberOfLeadingZeros(length);
    int mantissa = 32 - Integer.numberOfLeadingZeros(exponent);
    int mask = (1 << (exponent - mantissa)) - 1;
    return (length + mask) & ~mask;
  }

  private static byte[] plaintext(byte[] content) {
    return ByteBuffer.allocate(paddedLength(PLAINTEXT_PREFIX_BYTES + content.length))
        .put(Crypto.random(SALT_BYTES)).putInt(content.length).put(content).array();
  }

  private static byte[] stored(int suite, int epoch, byte[] body) {
    return ByteBuffer.allocate(STORED_PREFIX_BYTES + body.length).put((byte) suite).putInt(epoch).put(body).array();
  }

  private static byte[] commitment(PayloadType type, byte[] plaintext, int length) {
    return commitment(Crypto.sha256(), type, plaintext, 0, length);
  }

  private static byte[] commitment(MessageDigest digest, PayloadType type, byte[] plaintext, int offset, int length) {
    digest.update((byte) 2);
    digest.update((byte) type.code());
    digest.update(plaintext, offset, PLAINTEXT_PREFIX_BYTES + length);
    byte[] commitment = digest.digest();
    // The digest keeps the last plaintext block until it is reset.
    digest.reset();
    return commitment;
  }

  private static byte[] verifiedContent(MessageDigest digest, PayloadType type, byte[] bytes, int offset,
      byte[] commitment)
      throws DecryptionException {
    if (bytes.length - offset < PLAINTEXT_PREFIX_BYTES) {
      throw new DecryptionException("plaintext is shorter than salt and length");
    }
    int length = ByteBuffer.wrap(bytes, offset + SALT_BYTES, 4).getInt();
    if (length < 0 || length > bytes.length - offset - PLAINTEXT_PREFIX_BYTES) {
      throw new DecryptionException("plaintext is shorter than its declared length");
    }
    if (!MessageDigest.isEqual(commitment, commitment(digest, type, bytes, offset, length))) {
      throw new DecryptionException("content does not match the commitment in the header");
    }
    byte[] content = new byte[length];
    System.arraycopy(bytes, offset + PLAINTEXT_PREFIX_BYTES, content, 0, length);
    return content;
  }
}
