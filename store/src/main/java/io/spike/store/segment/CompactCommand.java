package io.spike.store.segment;

import static io.spike.store.proposal.ProtoFields.wrap;

import io.spike.store.audit.StorageSettings;
import io.spike.store.cluster.Cluster;
import io.spike.store.crypto.Crypto;
import io.spike.store.crypto.Ed25519;
import io.spike.store.crypto.Labels;
import io.spike.store.crypto.SecretBytes;
import io.spike.store.entry.BlindedName;
import io.spike.store.entry.EntryKind;
import io.spike.store.proposal.Command;
import io.spike.store.proposal.ControlProposalBuilder;
import io.spike.store.proposal.Decision;
import io.spike.store.proposal.LogView;
import io.spike.store.proposal.Refusal;
import io.spike.store.proto.CompactLog;
import io.spike.store.proto.SegmentRow;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.Optional;
import java.util.function.LongConsumer;
import java.util.stream.LongStream;

/** Proposes one {@link CompactionStep}. */
public record CompactCommand(CompactLog body) implements Command {

  /** The most entries that one step packs or removes. */
  public static final int MAX_ENTRIES = 4096;
  /** The age at which a token record can go: twice the longest time that a token is valid without a newer one. */
  public static final long TOKEN_AGE_NANOS = 48L * 60 * 60 * 1_000_000_000;

  /** SHA-256 of all fields except the signature, in a fixed layout because protobuf has no canonical one. */
  static byte[] hash(CompactLog body) {
    MessageDigest digest = Crypto.sha256();
    LongConsumer number = value -> digest.update(ByteBuffer.allocate(8).putLong(value).array());
    LongStream.of(body.getStep(), body.getRevision(), body.getFirst(), body.getLast(), body.getEpochsCount(),
        body.getTokensCount()).forEach(number);
    body.getEpochsList().forEach(used -> LongStream.of(used.getTenant(), used.getEpoch()).forEach(number));
    body.getTokensList().forEach(number::accept);
    for (SegmentRow row : body.getRowsList()) {
      LongStream.of(row.getKey().size(), row.getValue().size()).forEach(number);
      digest.update(row.getKey().asReadOnlyByteBuffer());
      digest.update(row.getValue().asReadOnlyByteBuffer());
    }
    return digest.digest();
  }

  static byte[] signedText(Cluster cluster, byte[] hash) {
    return ByteBuffer.allocate(Labels.COMPACTION.length() + 8 + hash.length).put(Labels.COMPACTION.bytes())
        .putLong(cluster.clusterEpoch()).put(hash).array();
  }

  public static CompactCommand sign(CompactLog body, Cluster cluster, SecretBytes logKey) {
    return new CompactCommand(
        body.toBuilder().setSignature(wrap(Ed25519.sign(logKey, signedText(cluster, hash(body))))).build());
  }

  /** The signed control proposal. */
  public static byte[] propose(CompactLog body, Cluster cluster, SecretBytes logKey) {
    return ControlProposalBuilder.buildUnencrypted(cluster.rootEpoch(), StorageSettings.STREAM,
        sign(body, cluster, logKey));
  }

  @Override
  public EntryKind kind() {
    return EntryKind.LOG_COMPACTED;
  }

  @Override
  public Optional<BlindedName> fixedStream() {
    return Optional.of(StorageSettings.STREAM);
  }

  @Override
  public void writeTo(io.spike.store.proto.Command.Builder out) {
    out.setCompactLog(body);
  }

  @Override
  public Decision decide(LogView log) {
    try {
      return new CompactionDecider(body, log).decide();
    } catch (IllegalArgumentException _) {
      return Decision.refuse(new Refusal.Malformed());
    }
  }
}
