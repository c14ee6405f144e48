package io.spike.nexus.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.spike.api.ErrorCode;
import io.spike.nexus.call.Failure;
import io.spike.nexus.http.FairQueue.Ticket;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;

/** Fair scheduling of requests between tenants, on a manual clock. */
class FairQueueTest {

  private static final int CAPACITY = 4096;

  private long now;
  private final FairQueue queue = new FairQueue(CAPACITY, () -> now);

  private List<Ticket> enqueue(String tenant, int times) throws Failure {
    List<Ticket> tickets = new ArrayList<>();
    for (int i = 0; i < times; i++) {
      tickets.add(queue.enqueue(tenant));
    }
    return tickets;
  }

  private static long started(List<Ticket> tickets) {
    return tickets.stream().filter(Ticket::hasStarted).count();
  }

  private void advance(Duration time) {
    now += time.toNanos();
  }

  @Test
  void loneTenantUsesFullConcurrency() throws Exception {
    List<Ticket> all = enqueue("noisy", FairQueue.MAX_RUNNING + 1);
    assertThat(started(all)).isEqualTo(FairQueue.MAX_RUNNING);
    all.removeFirst().close();
    assertThat(started(all)).isEqualTo(FairQueue.MAX_RUNNING);
  }

  @Test
  void contendedTenantIsLimitedToItsShare() throws Exception {
    enqueue("quiet", 1).getFirst().close();
    List<Ticket> noisy = enqueue("noisy", 1000);
    assertThat(started(noisy)).isEqualTo(FairQueue.MAX_RUNNING_PER_TENANT);
    assertThat(queue.enqueue("quiet").hasStarted()).isTrue();
    assertThat(queue.enqueue("").hasStarted()).as("a request without a tenant").isTrue();

    noisy.removeFirst().close();
    assertThat(started(noisy)).as("each completion starts the next request in order")
        .isEqualTo(FairQueue.MAX_RUNNING_PER_TENANT);
    assertThat(noisy.get(FairQueue.MAX_RUNNING_PER_TENANT - 1).hasStarted()).isTrue();
  }

  @Test
  void freedSlotsGoToWaitingTenantsBeforeBusyTenant() throws Exception {
    List<Ticket> noisy = enqueue("noisy", 1000);
    List<Ticket> first = enqueue("first", 2);
    List<Ticket> second = enqueue("second", 2);
    assertThat(started(first) + started(second)).isZero();
    noisy.get(0).close();
    noisy.get(1).close();
    assertThat(started(first)).isEqualTo(1);
    assertThat(started(second)).as("tenants take turns").isEqualTo(1);
    noisy.get(2).close();
    noisy.get(3).close();
    assertThat(started(first) + started(second)).isEqualTo(4);
    assertThat(started(noisy)).as("no further request of the noisy tenant started").isEqualTo(FairQueue.MAX_RUNNING);
  }

  @Test
  void tenantRegainsFullConcurrencyWhenOthersAreIdle() throws Exception {
    enqueue("quiet", 1).getFirst().close();
    List<Ticket> noisy = enqueue("noisy", 100);
    advance(FairQueue.ACTIVITY_WINDOW);
    noisy.removeFirst().close();
    assertThat(started(noisy)).isEqualTo(99);
  }

  @Test
  void longRunningRequestsStopCountingAgainstTenantsShare() throws Exception {
    enqueue("quiet", 1).getFirst().close();
    List<Ticket> stuck = enqueue("noisy", FairQueue.MAX_RUNNING_PER_TENANT);
    Ticket waiting = queue.enqueue("noisy");
    assertThat(waiting.hasStarted()).isFalse();
    advance(FairQueue.SLOW_REQUEST_THRESHOLD);
    waiting.await(Instant.now().plusSeconds(60));
    assertThat(waiting.hasStarted()).isTrue();

    stuck.forEach(Ticket::close);
    assertThat(started(enqueue("noisy", 100))).as("slow requests do not release their slot twice")
        .isEqualTo(FairQueue.MAX_RUNNING_PER_TENANT - 1);
  }

  @Test
  void timedOutRequestIsSkipped() throws Exception {
    enqueue("quiet", 1).getFirst().close();
    List<Ticket> noisy = enqueue("noisy", FairQueue.MAX_RUNNING_PER_TENANT);
    Ticket timedOut = queue.enqueue("noisy");
    assertThatThrownBy(() -> timedOut.await(Instant.now())).isInstanceOf(TimeoutException.class);
    timedOut.close();
    Ticket next = queue.enqueue("noisy");
    noisy.getFirst().close();
    assertThat(next.hasStarted()).isTrue();
    assertThat(timedOut.hasStarted()).isFalse();
  }

  @Test
  void fullQueueRejectsOnlyOffendingTenant() throws Exception {
    for (String noisy : List.of("noisy", "second", "third")) {
      assertThatThrownBy(() -> enqueue(noisy, CAPACITY)).isInstanceOfSatisfying(Failure.class,
          refusal -> assertThat(refusal.code()).isEqualTo(ErrorCode.TENANT_RATE_REACHED));
    }
    assertThat(enqueue("quiet", 10)).as("there is room left").hasSize(10);
  }
}
