package io.spike.nexus.shipping;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.store.proto.AppliedBatch;
import io.spike.store.proto.AppliedBatch.Content;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class BatchBufferTest {

  private long sequence;
  private long seconds;
  private final BatchBuffer buffer = new BatchBuffer(() -> sequence, () -> TimeUnit.SECONDS.toNanos(seconds), 10_000);

  private void apply(Content content) {
    buffer.onBatchApplied(
        () -> AppliedBatch.newBuilder().setAfter(sequence).setLast(++sequence).setContent(content).build());
  }

  private boolean isDueAfter(long elapsed) {
    seconds += elapsed;
    return buffer.isDue();
  }

  @Test
  void delayDependsOnContent() {
    apply(Content.MAINTENANCE);
    assertThat(isDueAfter(86_400)).isFalse();

    apply(Content.AUDIT_RECORDS);
    assertThat(isDueAfter(50)).isFalse();
    assertThat(isDueAfter(5)).isTrue();

    buffer.dropUpTo(sequence);
    apply(Content.CHANGES);
    assertThat(isDueAfter(1)).isFalse();
    assertThat(isDueAfter(1)).isTrue();
  }

  @Test
  void overflowNeverYieldsIncrementWithGap() {
    IntStream.range(0, 100).forEach(_ -> apply(Content.CHANGES));

    assertThat(buffer.start()).isPositive();
    assertThat(buffer.nextAfter(buffer.start() - 1)).isEmpty();
    assertThat(buffer.nextAfter(buffer.start())).hasSize((int) (100 - buffer.start()));
  }

  @Test
  void rootKeyRotationStartsAlone() {
    List.of(Content.CHANGES, Content.CHANGES, Content.ROOT_ROTATION_START, Content.CHANGES).forEach(this::apply);

    assertThat(buffer.nextAfter(0)).extracting(AppliedBatch::getLast).containsExactly(1L, 2L);
    assertThat(buffer.nextAfter(2)).extracting(AppliedBatch::getLast).containsExactly(3L);
  }
}
