package io.spike.store.proposal;

import com.google.protobuf.UnsafeByteOperations;
import io.spike.store.crypto.Crypto;
import io.spike.store.crypto.Payload;
import io.spike.store.crypto.PayloadCipher;
import io.spike.store.crypto.RootKey;
import io.spike.store.crypto.TenantKeys;
import io.spike.store.crypto.WrappedKey;
import io.spike.store.entry.Blinded;
import io.spike.store.entry.EntryKind;
import io.spike.store.entry.Part;
import io.spike.store.entry.PartInfo;
import io.spike.store.entry.Subject;
import io.spike.store.proposal.Proposal.EncryptedPart;
import io.spike.store.proto.Descriptor;
import io.spike.store.proto.Value;
import java.util.List;

/** The context that all encrypted payloads of a command are bound to. */
record Envelope(RootKey root, TenantKeys keys, Blinded stream, EntryKind kind, Blinded request, int ordinal,
    PayloadCipher cipher) {

  private static final int JSON = 1;
  private static final int POLICY = 2;
  private static final int ACCESSES = 3;
  private static final int NOTE = 4;
  private static final int TENANT = 5;
  private static final int ISSUER = 6;

  /** A descriptor with the caller and its policy; the encrypter adds the rest. */
  static Descriptor.Builder descriptor(Caller caller) {
    return Descriptor.newBuilder().setActor(caller.spiffeId()).setPolicy(caller.policy())
        .setClientAddress(caller.address()).setPresenter(caller.presenter()).setLogin(caller.login());
  }

  EncryptedPart encrypted(Descriptor.Builder descriptor) {
    return encrypted(Part.DESCRIPTOR, descriptor.build().toByteArray());
  }

  EncryptedPart value(byte[] content) {
    byte[] value = Value.newBuilder().setEncoding(encoding(kind.subject()))
        .setContent(UnsafeByteOperations.unsafeWrap(content)).build().toByteArray();
    try {
      return encrypted(Part.VALUE, value);
    } finally {
      Crypto.wipe(value);
    }
  }

  private static int encoding(Subject subject) {
    return switch (subject) {
      case SECRET -> JSON;
      case POLICY -> POLICY;
      case AUDIT -> ACCESSES;
      case NOTE -> NOTE;
      case TENANT -> TENANT;
      case ISSUER -> ISSUER;
      case CLUSTER, SCOPE, USE, LOG, NODE ->
        throw new IllegalArgumentException("entries with subject " + subject + " have no value");
    };
  }

  private EncryptedPart encrypted(Part part, byte[] content) {
    Payload.Context context = new Payload.Context(root.clusterId(), keys.tenant(), stream, kind, part, request,
        ordinal);
    return part(part, cipher.encrypt(keys.payloadKey(kind.subject()), keys.epoch(), context, content));
  }

  /** Wrapped keys, which are encrypted already. */
  static EncryptedPart keys(List<WrappedKey> keys) {
    return part(Part.KEYS, Payload.clear(Part.KEYS, WrappedKey.encode(keys)));
  }

  static EncryptedPart request(byte[] fingerprint) {
    return part(Part.REQUEST, Payload.clear(Part.REQUEST, fingerprint));
  }

  private static EncryptedPart part(Part part, Payload payload) {
    return new EncryptedPart(new PartInfo(part, payload.size(), payload.commitment()), payload.stored());
  }
}
