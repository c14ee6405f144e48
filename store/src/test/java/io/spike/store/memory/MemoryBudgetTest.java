package io.spike.store.memory;

import static io.spike.store.memory.MemoryBudget.MIB;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class MemoryBudgetTest {

  @Test
  void largeMachineGetsFullCacheAndBufferSizes() {
    MemoryBudget budget = new MemoryBudget(4096 * MIB, 1600 * MIB);
    assertThat(budget.heapShare(64 * MIB)).isEqualTo(64 * MIB);
    assertThat(budget.nativeShare(192 * MIB)).isEqualTo(192 * MIB);
    assertThat(budget.refusal()).isEmpty();
    assertThat(budget.warning()).isEmpty();
  }

  @Test
  void minimumMemoryLimitScalesCachesAndBuffersDown() {
    MemoryBudget budget = new MemoryBudget(512 * MIB, 192 * MIB);
    assertThat(budget.heapShare(64 * MIB)).isEqualTo(12 * MIB);
    assertThat(budget.nativeShare(200 * MIB)).isEqualTo(20 * MIB);
    assertThat(budget.refusal()).isEmpty();
    assertThat(budget.warning()).isEmpty();
  }

  @Test
  void limitBelowMinimumIsRejected() {
    assertThat(new MemoryBudget(384 * MIB, 96 * MIB).refusal())
        .hasValueSatisfying(message -> assertThat(message).contains("384 MiB", "at least 512 MiB"));
  }

  @Test
  void oversizedHeapWarnsAndKeepsRocksDbMinimum() {
    MemoryBudget budget = new MemoryBudget(1024 * MIB, 1024 * MIB);
    assertThat(budget.warning()).hasValueSatisfying(message -> assertThat(message).contains("-Xmx"));
    assertThat(budget.nativeShare(192 * MIB)).isEqualTo(16 * MIB);
  }
}
