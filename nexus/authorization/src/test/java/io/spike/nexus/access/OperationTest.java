package io.spike.nexus.access;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import org.junit.jupiter.api.Test;

/** Together with the pipeline rules in ArchitectureTest, ensures that no route responds without an audit record. */
class OperationTest {

  @Test
  void onlyReadResponsesMayBeDroppedUnderLoad() {
    assertThat(Operation.SECRET_GET.maySkipResponse()).isTrue();
    assertThat(Operation.SECRET_PUT.maySkipResponse()).isFalse();
  }

  /** A new operation is recorded unless it is added to this list. */
  @Test
  void onlyAllowlistedOperationsAreExemptFromAudit() {
    assertThat(Arrays.stream(Operation.values()).filter(operation -> !operation.isRecorded()))
        .containsExactlyInAnyOrder(
            Operation.HEALTH_READ, Operation.CLUSTER_READ, Operation.CHECKPOINT_READ, Operation.CAPABILITIES_READ,
            Operation.LOGIN_OPTIONS,
            // Recorded only if they decrypt names, so that tailing the log does not record its own reads forever.
            Operation.LOG_READ, Operation.ENTRY_PROVE);
  }
}
