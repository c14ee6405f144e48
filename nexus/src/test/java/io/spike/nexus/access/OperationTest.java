package io.spike.nexus.access;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import org.junit.jupiter.api.Test;

/** Together with the rules of the pipeline in ArchitectureTest: no route can answer without a record. */
class OperationTest {

  @Test
  void theResponseToAWriteIsNeverDroppedUnderLoad() {
    assertThat(Operation.SECRET_GET.maySkipResponse()).isTrue();
    assertThat(Operation.SECRET_PUT.maySkipResponse()).isFalse();
  }

  /** What is added is on record unless somebody changes this list. */
  @Test
  void everyAnswerIsRecordedButThoseThatTellNothingOfWhatTheStoreHolds() {
    assertThat(Arrays.stream(Operation.values()).filter(operation -> !operation.recorded())).containsExactlyInAnyOrder(
        Operation.HEALTH_READ, Operation.CLUSTER_READ, Operation.CHECKPOINT_READ, Operation.OFFER_READ,
        Operation.LOGIN_OPTIONS,
        // These are recorded where names were opened, so that who follows the log does not read of his own reading for ever.
        Operation.LOG_READ, Operation.ENTRY_PROVE);
  }
}
