package io.spike.store.audit;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.store.crypto.Crypto;
import io.spike.store.merkle.Proofs;
import io.spike.store.merkle.RfcDefinition;
import io.spike.store.merkle.TreeHash;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks an entry's commitment to its records against docs/reference/verify.md and the definition of the tree. */
class AccessRecordBatchTest {

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 7, 64, 100})
  void eachSaltedRecordHasValidMerkleInclusionProof(int count) {
    List<byte[]> records = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      records.add(new AccessRecord("spiffe://a", "cipher encrypt", "p", "rule", "", "r" + i, i, "").encode());
    }
    AccessFrame frame = AccessFrame.of(41, records);
    assertThat(frame.lastNumber()).isEqualTo(40 + count);
    List<byte[]> commitments = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      ByteBuffer committed = ByteBuffer.allocate(2 + 32 + 4 + records.get(i).length).put((byte) 2).put((byte) 2);
      committed.put(frame.salt(41 + i)).putInt(records.get(i).length).put(records.get(i));
      commitments.add(Crypto.sha256(committed.array()));
    }
    assertThat(commitments).doesNotHaveDuplicates();
    assertThat(frame.root()).isEqualTo(RfcDefinition.mth(commitments));
    for (int i = 0; i < count; i++) {
      List<byte[]> path = frame.tree().inclusionProof(i, count);
      assertThat(Proofs.verifyInclusion(frame.root(), count, i, TreeHash.leaf(commitments.get(i)), path)).isTrue();
      byte[] another = commitments.get(i).clone();
      another[0] ^= 1;
      assertThat(Proofs.verifyInclusion(frame.root(), count, i, TreeHash.leaf(another), path)).isFalse();
    }
  }
}
