package io.spike.store.proposal;

import io.spike.store.crypto.Crypto;
import io.spike.store.crypto.PayloadCipher;
import io.spike.store.crypto.RootKey;
import io.spike.store.crypto.TenantKeys;
import io.spike.store.crypto.WrappedKey;
import io.spike.store.entry.Blinded;
import io.spike.store.entry.Content;
import io.spike.store.proposal.Proposal.EncryptedCommand;
import io.spike.store.proposal.Proposal.EncryptedPayload;
import io.spike.store.proto.Descriptor;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Builds and encrypts a control proposal: one administrative command, such as a seal or a checkpoint, that a node
 * submits to Raft for itself or for an operator, with who proposed it and why. It does not expire. Not thread-safe.
 */
public final class ControlEncrypter {

  private final RootKey root;
  private final TenantKeys keys;
  private final Command command;
  private final Descriptor.Builder descriptor;
  private Blinded stream;
  private Blinded request = randomRequest();
  private List<WrappedKey> attachedKeys = List.of();
  private byte @Nullable [] value;

  /**
   * Targets the command's only stream.
   *
   * @param root supplies the root epoch
   * @param keys keys of the target tenant, usually the system tenant
   * @param caller with the reason as policy
   */
  public ControlEncrypter(RootKey root, TenantKeys keys, Caller caller, Command command) {
    this.root = root;
    this.keys = keys;
    this.command = command;
    this.descriptor = Envelope.descriptor(caller);
    this.stream = command.onlyStream().orElse(Blinded.NONE);
  }

  private static Blinded randomRequest() {
    return Blinded.of(Crypto.random(Blinded.BYTES));
  }

  /** Targets the object with this name; empty for the system tenant itself. */
  public ControlEncrypter about(String name) {
    descriptor.setPath(name);
    return about(Encrypter.stream(keys, command.kind().subject(), name));
  }

  /** Targets this stream. */
  public ControlEncrypter about(Blinded named) {
    stream = named;
    return this;
  }

  /** Sets additional text for the audit record; empty for none. */
  public ControlEncrypter reason(String reason) {
    descriptor.setReason(reason);
    return this;
  }

  /** Sets the request ID by which a retry is recognized. */
  public ControlEncrypter request(String id) {
    request = keys.request(id);
    return this;
  }

  /** Attaches these keys; an empty list adds no payload. */
  public ControlEncrypter keys(List<WrappedKey> wrapped) {
    attachedKeys = wrapped;
    return this;
  }

  /** Attaches this value, not copied. */
  public ControlEncrypter value(byte[] content) {
    value = content;
    return this;
  }

  /** The encrypted proposal. */
  public byte[] encrypt() {
    Envelope envelope = new Envelope(root, keys, stream, command.kind(), request, 0, new PayloadCipher());
    List<EncryptedPayload> payloads = new ArrayList<>();
    payloads.add(envelope.encrypted(descriptor));
    if (value != null) {
      payloads.add(envelope.value(value));
    }
    if (command.kind().content() == Content.KEYS || !attachedKeys.isEmpty()) {
      payloads.add(Envelope.keys(attachedKeys));
    }
    return new Proposal(keys.tenant(), keys.actor(descriptor.getActor()), request, 0, 0, 0, root.epoch(),
        List.of(new EncryptedCommand(command, stream, keys.epoch(), List.of(), List.copyOf(payloads)))).encode();
  }

  /** The proposal for a self-contained command. It has no key, name or descriptor, so a sealed node can build it. */
  public static byte[] keyless(int rootEpoch, Blinded stream, Command command) {
    return new Proposal(0, Blinded.NONE, randomRequest(), 0, 0, 0, rootEpoch,
        List.of(new EncryptedCommand(command, stream, 0, List.of(), List.of()))).encode();
  }
}
