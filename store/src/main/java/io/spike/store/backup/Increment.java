package io.spike.store.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.UnsafeByteOperations;
import io.spike.store.cluster.Cluster;
import io.spike.store.cluster.RootEpoch;
import io.spike.store.crypto.Crypto;
import io.spike.store.crypto.DecryptionException;
import io.spike.store.crypto.Ed25519;
import io.spike.store.crypto.Labels;
import io.spike.store.crypto.RootKey;
import io.spike.store.crypto.SecretBytes;
import io.spike.store.files.DamagedException;
import io.spike.store.proto.AppliedBatch;
import io.spike.store.proto.AppliedBatches;
import io.spike.store.proto.IncrementRecord;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * One object of a continuous backup: a header line, an {@link IncrementRecord}, and the log key's signature over the
 * header line and the record's SHA-256. Immutable.
 */
public final class Increment {

  /** Far above what a node writes. */
  public static final int MAX_BYTES = 16 << 20;
  private static final byte[] MAGIC = "spike increment 1\n".getBytes(UTF_8);

  private final IncrementRecord record;
  private final byte[] clusterId;

  private Increment(IncrementRecord record, byte[] clusterId) {
    this.record = record;
    this.clusterId = clusterId;
  }

  /**
   * The start of a rotation holds the new root key under the old one. It is encrypted again, because old shards would
   * otherwise open every later backup.
   *
   * @param cluster as of the last batch, or later
   * @param root the current root key of {@code cluster}
   */
  public static byte[] write(String name, List<AppliedBatch> batches, Cluster cluster, RootKey root,
      SecretBytes logKey) {
    byte[] content = AppliedBatches.newBuilder().addAllBatches(batches).build().toByteArray();
    IncrementRecord.Builder record = IncrementRecord.newBuilder().setName(name);
    if (batches.stream().anyMatch(batch -> batch.getContent() == AppliedBatch.Content.ROOT_ROTATION_START)) {
      try (SecretBytes key = Crypto.derive(root.key(), cluster.clusterId(), Labels.INCREMENT)) {
        content = Crypto.encrypt(key, name.getBytes(UTF_8), content);
      }
      record.getEncryptedByBuilder().setEpoch(cluster.rootEpoch()).setThreshold(cluster.threshold())
          .setKeyCheck(ByteString.copyFrom(cluster.keyCheck())).setStartSequence(cluster.root().startSequence())
          .addAllShardCommitments(cluster.shardCommitments().stream().map(ByteString::copyFrom).toList());
    }
    byte[] body = record.setBatches(UnsafeByteOperations.unsafeWrap(content)).build().toByteArray();
    return ByteBuffer.allocate(MAGIC.length + body.length + Ed25519.SIGNATURE_BYTES).put(MAGIC).put(body)
        .put(Ed25519.sign(logKey, signedText(body))).array();
  }

  /** Throws, with one clause, unless this cluster's log key has signed the object under this name. */
  public static Increment read(String name, byte[] object, Cluster cluster) throws DamagedException {
    int end = object.length - Ed25519.SIGNATURE_BYTES;
    if (end < MAGIC.length || !Arrays.equals(object, 0, MAGIC.length, MAGIC, 0, MAGIC.length)) {
      throw new DamagedException("it is truncated, or not an increment", null);
    }
    byte[] body = Arrays.copyOfRange(object, MAGIC.length, end);
    if (!Ed25519.verify(cluster.logPublicKey(), signedText(body), Arrays.copyOfRange(object, end, object.length))) {
      throw new DamagedException("it is damaged, or from another cluster: the signature does not match", null);
    }
    try {
      IncrementRecord record = IncrementRecord.parseFrom(body);
      if (!record.getName().equals(name)) {
        throw new DamagedException("it has the content of " + record.getName(), null);
      }
      return new Increment(record, cluster.clusterId());
    } catch (InvalidProtocolBufferException e) {
      throw new DamagedException("it is malformed", e);
    }
  }

  private static byte[] signedText(byte[] body) {
    byte[] hash = Crypto.sha256(body);
    return ByteBuffer.allocate(MAGIC.length + hash.length).put(MAGIC).put(hash).array();
  }

  /** The root key that {@link #batches} needs, if any. */
  public Optional<RootEpoch> requiredRootKey() {
    return Optional.of(record.getEncryptedBy()).filter(_ -> record.hasEncryptedBy())
        .map(key -> new RootEpoch(key.getEpoch(), key.getShardCommitmentsCount(), key.getThreshold(),
            key.getKeyCheck().toByteArray(),
            key.getShardCommitmentsList().stream().map(ByteString::toByteArray).toList(),
            key.getStartSequence()));
  }

  /** Empty if {@code keys} lacks the required root key. */
  public Optional<List<AppliedBatch>> batches(RootKeySource keys) throws DamagedException {
    try {
      if (!record.hasEncryptedBy()) {
        return Optional.of(AppliedBatches.parseFrom(record.getBatches()).getBatchesList());
      }
      Optional<SecretBytes> found = keys.find(clusterId, requiredRootKey().orElseThrow());
      if (found.isEmpty()) {
        return Optional.empty();
      }
      try (SecretBytes root = found.get(); SecretBytes key = Crypto.derive(root, clusterId, Labels.INCREMENT)) {
        return Optional.of(AppliedBatches
            .parseFrom(Crypto.decrypt(key, record.getName().getBytes(UTF_8), record.getBatches().toByteArray(), 0))
            .getBatchesList());
      }
    } catch (InvalidProtocolBufferException | DecryptionException e) {
      throw new DamagedException("its content is malformed", e);
    }
  }
}
