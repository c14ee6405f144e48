package io.spike.store.crypto;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * A key encrypted with the root key. An entry's keys payload is a list of these.
 *
 * @param tenant the key's tenant, 0 for the system tenant and for cluster keys
 * @param keyEpoch epoch of the key itself, 0 if it has none
 * @param rootEpoch epoch of the root key that wraps it
 * @param encrypted nonce, ciphertext and tag, not copied
 */
public record WrappedKey(Type type, int tenant, int keyEpoch, int rootEpoch, byte[] encrypted) {

  /** A wrapped key's purpose. Codes are part of the storage format. */
  public enum Type {
    /** Data and audit keys derive from it. */
    TENANT(1),
    /** The cipher service's key. */
    CIPHER(2),
    /** Blinds names; never rotated. */
    NAME(3),
    /** The cluster's Ed25519 key for checkpoints, PKCS#8. */
    LOG(4),
    /** The private half of the seal-time X25519 key, PKCS#8. */
    SEAL_TIME(5),
    /** The coefficients of a share set, 32 bytes each, encrypted with the share set key instead of the wrap key. */
    SHARE_SET(6),
    /** A cipher key imported from a Go SPIKE deployment; decrypt-only. */
    IMPORTED_CIPHER(7),
    /**
     * A root key wrapped by another root key: the link between them during a rotation. Its key epoch is its own root
     * epoch.
     */
    ROOT(8),
    /** Authenticates tokens after a compromise. Its key epoch is the root epoch that introduced it. */
    TOKEN(9);

    private final int code;

    Type(int code) {
      this.code = code;
    }

    public int code() {
      return code;
    }

    static Type of(int code) {
      for (Type type : values()) {
        if (type.code == code) {
          return type;
        }
      }
      throw new IllegalArgumentException("wrapped key type " + code + " is unknown");
    }
  }

  /** Length of a 32-byte key that is first wrapped by a {@link TenantHeldKey}. */
  private static final int DOUBLE_WRAPPED_BYTES = 2 * (Crypto.NONCE_BYTES + Crypto.TAG_BYTES) + Crypto.KEY_BYTES;

  /** Whether unwrapping also needs the tenant's {@link TenantHeldKey}; determined from the length. */
  public boolean needsTenantHeldKey() {
    return encrypted.length == DOUBLE_WRAPPED_BYTES;
  }

  /** Wraps {@code key}; {@code wrapping} is the root key's derived key for this type. */
  public static WrappedKey wrap(SecretBytes wrapping, byte[] clusterId, Type type, int tenant, int keyEpoch,
      int rootEpoch, SecretBytes key) {
    byte[] plain = key.copy();
    try {
      return new WrappedKey(type, tenant, keyEpoch, rootEpoch,
          Crypto.encrypt(wrapping, aad(clusterId, type, tenant, keyEpoch, rootEpoch), plain));
    } finally {
      Crypto.wipe(plain);
    }
  }

  /** The key; the caller closes it. */
  public SecretBytes unwrap(SecretBytes wrapping, byte[] clusterId) throws DecryptionException {
    byte[] plain = Crypto.decrypt(wrapping, aad(clusterId, type, tenant, keyEpoch, rootEpoch), encrypted, 0);
    try {
      return SecretBytes.copyOf(plain);
    } finally {
      Crypto.wipe(plain);
    }
  }

  private static byte[] aad(byte[] clusterId, Type type, int tenant, int keyEpoch, int rootEpoch) {
    return ByteBuffer.allocate(Labels.WRAPPED_KEY.length() + 16 + 4 + 4 + 4 + 1)
        .put(Labels.WRAPPED_KEY.bytes()).put(clusterId).putInt(tenant).putInt(keyEpoch).putInt(rootEpoch)
        .put((byte) type.code).array();
  }

  /**
   * The content of a keys payload: u16 count, then each as u8 type, u32 tenant, u32 epochs of key and root, u16 length,
   * bytes.
   */
  public static byte[] encode(List<WrappedKey> keys) {
    ByteBuffer out = ByteBuffer.allocate(2 + keys.stream().mapToInt(k -> 15 + k.encrypted.length).sum());
    out.putShort((short) keys.size());
    for (WrappedKey key : keys) {
      out.put((byte) key.type.code).putInt(key.tenant).putInt(key.keyEpoch).putInt(key.rootEpoch);
      out.putShort((short) key.encrypted.length).put(key.encrypted);
    }
    return out.array();
  }

  /** Whether {@link #decode} accepts these bytes and consumes all of them. */
  public static boolean isValidEncoding(byte[] content) {
    try {
      return Arrays.equals(encode(decode(content)), content);
    } catch (BufferUnderflowException | IllegalArgumentException _) {
      return false;
    }
  }

  public static List<WrappedKey> decode(byte[] content) {
    ByteBuffer in = ByteBuffer.wrap(content);
    List<WrappedKey> keys = new ArrayList<>();
    for (int n = Short.toUnsignedInt(in.getShort()); n > 0; n--) {
      Type type = Type.of(in.get());
      int tenant = in.getInt();
      int keyEpoch = in.getInt();
      int rootEpoch = in.getInt();
      byte[] encrypted = new byte[Short.toUnsignedInt(in.getShort())];
      in.get(encrypted);
      keys.add(new WrappedKey(type, tenant, keyEpoch, rootEpoch, encrypted));
    }
    return keys;
  }

  public boolean isTokenKey() {
    return type == Type.TOKEN;
  }
}
