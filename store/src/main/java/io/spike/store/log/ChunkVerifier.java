package io.spike.store.log;

import io.spike.store.checkpoint.Checkpoint;
import io.spike.store.checkpoint.CheckpointState;
import io.spike.store.checkpoint.SignedCheckpoint;
import io.spike.store.cluster.Cluster;
import io.spike.store.codec.EntryCodec;
import io.spike.store.entry.BlindedName;
import io.spike.store.entry.Subject;
import io.spike.store.files.DamagedException;
import io.spike.store.merkle.MerkleTree;
import io.spike.store.merkle.MerkleTree.Node;
import io.spike.store.merkle.TreeHash;
import io.spike.store.proto.SegmentInfo;
import io.spike.store.rocks.Change;
import io.spike.store.rocks.Family;
import io.spike.store.rocks.RowKeys;
import io.spike.store.segment.SegmentCodec;
import io.spike.store.segment.SegmentKeys;
import io.spike.store.segment.Tile;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Verifies the chunks of a backup in order, without retaining them and without a key. They must be consistent with each
 * other, and their entries must match the log's newest checkpoint, a signed Merkle tree root. Not thread-safe.
 */
public final class ChunkVerifier {

  private static final byte[] CLUSTER_KEY = RowKeys.head(0, Subject.CLUSTER, BlindedName.NONE);
  private static final byte[] CHECKPOINT_KEY = RowKeys.head(0, Subject.LOG, BlindedName.NONE);

  /** The newest node on each level of the Merkle tree; no others are needed. */
  private final Map<Integer, Node> frontier = new HashMap<>();
  private final MerkleTree tree = new MerkleTree((level, index) -> {
    Node node = frontier.get(level);
    return node == null || node.index() != index ? null : node.hash();
  });
  private byte @Nullable [] backupId;
  private final List<String> archivedSegments = new ArrayList<>();
  private @Nullable Tile tile;
  private long chunkCount;
  private long entryCount;
  private Origin origin = Origin.BOOTSTRAP;
  private @Nullable Cluster cluster;
  private CheckpointState checkpointState = CheckpointState.EMPTY;
  private @Nullable LogState state;

  /**
   * Checks the next chunk.
   *
   * @throws DamagedException if it does not follow the previous one or contradicts the checkpoint; the message is one
   *     clause
   */
  public void accept(LogChunk chunk) throws DamagedException {
    if (state != null || chunk.number() != chunkCount
        || backupId != null && !Arrays.equals(backupId, chunk.backupId())) {
      throw damaged("chunk " + chunk.number() + " is out of order");
    }
    backupId = chunk.backupId();
    chunkCount++;
    try {
      chunk.rows().forEach(this::accept);
      if (chunk.isLast()) {
        finish(LogState.decode(chunk.state()));
      }
    } catch (IllegalArgumentException | IllegalStateException | BufferUnderflowException e) {
      throw new DamagedException("chunk " + chunk.number() + " has invalid content: " + e.getMessage(), e);
    }
  }

  private void accept(Change row) {
    byte[] value = row.value() == null ? new byte[0] : row.value();
    if (row.family() == Family.HEADS && Arrays.equals(row.key(), CLUSTER_KEY)) {
      cluster = Cluster.decode(value);
    } else if (row.family() == Family.HEADS && Arrays.equals(row.key(), CHECKPOINT_KEY)) {
      checkpointState = CheckpointState.decode(value);
    } else if (row.family() == Family.PAYLOADS && SegmentKeys.table(row.key()) == SegmentKeys.INFO) {
      SegmentInfo segment = SegmentCodec.parse(SegmentInfo.parser(), value);
      if (segment.hasArchived() && !segment.getExpired()) {
        archivedSegments.add(segment.getArchived().getName());
      }
    } else if (row.family() == Family.MERKLE) {
      Tile next = Tile.decode(value);
      requireNext(next.first());
      next.subtrees().forEach(this::append);
      tile = next;
    } else if (row.family() == Family.ENTRIES) {
      long sequence = row.key().length == Long.BYTES ? ByteBuffer.wrap(row.key()).getLong() : 0;
      if (tile == null || sequence > tile.last()) {
        requireNext(sequence);
        append(new Node(0, entryCount, TreeHash.leaf(value)));
      } else if (!Arrays.equals(tile.hash(0, sequence - 1), TreeHash.leaf(value))) {
        throw new IllegalArgumentException("entry " + sequence + " does not match its hash");
      }
      if (cluster != null && cluster.epochEndSequences().contains(sequence - 1)) {
        origin = origin.after(EntryCodec.header(value));
      }
    }
  }

  private void requireNext(long sequence) {
    if (sequence != entryCount + 1) {
      throw new IllegalArgumentException("entry " + (entryCount + 1) + " is missing");
    }
  }

  private void append(Node subtree) {
    if (entryCount < checkpointState.treeSize() && checkpointState.treeSize() < subtree.end()) {
      throw new IllegalArgumentException("the hashes of the signed checkpoint are missing");
    }
    tree.append(subtree).forEach(node -> frontier.put(node.level(), node));
    entryCount = subtree.end();
    if (entryCount == checkpointState.treeSize()) {
      requireSigned();
    }
  }

  public Origin origin() {
    return origin;
  }

  /** The names of the archive objects that the backup refers to. */
  public List<String> archivedSegments() {
    return List.copyOf(archivedSegments);
  }

  /** The log's own checkpoint, stored in the heads, covers the entries up to here. */
  private void requireSigned() {
    SignedCheckpoint signed = SignedCheckpoint.parse(checkpointState.checkpoint())
        .orElseThrow(() -> new IllegalArgumentException("the latest checkpoint is malformed"));
    if (cluster == null || !signed.isSignedBy(cluster.logPublicKey())
        || !Arrays.equals(signed.checkpoint().root(), tree.root(entryCount))) {
      throw new IllegalArgumentException("the entries up to " + entryCount + " do not match the signed checkpoint");
    }
  }

  private void finish(LogState row) {
    if (cluster == null || row.sequence() != entryCount || checkpointState.treeSize() > entryCount) {
      throw new IllegalArgumentException(
          "the log should end at entry " + row.sequence() + ", but has " + entryCount + " entries");
    }
    state = new LogState(row.raftPosition(), row.sequence(), row.logTime(), row.root(), cluster, Map.of(), 0, 0);
  }

  /** The backup's log state, with the cluster but without tenants; throws if the last chunk is missing. */
  public LogState state() throws DamagedException {
    if (state == null) {
      throw damaged("the final chunk is missing");
    }
    return state;
  }

  /** The head of the Merkle tree over all entries, for {@link #state()}. */
  public Checkpoint checkpoint() throws DamagedException {
    return new Checkpoint(Checkpoint.origin(state().requireCluster()), entryCount, tree.root(entryCount));
  }

  /** The last entry covered by the log's newest checkpoint; 0 if there is none. */
  public long signedUpTo() {
    return checkpointState.treeSize();
  }

  private static DamagedException damaged(String clause) {
    return new DamagedException(clause, null);
  }
}
