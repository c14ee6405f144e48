package io.spike.cli.audit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.spike.api.ConsistencyProof;
import io.spike.api.wire.Codecs;
import io.spike.client.audit.TreeHead;
import io.spike.client.audit.UnprovenException;
import io.spike.client.audit.VerifierKey;
import io.spike.store.merkle.MerkleTree;
import io.spike.store.merkle.TreeHash;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Verifies checkpoints against the server's Merkle trees and consistency proofs. */
class CheckpointVerificationTest {

  private static final Path SAMPLES = Path.of("../examples/proofs");
  private static final int LEAVES = 40;

  private final Map<String, byte[]> nodes = new HashMap<>();
  private final MerkleTree tree = new MerkleTree((level, index) -> nodes.get(level + "/" + index));

  private void grow() {
    for (int i = 0; i < LEAVES; i++) {
      tree.append(i, TreeHash.leaf(new byte[]{(byte) i}))
          .forEach(n -> nodes.put(n.level() + "/" + n.index(), n.hash()));
    }
  }

  private TreeHead head(long size) {
    return new TreeHead(size, tree.root(size));
  }

  private static boolean isExtended(TreeHead older, TreeHead newer, List<byte[]> proof) {
    try {
      newer.checkExtends(older, proof);
      return true;
    } catch (UnprovenException _) {
      return false;
    }
  }

  private static List<List<byte[]>> wrong(List<byte[]> proof) {
    List<byte[]> longer = new ArrayList<>(proof);
    longer.add(new byte[TreeHash.BYTES]);
    List<List<byte[]>> wrong = new ArrayList<>(List.of(longer));
    for (int at = 0; at < proof.size(); at++) {
      List<byte[]> changed = new ArrayList<>(proof);
      changed.set(at, proof.get(at).clone());
      changed.get(at)[at] ^= 1;
      wrong.add(changed);
      List<byte[]> shorter = new ArrayList<>(proof);
      shorter.remove(at);
      wrong.add(shorter);
    }
    return wrong;
  }

  @Test
  void onlyCorrectConsistencyProofVerifiesForAllSizes() {
    grow();
    for (long older = 1; older <= LEAVES; older++) {
      for (long newer = older; newer <= LEAVES; newer++) {
        List<byte[]> proof = tree.consistencyProof(older, newer);
        assertThat(isExtended(head(older), head(newer), proof)).as(older + " to " + newer).isTrue();
        TreeHead first = head(older);
        TreeHead second = head(newer);
        assertThat(wrong(proof)).as(older + " to " + newer).noneMatch(changed -> isExtended(first, second, changed));
        TreeHead forked = new TreeHead(older, TreeHash.leaf(new byte[]{1, 2}));
        assertThat(isExtended(forked, second, proof)).as(older + " forked to " + newer).isFalse();
      }
    }
  }

  @Test
  void documentedSampleVerifies() throws Exception {
    VerifierKey key = VerifierKey.parse(Files.readString(SAMPLES.resolve("log.key")));
    TreeHead older = TreeHead.of(Files.readString(SAMPLES.resolve("older.checkpoint")), key);
    byte[] response = Files.readAllBytes(SAMPLES.resolve("consistency.json"));
    ConsistencyProof proof = Codecs.of(ConsistencyProof.class).decode(response);
    TreeHead newer = TreeHead.of(proof.checkpoint(), key);
    newer.checkExtends(older, proof.consistency());
    assertThat(newer.size()).isGreaterThan(older.size());
    assertThatThrownBy(() -> older.checkExtends(newer, List.of())).isInstanceOf(UnprovenException.class);
  }

  /** C2SP signed-note requires verifiers to ignore signatures from unknown keys. */
  @Test
  void signatureOfLogKeyIsRequiredAndUnknownSignaturesAreIgnored() throws Exception {
    VerifierKey key = VerifierKey.parse(Files.readString(SAMPLES.resolve("log.key")));
    String note = Files.readString(SAMPLES.resolve("older.checkpoint"));
    int end = note.indexOf("\n\n") + 2;
    String text = note.substring(0, end);
    String own = note.substring(end);
    String witness = "\u2014 witness.example/one " + "AQID".repeat(26) + "\n";
    String renewed = "\u2014 " + key.name() + " AAAA" + own.substring(own.lastIndexOf(' ') + 5);

    for (String signatures : List.of(own, own + witness, witness + own, witness + renewed + own + witness)) {
      assertThat(TreeHead.isWritten(text + signatures)).isTrue();
      assertThat(TreeHead.of(text + signatures, key).size()).isEqualTo(6);
    }
    String forged = own.replace("HZrBavF", "HZrBavG");
    for (String signatures : List.of(witness, renewed, forged, own + forged, own + "\n", own + "witness\n",
        "\n" + own)) {
      assertThatThrownBy(() -> TreeHead.of(text + signatures, key)).as(signatures)
          .isInstanceOf(UnprovenException.class);
    }
  }
}
