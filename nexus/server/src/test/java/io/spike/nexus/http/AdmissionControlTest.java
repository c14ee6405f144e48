package io.spike.nexus.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.spike.api.Reason;
import io.spike.nexus.call.Failure;
import io.spike.store.memory.MemoryBudget;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class AdmissionControlTest {

  private AdmissionControl admission = new AdmissionControl(new MemoryBudget(16L << 30, 4L << 30));
  private final List<AdmissionControl.Ticket> held = new ArrayList<>();

  private int admitUntilRefused(long length) {
    for (int admitted = 0;; admitted++) {
      try {
        held.add(admission.admit(length));
      } catch (Failure e) {
        assertThat(e.reason()).isEqualTo(Reason.OVERLOADED);
        return admitted;
      }
    }
  }

  @Test
  void smallRequestsAreAdmittedWhenLargeRequestLimitIsReached() throws Exception {
    assertThat(admitUntilRefused(2 << 20)).isEqualTo(32);
    assertThatThrownBy(() -> admission.admit(-1)).hasMessageContaining("large requests; the limit is 64 MiB");
    admission.admit(64 * 1024).close();

    held.removeFirst().close();
    admission.admit(-1).close();
  }

  @Test
  void smallHeapAdmitsFewerConcurrentRequestBodies() {
    admission = new AdmissionControl(new MemoryBudget(512L << 20, 192L << 20));
    assertThat(admitUntilRefused(2 << 20)).isEqualTo(6);
    assertThat(admitUntilRefused(64 * 1024)).isZero();
    assertThat(admitUntilRefused(1024)).isEqualTo(4090);
  }

  @Test
  void largeResponsesShareMemoryBudgetButFirstIsAlwaysAdmitted() throws Exception {
    AdmissionControl.Ticket huge = admission.admit(0);
    huge.admitResponse(1L << 30);
    AdmissionControl.Ticket next = admission.admit(0);
    assertThatThrownBy(() -> next.admitResponse(1 << 20)).hasMessageContaining("large responses; the limit is 256 MiB");
    next.admitResponse(1024);

    huge.close();
    next.admitResponse(1 << 20);
  }

  @Test
  void completedRequestFreesConcurrencySlot() throws Exception {
    assertThat(admitUntilRefused(100)).isEqualTo(4096);
    held.removeFirst().close();
    admission.admit(100).close();
  }
}
