package io.spike.store.proposal;

import io.spike.store.crypto.Crypto;
import io.spike.store.crypto.PayloadCipher;
import io.spike.store.crypto.RootKey;
import io.spike.store.crypto.TenantKeys;
import io.spike.store.crypto.WrappedKey;
import io.spike.store.entry.BlindedName;
import io.spike.store.entry.PayloadLayout;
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
public final class ControlProposalBuilder {

  private final RootKey root;
  private final TenantKeys keys;
  private final Command command;
  private final Descriptor.Builder descriptor;
  private BlindedName stream;
  private BlindedName request = randomRequest();
  private List<WrappedKey> attachedKeys = List.of();
  private byte @Nullable [] value;

  /**
   * Targets the command's only stream.
   *
   * @param root supplies the root epoch
   * @param keys keys of the target tenant, usually the system tenant
   * @param caller who proposes it; for a node, its {@code policy} field holds the reason
   */
  public ControlProposalBuilder(RootKey root, TenantKeys keys, Caller caller, Command command) {
    this.root = root;
    this.keys = keys;
    this.command = command;
    this.descriptor = PayloadEncrypter.descriptor(caller);
    this.stream = command.fixedStream().orElse(BlindedName.NONE);
  }

  private static BlindedName randomRequest() {
    return BlindedName.of(Crypto.random(BlindedName.BYTES));
  }

  /** Targets the object with this name; empty for the system tenant itself. */
  public ControlProposalBuilder target(String name) {
    descriptor.setPath(name);
    return target(ProposalEncrypter.stream(keys, command.kind().subject(), name));
  }

  /** Targets this stream. */
  public ControlProposalBuilder target(BlindedName targetStream) {
    stream = targetStream;
    return this;
  }

  /** Sets additional text for the audit record; empty for none. */
  public ControlProposalBuilder reason(String reason) {
    descriptor.setReason(reason);
    return this;
  }

  /** Sets the request ID by which a retry is recognized. */
  public ControlProposalBuilder requestId(String id) {
    request = keys.blindRequestId(id);
    return this;
  }

  /** Attaches these keys; an empty list adds no payload. */
  public ControlProposalBuilder keys(List<WrappedKey> wrapped) {
    attachedKeys = wrapped;
    return this;
  }

  /** Attaches this value, not copied. */
  public ControlProposalBuilder value(byte[] content) {
    value = content;
    return this;
  }

  /** The encrypted proposal. */
  public byte[] encrypt() {
    PayloadEncrypter encrypter = new PayloadEncrypter(root, keys, stream, command.kind(), request, 0,
        new PayloadCipher());
    List<EncryptedPayload> payloads = new ArrayList<>();
    payloads.add(encrypter.encrypt(descriptor));
    if (value != null) {
      payloads.add(encrypter.encryptValue(value));
    }
    if (command.kind().payloadLayout() == PayloadLayout.KEYS || !attachedKeys.isEmpty()) {
      payloads.add(PayloadEncrypter.keys(attachedKeys));
    }
    return new Proposal(keys.tenant(), keys.blindActor(descriptor.getActor()), request, 0, 0, 0, root.epoch(),
        List.of(new EncryptedCommand(command, stream, keys.epoch(), List.of(), List.copyOf(payloads)))).encode();
  }

  /** The proposal for a self-contained command. It has no key, name or descriptor, so a sealed node can build it. */
  public static byte[] buildUnencrypted(int rootEpoch, BlindedName stream, Command command) {
    return new Proposal(0, BlindedName.NONE, randomRequest(), 0, 0, 0, rootEpoch,
        List.of(new EncryptedCommand(command, stream, 0, List.of(), List.of()))).encode();
  }
}
