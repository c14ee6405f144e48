package io.spike.store.log;

import io.spike.store.merkle.MerkleTree;
import io.spike.store.merkle.MerkleTree.Node;
import io.spike.store.merkle.TreeHash;
import io.spike.store.rocks.Change;
import io.spike.store.rocks.Database;
import io.spike.store.rocks.Family;
import io.spike.store.rocks.RowKeys;
import io.spike.store.segment.TiledNodes;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Maintains a store's Merkle tree: appends entries, and backfills the tree of a store that predates it. Stateless. */
final class MerkleTreeWriter {

  private static final Logger LOG = LoggerFactory.getLogger(MerkleTreeWriter.class);
  /** Entries that are read between two writes. */
  private static final int BATCH = 4096;

  private MerkleTreeWriter() {}

  static MerkleTree tree(Transaction rows) {
    return new MerkleTree(new TiledNodes(rows));
  }

  /** Stages the nodes that the entry at {@code sequence} completes. */
  static List<Change> appendLeaf(Transaction rows, long sequence, byte[] leaf) {
    List<Change> changes = new ArrayList<>();
    for (Node node : tree(rows).append(sequence - 1, leaf)) {
      changes.add(Change.put(Family.MERKLE, RowKeys.merkleNode(node.level(), node.index()), node.hash()));
    }
    return changes;
  }

  /**
   * Extends the tree to cover all entries up to {@code sequence}, if it does not already. An interrupted run is
   * repeated.
   *
   * @throws IllegalStateException if an entry is missing
   */
  static void backfill(Database database, long sequence) throws IOException {
    if (sequence == 0 || database.get(Family.MERKLE, RowKeys.merkleNode(0, sequence - 1)) != null) {
      return;
    }
    LOG.info("adding {} entries to the Merkle tree (one-time migration)", sequence);
    long done = 0;
    while (done < sequence) {
      Transaction changes = new Transaction(database::get, database::scan);
      for (long end = Math.min(sequence, done + BATCH); done < end; done++) {
        byte[] stored = database.get(Family.ENTRIES, RowKeys.entry(done + 1));
        if (stored == null) {
          throw new IllegalStateException("entry " + (done + 1) + " is missing from the log");
        }
        appendLeaf(changes, done + 1, TreeHash.leaf(stored)).forEach(changes::stage);
      }
      database.write(changes.changes());
    }
  }
}
