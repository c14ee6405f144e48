package io.spike.bench.micro;

import io.spike.store.merkle.MerkleTree;
import io.spike.store.merkle.Proofs;
import io.spike.store.merkle.TreeHash;
import java.util.List;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;

/**
 * Benchmarks proofs in a Merkle tree of ten million leaves. All leaves are equal, so each level has a single hash and
 * the tree needs no memory. One operation verifies the inclusion of one leaf, with a proof of maximum length.
 */
@State(Scope.Benchmark)
public class ProofBenchmark {

  private static final int LEVELS = 24;

  private long size = 10_000_000;
  private long index = 4_999_999;
  private byte[] leaf = {};
  private byte[] root = {};
  private List<byte[]> path = List.of();

  /** Computes the tree and the leaf's proof. */
  @Setup
  public void begin() {
    byte[][] levels = new byte[LEVELS][];
    leaf = TreeHash.leaf(new byte[]{1});
    levels[0] = leaf;
    for (int level = 1; level < LEVELS; level++) {
      levels[level] = TreeHash.node(levels[level - 1], levels[level - 1]);
    }
    MerkleTree tree = new MerkleTree((level, _) -> levels[level]);
    root = tree.root(size);
    path = tree.inclusionProof(index, size);
  }

  @Benchmark
  public boolean includes() {
    if (!Proofs.verifyInclusion(root, size, index, leaf, path)) {
      throw new IllegalStateException("the proof of leaf " + index + " is invalid");
    }
    return true;
  }
}
