package io.spike.store.metadata;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class HolderRegistrationTest {

  private static final HolderRegistration THREE = HolderRegistration.NONE.with(holder("a", "A", 1))
      .with(holder("b", "B", 1)).with(holder("c", "C", 1));

  private static ShardHolder holder(String name, String key, long confirmedAt) {
    return new ShardHolder(name, new HolderKey("F", ByteString.copyFromUtf8(key), List.of("@"), 5, false),
        ByteString.copyFromUtf8("k"), confirmedAt);
  }

  private static HolderRegistration storedAt(long sequence, HolderRegistration registration) {
    return HolderRegistration.of(new StoredRecord<>(RecordKind.SHARD_HOLDERS, "", sequence,
        Optional.of(RecordKind.SHARD_HOLDERS.decode(registration.encode()))));
  }

  @Test
  void removalNewKeyAndHigherThresholdWithdrawShards() {
    for (HolderRegistration next : List.of(THREE.without(List.of("a")), THREE.without(List.of("a", "b", "c")),
        THREE.with(holder("a", "new", 0)), THREE.withThreshold(3))) {
      assertThat(storedAt(9, storedAt(7, next).with(holder("d", "D", 1))).lastWithdrawal()).isEqualTo(7);
    }
  }

  @Test
  void otherChangesWithdrawNothing() {
    for (HolderRegistration next : List.of(THREE, THREE.withThreshold(1), THREE.with(holder("a", "A", 2)),
        THREE.with(holder("d", "D", 0)).without(List.of("d")), HolderRegistration.NONE.withThreshold(3))) {
      assertThat(storedAt(7, next).lastWithdrawal()).isZero();
    }
  }

  @Test
  void onlyOtherRecipientsOrThresholdStartNewSet() {
    assertThat(THREE.with(holder("a", "A", 2)).with(holder("d", "D", 0)).setNumber()).isEqualTo(2);
    assertThat(List.of(THREE.with(holder("d", "D", 1)), THREE.without(List.of("a")), THREE.withThreshold(1)))
        .extracting(HolderRegistration::setNumber).containsOnly(3);
  }

  @Test
  void storedFormatIsStable() {
    assertThat(HexFormat.of().formatHex(new HolderRegistration(List.of(holder("a", "A", 6)), 2, 3, -1, 4).encode()))
        .isEqualTo("0a130a01611201461a014122014028053a016b40061002180320012804");
  }
}
