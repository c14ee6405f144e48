package io.spike.store.crypto;

import io.spike.store.entry.Subject;
import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * Encrypts audit data that is not a payload of an entry: {@code u32 key epoch ‖ [16] id ‖ nonce ‖ ciphertext ‖ tag}.
 * Each envelope has its own key, derived from the tenant's audit key and the ID, so their number is not limited by
 * AES-GCM's random nonces. The content has a length prefix and is padded like a payload.
 */
public final class AuditEnvelope {

  private static final int ID_BYTES = 16;
  private static final int PREFIX_BYTES = 4 + ID_BYTES;

  private AuditEnvelope() {}

  public static byte[] encrypt(TenantKeys keys, byte[] context, byte[] content) {
    byte[] id = Crypto.random(ID_BYTES);
    byte[] encrypted = cipher(keys.payloadKey(Subject.AUDIT), id).encrypt(context, content);
    return ByteBuffer.allocate(PREFIX_BYTES + encrypted.length).putInt(keys.epoch()).put(id).put(encrypted).array();
  }

  public static byte[] decrypt(TenantKeys keys, byte[] context, byte[] envelope) throws DecryptionException {
    if (envelope.length < PREFIX_BYTES) {
      throw new DecryptionException("the envelope is truncated");
    }
    return cipher(keys.payloadKey(Subject.AUDIT, epoch(envelope)), Arrays.copyOfRange(envelope, 4, PREFIX_BYTES))
        .decrypt(context, Arrays.copyOfRange(envelope, PREFIX_BYTES, envelope.length));
  }

  /** The epoch of the tenant key; 0 for malformed bytes. */
  public static int epoch(byte[] envelope) {
    return envelope.length < PREFIX_BYTES ? 0 : ByteBuffer.wrap(envelope).getInt();
  }

  private static PaddedCipher cipher(SecretBytes auditKey, byte[] id) {
    return PaddedCipher.consuming(Crypto.hmac(auditKey, Labels.ENVELOPE.bytes(), id));
  }
}
