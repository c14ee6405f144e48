package io.spike.store.projection;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.UnsafeByteOperations;
import io.spike.store.crypto.Crypto;
import io.spike.store.crypto.Payload;
import io.spike.store.crypto.PayloadCipher;
import io.spike.store.crypto.SecretBytes;
import io.spike.store.crypto.TenantKeys;
import io.spike.store.crypto.DecryptionException;
import io.spike.store.entry.EntryKind;
import io.spike.store.entry.Header;
import io.spike.store.entry.PayloadType;
import io.spike.store.entry.PayloadInfo;
import io.spike.store.proto.Descriptor;
import io.spike.store.proto.Value;
import java.io.IOException;

/** Decrypts the payloads of log entries: the descriptor (who, what, why) and the value. Thread-safe. */
public final class EntryDecryptor {

  private final KeyRing keys;

  EntryDecryptor(KeyRing keys) {
    this.keys = keys;
  }

  public Descriptor descriptor(Header header, byte[] stored) throws DecryptionException {
    return parseDescriptor(header, decryptWithSalt(header, PayloadType.DESCRIPTOR, stored).content());
  }

  /** Decrypts a descriptor with a cipher that is reused across entries. */
  Descriptor descriptor(Header header, byte[] stored, PayloadCipher cipher) throws DecryptionException {
    return parseDescriptor(header, cipher.decrypt(payloadKey(header, stored), context(header, PayloadType.DESCRIPTOR),
        commitment(header, PayloadType.DESCRIPTOR), stored));
  }

  private static Descriptor parseDescriptor(Header header, byte[] content) throws DecryptionException {
    try {
      return Descriptor.parseFrom(content);
    } catch (InvalidProtocolBufferException _) {
      throw new DecryptionException("entry " + header.sequence() + " has a malformed descriptor");
    }
  }

  /** Decrypts an entry's descriptor with its salt, for use in a proof. */
  public DecryptedDescriptor descriptorWithSalt(Header header, byte[] stored) throws DecryptionException {
    Payload.SaltedContent salted = decryptWithSalt(header, PayloadType.DESCRIPTOR, stored);
    return DecryptedDescriptor.of(salted, parseDescriptor(header, salted.content()));
  }

  /** Decrypts a policy text in committed form with its salt, for use in a proof; rejects any other value. */
  public Payload.SaltedContent policyText(Header header, byte[] stored) throws DecryptionException {
    if (header.kind() != EntryKind.POLICY_WRITTEN) {
      throw new DecryptionException("entry " + header.sequence() + " is not a policy entry");
    }
    return decryptWithSalt(header, PayloadType.VALUE, stored);
  }

  /** The name of a tenant or policy. The log identifies them only by blinded name, so the descriptor must match it. */
  String name(Header header, byte[] storedDescriptor) throws DecryptionException {
    String name = descriptor(header, storedDescriptor).getPath();
    if (!tenantKeys(header).blindPath(header.kind().subject(), name).equals(header.stream())) {
      throw new DecryptionException("the name in the descriptor does not match the entry's stream");
    }
    return name;
  }

  /** Decrypts an entry's value: JSON text (null or an object). The caller wipes it; there is no other copy. */
  public byte[] value(Header header, byte[] stored) throws DecryptionException {
    byte[] content = decryptWithSalt(header, PayloadType.VALUE, stored).content();
    try {
      // Reads within the array instead of copying out of it.
      CodedInputStream in = UnsafeByteOperations.unsafeWrap(content).newCodedInput();
      in.enableAliasing(true);
      return Value.parseFrom(in).getContent().toByteArray();
    } catch (IOException _) {
      throw new DecryptionException("entry " + header.sequence() + " has a malformed value");
    } finally {
      Crypto.wipe(content);
    }
  }

  /** Re-encrypts a payload with its tenant's current key and returns the new stored form. */
  public byte[] reencrypt(Header header, PayloadType type, byte[] stored) throws DecryptionException {
    TenantKeys tenant = tenantKeys(header);
    var subject = header.kind().subject();
    return Payload.reencrypt(tenant.payloadKey(subject, epoch(stored)), tenant.payloadKey(subject),
        tenant.epoch(), context(header, type), commitment(header, type), stored);
  }

  private Payload.SaltedContent decryptWithSalt(Header header, PayloadType type, byte[] stored)
      throws DecryptionException {
    return Payload.decryptWithSalt(payloadKey(header, stored), context(header, type), commitment(header, type), stored);
  }

  private SecretBytes payloadKey(Header header, byte[] stored) throws DecryptionException {
    return tenantKeys(header).payloadKey(header.kind().subject(), epoch(stored));
  }

  private static int epoch(byte[] stored) throws DecryptionException {
    if (stored.length < Payload.STORED_PREFIX_BYTES) {
      throw new DecryptionException("payload is shorter than its suite and epoch");
    }
    return Payload.epoch(stored);
  }

  private TenantKeys tenantKeys(Header header) throws DecryptionException {
    return keys.of(header.tenant())
        .orElseThrow(() -> new DecryptionException("the keys of tenant " + header.tenant() + " are not loaded"));
  }

  private Payload.Context context(Header header, PayloadType type) {
    return new Payload.Context(keys.root().clusterId(), header.tenant(), header.stream(), header.kind(), type,
        header.request(), header.ordinal());
  }

  private static byte[] commitment(Header header, PayloadType type) throws DecryptionException {
    return header.payload(type).map(PayloadInfo::commitment)
        .orElseThrow(() -> new DecryptionException("entry " + header.sequence() + " has no payload " + type));
  }
}
