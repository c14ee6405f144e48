package io.spike.store.projection;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.UnsafeByteOperations;
import io.spike.store.crypto.Crypto;
import io.spike.store.crypto.Payload;
import io.spike.store.crypto.PayloadCipher;
import io.spike.store.crypto.SecretBytes;
import io.spike.store.crypto.TenantKeys;
import io.spike.store.crypto.UnopenableException;
import io.spike.store.entry.EntryKind;
import io.spike.store.entry.Header;
import io.spike.store.entry.Part;
import io.spike.store.entry.PartInfo;
import io.spike.store.proto.Descriptor;
import io.spike.store.proto.Value;
import java.io.IOException;

/** Opens the encrypted parts of entries with the keys of a ring. Thread-safe. */
public final class EntryOpener {

  private final KeyRing keys;

  EntryOpener(KeyRing keys) {
    this.keys = keys;
  }

  /** Opens part 1 of an entry. */
  public Descriptor descriptor(Header header, byte[] stored) throws UnopenableException {
    return parsed(header, openSalted(header, Part.DESCRIPTOR, stored).content());
  }

  /** The same, of one of many entries. */
  Descriptor descriptor(Header header, byte[] stored, PayloadCipher cipher) throws UnopenableException {
    return parsed(header, cipher.decrypt(payloadKey(header, stored), context(header, Part.DESCRIPTOR),
        commitment(header, Part.DESCRIPTOR), stored));
  }

  private static Descriptor parsed(Header header, byte[] content) throws UnopenableException {
    try {
      return Descriptor.parseFrom(content);
    } catch (InvalidProtocolBufferException _) {
      throw new UnopenableException("descriptor of entry " + header.sequence() + " is not a descriptor");
    }
  }

  /** Opens part 1 of an entry with its salt, so that it can be proven. */
  public OpenedDescriptor openedDescriptor(Header header, byte[] stored) throws UnopenableException {
    Payload.Opened opened = openSalted(header, Part.DESCRIPTOR, stored);
    return OpenedDescriptor.of(opened, parsed(header, opened.content()));
  }

  /** Opens what a policy says, as it was committed to, with its salt, so that it can be proven; refuses any other value. */
  public Payload.Opened policyText(Header header, byte[] stored) throws UnopenableException {
    if (header.kind() != EntryKind.POLICY_WRITTEN) {
      throw new UnopenableException("entry " + header.sequence() + " is no policy's");
    }
    return openSalted(header, Part.VALUE, stored);
  }

  /** What a tenant or policy is called. The log tells them apart by blinded names alone, so the descriptor must agree. */
  String name(Header header, byte[] storedDescriptor) throws UnopenableException {
    String name = descriptor(header, storedDescriptor).getPath();
    if (!of(header).stream(header.kind().subject(), name).equals(header.stream())) {
      throw new UnopenableException("its descriptor names another than the entry is about");
    }
    return name;
  }

  /** Opens part 2 of an entry: JSON text, null or an object. The caller wipes it, and there is no other copy. */
  public byte[] value(Header header, byte[] stored) throws UnopenableException {
    byte[] content = openSalted(header, Part.VALUE, stored).content();
    try {
      // Reads within the array instead of copying out of it.
      CodedInputStream in = UnsafeByteOperations.unsafeWrap(content).newCodedInput();
      in.enableAliasing(true);
      return Value.parseFrom(in).getContent().toByteArray();
    } catch (IOException _) {
      throw new UnopenableException("value of entry " + header.sequence() + " is not a value");
    } finally {
      Crypto.wipe(content);
    }
  }

  /** A part of an entry, encrypted anew under the current key of its tenant; its new stored form. */
  public byte[] reencrypted(Header header, Part part, byte[] stored) throws UnopenableException {
    TenantKeys tenant = of(header);
    var subject = header.kind().subject();
    return Payload.reencrypt(tenant.payloadKey(subject, epoch(stored)), tenant.payloadKey(subject),
        tenant.epoch(), context(header, part), commitment(header, part), stored);
  }

  private Payload.Opened openSalted(Header header, Part part, byte[] stored) throws UnopenableException {
    return Payload.openSalted(payloadKey(header, stored), context(header, part), commitment(header, part), stored);
  }

  private SecretBytes payloadKey(Header header, byte[] stored) throws UnopenableException {
    return of(header).payloadKey(header.kind().subject(), epoch(stored));
  }

  private static int epoch(byte[] stored) throws UnopenableException {
    if (stored.length < Payload.STORED_PREFIX) {
      throw new UnopenableException("payload is shorter than its suite and epoch");
    }
    return Payload.epoch(stored);
  }

  private TenantKeys of(Header header) throws UnopenableException {
    return keys.of(header.tenant())
        .orElseThrow(() -> new UnopenableException("keys of tenant " + header.tenant() + " are not open"));
  }

  private Payload.Context context(Header header, Part part) {
    return new Payload.Context(keys.root().clusterId(), header.tenant(), header.stream(), header.kind(), part,
        header.request(), header.ordinal());
  }

  private static byte[] commitment(Header header, Part part) throws UnopenableException {
    return header.part(part).map(PartInfo::commitment)
        .orElseThrow(() -> new UnopenableException("entry " + header.sequence() + " has no part " + part));
  }
}
