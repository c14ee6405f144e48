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

  private static final int ROOM = 4096;

  private long now;
  private final FairQueue turns = new FairQueue(ROOM, () -> now);

  private List<Ticket> ask(String tenant, int times) throws Failure {
    List<Ticket> asked = new ArrayList<>();
    for (int i = 0; i < times; i++) {
      asked.add(turns.ask(tenant));
    }
    return asked;
  }

  private static long begun(List<Ticket> some) {
    return some.stream().filter(Ticket::hasBegun).count();
  }

  private void pass(Duration time) {
    now += time.toNanos();
  }

  @Test
  void loneTenantUsesFullConcurrency() throws Exception {
    List<Ticket> all = ask("noisy", FairQueue.MAX + 1);
    assertThat(begun(all)).isEqualTo(FairQueue.MAX);
    all.removeFirst().close();
    assertThat(begun(all)).isEqualTo(FairQueue.MAX);
  }

  @Test
  void contendedTenantIsLimitedToItsShare() throws Exception {
    ask("quiet", 1).getFirst().close();
    List<Ticket> noisy = ask("noisy", 1000);
    assertThat(begun(noisy)).isEqualTo(FairQueue.SHARE);
    assertThat(turns.ask("quiet").hasBegun()).isTrue();
    assertThat(turns.ask("").hasBegun()).as("a request without a tenant").isTrue();

    noisy.removeFirst().close();
    assertThat(begun(noisy)).as("each completion starts the next request in order").isEqualTo(FairQueue.SHARE);
    assertThat(noisy.get(FairQueue.SHARE - 1).hasBegun()).isTrue();
  }

  @Test
  void newTenantsGoFirstOnFullNode() throws Exception {
    List<Ticket> noisy = ask("noisy", 1000);
    List<Ticket> first = ask("first", 2);
    List<Ticket> second = ask("second", 2);
    assertThat(begun(first) + begun(second)).isZero();
    noisy.get(0).close();
    noisy.get(1).close();
    assertThat(begun(first)).isEqualTo(1);
    assertThat(begun(second)).as("tenants take turns").isEqualTo(1);
    noisy.get(2).close();
    noisy.get(3).close();
    assertThat(begun(first) + begun(second)).isEqualTo(4);
    assertThat(begun(noisy)).as("no further request of the noisy tenant started").isEqualTo(FairQueue.MAX);
  }

  @Test
  void tenantRegainsFullConcurrencyWhenOthersAreIdle() throws Exception {
    ask("quiet", 1).getFirst().close();
    List<Ticket> noisy = ask("noisy", 100);
    pass(FairQueue.MEMORY);
    noisy.removeFirst().close();
    assertThat(begun(noisy)).isEqualTo(99);
  }

  @Test
  void slowRequestsStopCountingAgainstShare() throws Exception {
    ask("quiet", 1).getFirst().close();
    List<Ticket> stuck = ask("noisy", FairQueue.SHARE);
    Ticket waiting = turns.ask("noisy");
    assertThat(waiting.hasBegun()).isFalse();
    pass(FairQueue.LONG);
    waiting.await(Instant.now().plusSeconds(60));
    assertThat(waiting.hasBegun()).isTrue();

    stuck.forEach(Ticket::close);
    assertThat(begun(ask("noisy", 100))).as("slow requests do not release their slot twice").isEqualTo(FairQueue.SHARE - 1);
  }

  @Test
  void timedOutRequestIsSkipped() throws Exception {
    ask("quiet", 1).getFirst().close();
    List<Ticket> noisy = ask("noisy", FairQueue.SHARE);
    Ticket impatient = turns.ask("noisy");
    assertThatThrownBy(() -> impatient.await(Instant.now())).isInstanceOf(TimeoutException.class);
    impatient.close();
    Ticket patient = turns.ask("noisy");
    noisy.getFirst().close();
    assertThat(patient.hasBegun()).isTrue();
    assertThat(impatient.hasBegun()).isFalse();
  }

  @Test
  void fullQueueRejectsOnlyOffendingTenant() throws Exception {
    for (String noisy : List.of("noisy", "second", "third")) {
      assertThatThrownBy(() -> ask(noisy, ROOM)).isInstanceOfSatisfying(Failure.class,
          refusal -> assertThat(refusal.code()).isEqualTo(ErrorCode.TENANT_RATE_REACHED));
    }
    assertThat(ask("quiet", 10)).as("there is room left").hasSize(10);
  }
}
