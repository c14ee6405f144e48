package io.spike.nexus.audit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.spike.store.index.DenialOverflows;
import io.spike.store.proposal.Caller;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class DenialAggregationTest {

  private static final long SECOND = 1_000_000_000;

  private final DenialAggregator windows = new DenialAggregator("spiffe://spike.ist/spike/nexus");

  private static Denial denial(String actor, long at) {
    return Denial.of(new Caller(actor, "rule", ""), "secret get", "path", "request" + at, at);
  }

  private static Denial denial(String actor, String operation, String path) {
    return Denial.of(new Caller(actor, "rule", "10.0.0.7"), operation, path, "request", SECOND);
  }

  @Test
  void denialsBeyondTenPerSecondAreAggregated() {
    for (int i = 0; i < 10; i++) {
      assertThat(windows.admit(denial("a", 5 * SECOND + i))).isTrue();
    }
    for (int i = 10; i < 25; i++) {
      assertThat(windows.admit(denial("a", 5 * SECOND + i))).isFalse();
    }
    assertThat(windows.admit(denial("b", 5 * SECOND))).isTrue();

    assertThat(windows.drainAggregates(5 * SECOND + 30)).singleElement().satisfies(fold -> {
      assertThat(fold.count()).isEqualTo(15);
      assertThat(fold.firstTimeNanos()).isEqualTo(5 * SECOND + 10);
      assertThat(fold.lastTimeNanos()).isEqualTo(5 * SECOND + 24);
      assertThat(fold.deniedRequestId()).isEqualTo("request" + (5 * SECOND + 24));
    });
    assertThat(windows.drainAggregates(5 * SECOND + 30)).isEmpty();
  }

  @Test
  void limitResetsAfterOneSecond() {
    for (int i = 0; i < 11; i++) {
      windows.admit(denial("a", SECOND));
    }
    assertThat(windows.admit(denial("a", 2 * SECOND))).isTrue();
  }

  @Test
  void limitStillResetsAfterClockIsSetBack() {
    windows.admit(denial("a", 7200 * SECOND));

    for (int second = 1; second <= 2 * DenialAggregator.MAX_INDIVIDUAL; second++) {
      assertThat(windows.admit(denial("a", second * SECOND))).isTrue();
    }
  }

  @Test
  void aggregateThatFailedToWriteKeepsItsCount() {
    for (int i = 0; i < 12; i++) {
      windows.admit(denial("a", SECOND + i));
    }
    windows.drainAggregates(SECOND + 20).forEach(windows::putBack);
    windows.admit(denial("a", SECOND + 30));

    assertThat(windows.drainAggregates(SECOND + 40)).singleElement().satisfies(fold -> {
      assertThat(fold.count()).isEqualTo(3);
      assertThat(fold.firstTimeNanos()).isEqualTo(SECOND + 10);
      assertThat(fold.lastTimeNanos()).isEqualTo(SECOND + 30);
    });
  }

  @Test
  void failedFlushKeepsRemainingAggregates() {
    for (String caller : List.of("a", "b", "c")) {
      windows.putBack(denial(caller, SECOND));
    }
    List<String> tried = new ArrayList<>();
    windows.flush(SECOND, fold -> {
      tried.add(fold.caller().spiffeId());
      return tried.size() < 2;
    });

    assertThat(tried).as("the flush stops at the first failure").hasSize(2);
    assertThat(windows.drainAggregates(SECOND)).extracting(fold -> fold.caller().spiffeId()).hasSize(2)
        .doesNotContain(tried.getFirst());
  }

  @Test
  void denialsThatFailedToWriteAreAggregatedUnderLastRequestId() {
    for (int i = 0; i < 3; i++) {
      Denial each = denial("a", SECOND + i);
      assertThat(windows.admit(each)).isTrue();
      windows.putBack(each);
    }

    assertThat(windows.drainAggregates(9 * SECOND)).singleElement().satisfies(fold -> {
      assertThat(fold.count()).isEqualTo(3);
      assertThat(fold.firstTimeNanos()).isEqualTo(SECOND);
      assertThat(fold.deniedRequestId()).isEqualTo("request" + (SECOND + 2));
    });
  }

  @Test
  void callersBeyondLimitShareOneAggregate() {
    for (int i = 0; i < DenialAggregator.MAX_CALLERS; i++) {
      assertThat(windows.admit(denial("caller" + i, SECOND))).isTrue();
    }
    for (int i = 0; i < 50; i++) {
      assertThat(windows.admit(denial("late" + i, SECOND))).isFalse();
    }
    assertThat(windows.drainAggregates(SECOND)).singleElement().satisfies(fold -> {
      assertThat(fold.count()).isEqualTo(50);
      assertThat(fold.caller().spiffeId()).isEqualTo("spiffe://spike.ist/spike/nexus");
      assertThat(List.of(fold.operation(), fold.resource(), fold.deniedRequestId())).containsExactly(Denial.OVERFLOW,
          "", "");
    });
    windows.drainAggregates(3 * SECOND);
    assertThat(windows.admit(denial("late", 3 * SECOND))).isTrue();
  }

  @Test
  void onlyIdenticalDenialsAreAggregated() {
    for (int i = 0; i < 3; i++) {
      windows.putBack(denial("a", "secret get", "tenants/acme/db"));
    }
    windows.putBack(denial("a", "secret put", "tenants/acme/db"));
    windows.putBack(denial("a", "secret get", "tenants/globex/db"));

    assertThat(windows.drainAggregates(SECOND)).extracting(Denial::operation, Denial::resource, Denial::count)
        .containsExactly(tuple("secret get", "tenants/acme/db", 3), tuple("secret put", "tenants/acme/db", 1),
            tuple("secret get", "tenants/globex/db", 1));
  }

  @Test
  void denialsBeyondAggregateLimitAreCountedPerTenantDespiteFailedFlush() {
    for (int i = 0; i < DenialAggregator.MAX_AGGREGATES + 5; i++) {
      windows.putBack(denial("a", "secret get", "tenants/acme/" + i));
    }
    windows.putBack(denial("a", "secret get", "tenants/acme/0"));
    windows.putBack(denial("a", "secret put", "tenants/globex/db"));
    windows.putBack(denial("a", "secret put", "db"));
    List<Denial> folds = windows.aggregates();

    assertThat(folds.getFirst().count()).isEqualTo(2);
    assertThat(folds).filteredOn(Denial::isOverflow)
        .extracting(Denial::resource, Denial::count, Denial::deniedRequestId)
        .containsExactly(tuple("tenants/acme/", 5, ""), tuple("tenants/globex/", 1, ""), tuple("", 1, ""));
    windows.flush(SECOND, _ -> false);
    assertThat(windows.aggregates()).as("the same IDs, so that a retry is recorded once").isEqualTo(folds);
  }

  @Test
  void excessDenialsOnSystemPathsAndUntrackedTenantsAreCountedSeparately() {
    for (int i = 0; i < DenialAggregator.MAX_AGGREGATES + 3; i++) {
      windows.putBack(denial("a", "secret get", "db/" + i));
    }
    for (int i = 0; i < DenialAggregator.MAX_TENANTS + 2; i++) {
      windows.putBack(denial("a", "secret get", "tenants/t" + i + "/db"));
    }
    windows.flush(SECOND, _ -> false);

    assertThat(windows.aggregates()).filteredOn(fold -> fold.resource().isEmpty())
        .extracting(fold -> fold.caller().policy(), Denial::count)
        .containsExactly(tuple(DenialOverflows.OUTSIDE_TENANTS, 3), tuple(DenialOverflows.ANY_TENANT, 2));
  }

  @Test
  void excessDenialCountNamesTokenOwnerAndTokenUser() {
    for (int i = 0; i < DenialAggregator.MAX_AGGREGATES + 3; i++) {
      windows.putBack(denial("a", "secret get", "db/" + i).presentedBy("b"));
    }

    assertThat(windows.aggregates()).filteredOn(Denial::isOverflow)
        .extracting(fold -> fold.caller().spiffeId(), fold -> fold.caller().presenter(), Denial::count)
        .containsExactly(tuple("a", "b", 3));
  }

  @Test
  void usersSharingSpiffeIdShareOneDenialRateLimit() {
    int admitted = 0;
    for (int i = 0; i < 100; i++) {
      admitted += windows.admit(denial("a", "secret get", "db").withLogin("idp:user" + i)) ? 1 : 0;
    }

    assertThat(admitted).isEqualTo(DenialAggregator.MAX_INDIVIDUAL);
    assertThat(windows.aggregates()).filteredOn(fold -> !fold.isOverflow()).extracting(fold -> fold.caller().login())
        .hasSize(DenialAggregator.MAX_AGGREGATES).doesNotHaveDuplicates().startsWith("idp:user10");
    assertThat(windows.aggregates()).filteredOn(Denial::isOverflow)
        .extracting(fold -> fold.caller().login(), Denial::count)
        .containsExactly(tuple("", 100 - DenialAggregator.MAX_INDIVIDUAL - DenialAggregator.MAX_AGGREGATES));
  }

  @Test
  void denialsFromManyCallersUseBoundedMemoryAndKeepTotalCount() {
    int callers = DenialAggregator.MAX_CALLERS + 10;
    for (int caller = 0; caller < callers; caller++) {
      for (int i = 0; i < 50; i++) {
        windows.putBack(denial("caller" + caller, "secret get", "tenants/t" + i + "/db"));
      }
    }
    List<Denial> folds = windows.drainAggregates(SECOND);

    assertThat(folds).hasSizeLessThanOrEqualTo(DenialAggregator.MAX_PENDING + DenialAggregator.MAX_CALLERS + 1);
    assertThat(folds).filteredOn(fold -> fold.caller().spiffeId().equals("caller0"))
        .hasSize(DenialAggregator.MAX_AGGREGATES + DenialAggregator.MAX_TENANTS + 1);
    assertThat(folds.stream().mapToInt(Denial::count).sum()).isEqualTo(callers * 50);
  }
}
