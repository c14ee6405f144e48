package io.spike.store.proposal;

import io.spike.store.crypto.KeyWrapping;
import io.spike.store.crypto.PayloadCipher;
import io.spike.store.crypto.RootKey;
import io.spike.store.crypto.TenantKeys;
import io.spike.store.entry.BlindedName;
import io.spike.store.entry.EntryKind;
import io.spike.store.entry.PayloadLayout;
import io.spike.store.entry.Subject;
import io.spike.store.proposal.Proposal.EncryptedCommand;
import io.spike.store.proposal.Proposal.EncryptedPayload;
import java.util.ArrayList;
import java.util.List;

/**
 * Turns callers' mutations into encrypted proposals. Everything random or secret about a proposal happens here and in
 * {@link ControlProposalBuilder}, before it reaches the log.
 */
public final class ProposalEncrypter {

  private ProposalEncrypter() {}

  /**
   * The permissions and the deadline that a proposal is bound to.
   *
   * @param validUntil nanoseconds since 1970
   * @param tenantAuthorization sequence of the tenant's permissions that it was authorized against
   * @param systemAuthorization the same for the system tenant
   */
  public record ValidityBounds(long validUntil, long tenantAuthorization, long systemAuthorization) {}

  /**
   * Encrypts one caller's mutations in one tenant into an atomic proposal.
   *
   * @param root supplies the root epoch
   * @param wrapping wraps the keys that a mutation introduces
   * @param keys keys of the target tenant
   * @param requestId as the client sent it
   */
  public static byte[] encrypt(RootKey root, KeyWrapping wrapping, TenantKeys keys, EncryptionContext context,
      Caller caller,
      String requestId, ValidityBounds bounds, List<Mutation> mutations) {
    BlindedName request = keys.blindRequestId(requestId);
    List<EncryptedCommand> commands = new ArrayList<>();
    for (int ordinal = 0; ordinal < mutations.size(); ordinal++) {
      Mutation mutation = mutations.get(ordinal);
      Command command = mutation.command().resolve(mutation.path(), context);
      List<Integer> scopes = command.kind().subject() == Subject.SECRET ? context.scopesOf(mutation.path()) : List.of();
      commands.add(encrypt(root, wrapping, keys, caller, request, mutation, command, scopes, ordinal));
    }
    return new Proposal(keys.tenant(), keys.blindActor(caller.spiffeId()), request, bounds.validUntil(),
        bounds.tenantAuthorization(), bounds.systemAuthorization(), root.epoch(), commands,
        mutations.getFirst() instanceof Mutation.Planned planned ? planned.precondition() : List.of(),
        mutations.getFirst().rotationStep() != RotationStep.NONE).encode();
  }

  private static EncryptedCommand encrypt(RootKey root, KeyWrapping wrapping, TenantKeys keys, Caller caller,
      BlindedName request, Mutation mutation, Command command, List<Integer> scopes, int ordinal) {
    EntryKind kind = command.kind();
    BlindedName stream = command.fixedStream().orElseGet(
        () -> stream(keys, kind.subject(), kind.subject() == Subject.AUDIT ? caller.spiffeId() : mutation.path()));
    PayloadEncrypter encrypter = new PayloadEncrypter(root, keys, stream, kind, request, ordinal, new PayloadCipher());
    List<EncryptedPayload> payloads = new ArrayList<>();
    payloads
        .add(encrypter
            .encrypt(PayloadEncrypter.descriptor(caller).setPath(mutation.path()).setOperation(mutation.operation())
                .setReason(mutation.reason())));
    if (kind.payloadLayout() == PayloadLayout.VALUE
        || kind.payloadLayout() == PayloadLayout.VALUE_IF_ANY && mutation.content().length > 0) {
      payloads.add(encrypter.encryptValue(mutation.content()));
    }
    if (kind.payloadLayout() == PayloadLayout.KEYS) {
      payloads.add(PayloadEncrypter.keys(mutation.keys(wrapping, command)));
    }
    if (ordinal == 0) {
      payloads.add(PayloadEncrypter.fingerprintPayload(Fingerprint.of(keys, request, mutation, command)));
    }
    return new EncryptedCommand(command, stream, keys.epoch(), scopes, List.copyOf(payloads));
  }

  /** The system tenant has no name to blind: its record has the zero stream. */
  static BlindedName stream(TenantKeys keys, Subject subject, String path) {
    return subject == Subject.TENANT && path.isEmpty() ? BlindedName.NONE : keys.blindPath(subject, path);
  }
}
