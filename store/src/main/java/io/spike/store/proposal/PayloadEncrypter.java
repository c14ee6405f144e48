package io.spike.store.proposal;

import com.google.protobuf.UnsafeByteOperations;
import io.spike.store.crypto.Crypto;
import io.spike.store.crypto.Payload;
import io.spike.store.crypto.PayloadCipher;
import io.spike.store.crypto.RootKey;
import io.spike.store.crypto.TenantKeys;
import io.spike.store.crypto.WrappedKey;
import io.spike.store.entry.BlindedName;
import io.spike.store.entry.EntryKind;
import io.spike.store.entry.PayloadType;
import io.spike.store.entry.PayloadInfo;
import io.spike.store.entry.Subject;
import io.spike.store.proposal.Proposal.EncryptedPayload;
import io.spike.store.proto.Descriptor;
import io.spike.store.proto.Value;
import java.util.List;

/**
 * Encrypts the payloads of one command. They are bound to its tenant, target object, kind and request through
 * authenticated data, so they cannot be moved to another log entry.
 */
record PayloadEncrypter(RootKey root, TenantKeys keys, BlindedName stream, EntryKind kind,
    BlindedName request, int ordinal,
    PayloadCipher cipher) {

  /** This and the following constants are the stored codes for a value's encoding. */
  private static final int JSON = 1;
  private static final int POLICY = 2;
  private static final int ACCESSES = 3;
  private static final int METADATA = 4;
  private static final int TENANT = 5;
  private static final int ISSUER = 6;

  /** A descriptor with the caller and its policy; the encrypter adds the rest. */
  static Descriptor.Builder descriptor(Caller caller) {
    return Descriptor.newBuilder().setActor(caller.spiffeId()).setPolicy(caller.policy())
        .setClientAddress(caller.address()).setPresenter(caller.presenter()).setLogin(caller.login());
  }

  EncryptedPayload encrypt(Descriptor.Builder descriptor) {
    return encrypt(PayloadType.DESCRIPTOR, descriptor.build().toByteArray());
  }

  EncryptedPayload encryptValue(byte[] content) {
    byte[] value = Value.newBuilder().setEncoding(encoding(kind.subject()))
        .setContent(UnsafeByteOperations.unsafeWrap(content)).build().toByteArray();
    try {
      return encrypt(PayloadType.VALUE, value);
    } finally {
      Crypto.wipe(value);
    }
  }

  private static int encoding(Subject subject) {
    return switch (subject) {
      case SECRET -> JSON;
      case POLICY -> POLICY;
      case AUDIT -> ACCESSES;
      case NOTE -> METADATA;
      case TENANT -> TENANT;
      case ISSUER -> ISSUER;
      case CLUSTER, SCOPE, USE, LOG, NODE ->
        throw new IllegalArgumentException("entries with subject " + subject + " have no value");
    };
  }

  private EncryptedPayload encrypt(PayloadType type, byte[] content) {
    Payload.Context context = new Payload.Context(root.clusterId(), keys.tenant(), stream, kind, type,
        request,
        ordinal);
    return payload(type, cipher.encrypt(keys.payloadKey(kind.subject()), keys.epoch(), context, content));
  }

  /** Wrapped keys, which are encrypted already. */
  static EncryptedPayload keys(List<WrappedKey> keys) {
    return payload(PayloadType.KEYS, Payload.unencrypted(PayloadType.KEYS, WrappedKey.encode(keys)));
  }

  static EncryptedPayload fingerprintPayload(byte[] fingerprint) {
    return payload(PayloadType.REQUEST, Payload.unencrypted(PayloadType.REQUEST, fingerprint));
  }

  private static EncryptedPayload payload(PayloadType type, Payload payload) {
    return new EncryptedPayload(new PayloadInfo(type, payload.size(), payload.commitment()), payload.stored());
  }
}
