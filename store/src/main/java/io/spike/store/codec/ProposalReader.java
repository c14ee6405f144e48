package io.spike.store.codec;

import static io.spike.store.proposal.ProtoFields.require;
import static io.spike.store.proposal.ProtoFields.requireLength;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.spike.store.crypto.Payload;
import io.spike.store.entry.BlindedName;
import io.spike.store.entry.PayloadInfo;
import io.spike.store.entry.PayloadType;
import io.spike.store.entry.Subject;
import io.spike.store.proposal.Command;
import io.spike.store.proposal.Proposal;
import io.spike.store.proposal.Proposal.EncryptedCommand;
import io.spike.store.proposal.Proposal.EncryptedPayload;
import io.spike.store.proposal.Revision;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Decodes and checks a proposal from a Raft entry, as {@link Proposal#encode} wrote it. Stateless. */
public final class ProposalReader {

  private static final int MAX_COMMANDS = 1000;

  private ProposalReader() {}

  /** Decodes a proposal; empty if the bytes are malformed or of an unknown format. Never throws. */
  public static Optional<Proposal> decode(ByteString bytes) {
    try {
      var in = io.spike.store.proto.Proposal.parseFrom(bytes);
      if (in.getFormat() != Proposal.FORMAT || in.getTenant() < 0 || in.getCommandsCount() < 1
          || in.getCommandsCount() > MAX_COMMANDS) {
        return Optional.empty();
      }
      List<EncryptedCommand> commands = new ArrayList<>(in.getCommandsCount());
      for (var command : in.getCommandsList()) {
        commands.add(decode(command));
      }
      return Optional.of(new Proposal(in.getTenant(), blinded(in.getActor()), blinded(in.getRequest()),
          in.getValidUntil(), in.getTenantAuthorization(), in.getSystemAuthorization(), in.getRootEpoch(),
          List.copyOf(commands), in.getPreconditionList().stream().map(ProposalReader::decode).toList(),
          in.getForRotation()));
    } catch (InvalidProtocolBufferException | IllegalArgumentException _) {
      return Optional.empty();
    }
  }

  private static Revision decode(io.spike.store.proto.Revision in) {
    return new Revision(in.getTenant(), Subject.of(in.getSubject()), blinded(in.getStream()), in.getSequence());
  }

  private static EncryptedCommand decode(io.spike.store.proto.Command in) {
    Command command = SubjectDecoders.decodeCommand(Subject.of(in.getSubject()), in);
    require(in.getKind() == command.kind().code());
    require(in.getScopesCount() <= 255);
    List<EncryptedPayload> payloads = new ArrayList<>();
    int last = 0;
    for (var payload : in.getPartsList()) {
      require(payload.getNumber() > last);
      last = payload.getNumber();
      byte[] stored = payload.getPayload().toByteArray();
      require(Payload.isWellFormed(stored, payload.getSize()));
      payloads.add(new EncryptedPayload(
          new PayloadInfo(PayloadType.of(last), payload.getSize(),
              requireLength(payload.getCommitment(), PayloadInfo.COMMITMENT_BYTES)),
          stored));
    }
    return new EncryptedCommand(command, blinded(in.getStream()), in.getKeyEpoch(), List.copyOf(in.getScopesList()),
        List.copyOf(payloads));
  }

  private static BlindedName blinded(ByteString bytes) {
    return BlindedName.of(requireLength(bytes, BlindedName.BYTES));
  }
}
