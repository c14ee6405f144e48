package io.spike.store.proposal;

import io.spike.store.crypto.KeyWrapping;
import io.spike.store.crypto.PayloadCipher;
import io.spike.store.crypto.RootKey;
import io.spike.store.crypto.TenantKeys;
import io.spike.store.entry.Blinded;
import io.spike.store.entry.Content;
import io.spike.store.entry.EntryKind;
import io.spike.store.entry.Subject;
import io.spike.store.proposal.Proposal.EncryptedCommand;
import io.spike.store.proposal.Proposal.EncryptedPayload;
import java.util.ArrayList;
import java.util.List;

/**
 * Turns callers' mutations into encrypted proposals. Everything random or secret about a proposal happens here and in
 * {@link ControlEncrypter}, before it reaches the log.
 */
public final class Encrypter {

  private Encrypter() {}

  /**
   * The permissions and the deadline that a proposal is bound to.
   *
   * @param validUntil nanoseconds since 1970
   * @param tenantAuthorization sequence of the tenant's permissions that it was authorized against
   * @param systemAuthorization the same for the system tenant
   */
  public record Bounds(long validUntil, long tenantAuthorization, long systemAuthorization) {}

  /**
   * Encrypts one caller's mutations in one tenant into an atomic proposal.
   *
   * @param root supplies the root epoch
   * @param wrapping wraps the keys that a mutation introduces
   * @param keys keys of the target tenant
   * @param requestId as the client sent it
   */
  public static byte[] encrypt(RootKey root, KeyWrapping wrapping, TenantKeys keys, LogAtEncryption log, Caller caller,
      String requestId, Bounds bounds, List<Mutation> mutations) {
    Blinded request = keys.request(requestId);
    List<EncryptedCommand> commands = new ArrayList<>();
    for (int ordinal = 0; ordinal < mutations.size(); ordinal++) {
      Mutation mutation = mutations.get(ordinal);
      Command command = mutation.command().completed(mutation.path(), log);
      List<Integer> scopes = command.kind().subject() == Subject.SECRET ? log.scopesOf(mutation.path()) : List.of();
      commands.add(encrypt(root, wrapping, keys, caller, request, mutation, command, scopes, ordinal));
    }
    return new Proposal(keys.tenant(), keys.actor(caller.spiffeId()), request, bounds.validUntil(),
        bounds.tenantAuthorization(), bounds.systemAuthorization(), root.epoch(), commands,
        mutations.getFirst() instanceof Mutation.Planned planned ? planned.precondition() : List.of()).encode();
  }

  private static EncryptedCommand encrypt(RootKey root, KeyWrapping wrapping, TenantKeys keys, Caller caller,
      Blinded request, Mutation mutation, Command command, List<Integer> scopes, int ordinal) {
    EntryKind kind = command.kind();
    Blinded stream = command.onlyStream().orElseGet(
        () -> stream(keys, kind.subject(), kind.subject() == Subject.AUDIT ? caller.spiffeId() : mutation.path()));
    Envelope envelope = new Envelope(root, keys, stream, kind, request, ordinal, new PayloadCipher());
    List<EncryptedPayload> payloads = new ArrayList<>();
    payloads
        .add(envelope.encrypted(Envelope.descriptor(caller).setPath(mutation.path()).setOperation(mutation.operation())
            .setReason(mutation.reason())));
    if (kind.content() == Content.VALUE || kind.content() == Content.VALUE_IF_ANY && mutation.content().length > 0) {
      payloads.add(envelope.value(mutation.content()));
    }
    if (kind.content() == Content.KEYS) {
      payloads.add(Envelope.keys(mutation.keys(wrapping, command)));
    }
    if (ordinal == 0) {
      payloads.add(Envelope.request(Fingerprint.of(keys, request, mutation, command)));
    }
    return new EncryptedCommand(command, stream, keys.epoch(), scopes, List.copyOf(payloads));
  }

  /** The system tenant has no name to blind: its record has the zero stream. */
  static Blinded stream(TenantKeys keys, Subject subject, String path) {
    return subject == Subject.TENANT && path.isEmpty() ? Blinded.NONE : keys.stream(subject, path);
  }
}
