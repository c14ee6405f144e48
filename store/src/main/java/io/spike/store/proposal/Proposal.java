package io.spike.store.proposal;

import static io.spike.store.proposal.ProtoFields.wrap;

import io.spike.store.entry.BlindedName;
import io.spike.store.entry.EntryKind;
import io.spike.store.entry.PayloadInfo;
import io.spike.store.entry.PayloadType;
import java.util.List;
import java.util.Optional;

/**
 * What a node submits to Raft: one or more encrypted commands of one tenant, applied atomically. A blinded name is a
 * keyed hash of the name. Times are nanoseconds since 1970-01-01T00:00:00Z.
 *
 * @param actor blinded SPIFFE ID
 * @param request blinded request ID
 * @param validUntil when the proposal expires; 0 for control proposals, which a node submits to run the cluster
 * @param tenantAuthorization sequence of the tenant's permissions that the mutations were authorized against
 * @param systemAuthorization the same for the system tenant
 * @param rootEpoch root epoch known to the proposer
 * @param commands at least one
 * @param precondition the revisions that must be current
 * @param forRotation whether it may exceed quotas by the headroom for rotations
 */
public record Proposal(int tenant, BlindedName actor, BlindedName request, long validUntil, long tenantAuthorization,
    long systemAuthorization, int rootEpoch, List<EncryptedCommand> commands, List<Revision> precondition,
    boolean forRotation) {

  /** The only form so far. */
  public static final int FORMAT = 1;

  /** A proposal without a precondition. */
  public Proposal(int tenant, BlindedName actor, BlindedName request, long validUntil, long tenantAuthorization,
      long systemAuthorization, int rootEpoch, List<EncryptedCommand> commands) {
    this(tenant, actor, request, validUntil, tenantAuthorization, systemAuthorization, rootEpoch, commands, List.of(),
        false);
  }

  /**
   * One command with its encrypted payloads.
   *
   * @param stream blinded name of the target stream
   * @param keyEpoch epoch of the tenant key that encrypted the payloads
   * @param scopes numbers of the scopes that contain the path
   * @param payloads in ascending order of their codes
   */
  public record EncryptedCommand(Command command, BlindedName stream, int keyEpoch, List<Integer> scopes,
      List<EncryptedPayload> payloads) {

    public Optional<EncryptedPayload> payload(PayloadType type) {
      for (EncryptedPayload each : payloads) {
        if (each.info().type() == type) {
          return Optional.of(each);
        }
      }
      return Optional.empty();
    }
  }

  /**
   * One payload in a proposal.
   *
   * @param stored the stored payload, not copied
   */
  public record EncryptedPayload(PayloadInfo info, byte[] stored) {}

  /** The protobuf form, as it goes into a batch; {@link io.spike.store.codec.ProposalReader} reads it. */
  public byte[] encode() {
    var out = io.spike.store.proto.Proposal.newBuilder().setFormat(FORMAT).setTenant(tenant)
        .setActor(wrap(actor.bytes())).setRequest(wrap(request.bytes())).setValidUntil(validUntil)
        .setTenantAuthorization(tenantAuthorization).setSystemAuthorization(systemAuthorization)
        .setRootEpoch(rootEpoch).setForRotation(forRotation);
    commands.forEach(command -> out.addCommands(encode(command)));
    for (Revision revision : precondition) {
      out.addPreconditionBuilder().setTenant(revision.tenant()).setSubject(revision.subject().code())
          .setStream(wrap(revision.stream().bytes())).setSequence(revision.sequence());
    }
    return out.build().toByteArray();
  }

  private static io.spike.store.proto.Command encode(EncryptedCommand encrypted) {
    EntryKind kind = encrypted.command.kind();
    var out = io.spike.store.proto.Command.newBuilder().setKind(kind.code()).setSubject(kind.subject().code())
        .setStream(wrap(encrypted.stream.bytes())).setKeyEpoch(encrypted.keyEpoch).addAllScopes(encrypted.scopes);
    for (EncryptedPayload payload : encrypted.payloads) {
      out.addParts(io.spike.store.proto.Part.newBuilder().setNumber(payload.info.type().code())
          .setSize(payload.info.size()).setCommitment(wrap(payload.info.commitment()))
          .setPayload(wrap(payload.stored)));
    }
    encrypted.command.writeTo(out);
    return out.build();
  }
}
