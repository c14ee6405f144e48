package io.spike.nexus.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.store.proposal.Outcome;
import io.spike.store.proposal.Refusal;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;

/** Many tenant creations can be in flight, although the log accepts only consecutive tenant numbers. */
class TenantNumbersTest {

  private static final int TENANTS = 50;

  private final TenantNumberAllocator numbers = new TenantNumberAllocator(() -> 7);
  private final List<Sent> sent = new ArrayList<>();

  private record Sent(int number, CompletableFuture<byte[]> complete) {}

  private Outcome create() throws Exception {
    return numbers.createWithNextNumber(number -> {
      Sent next = new Sent(number, new CompletableFuture<>());
      synchronized (sent) {
        sent.add(next);
        sent.notifyAll();
      }
      return next.complete;
    });
  }

  private List<Sent> awaitSent(int count) throws InterruptedException {
    synchronized (sent) {
      while (sent.size() < count) {
        sent.wait();
      }
      return List.copyOf(sent);
    }
  }

  private static void complete(Sent request, Outcome outcome) {
    request.complete.complete(outcome.encode());
  }

  @Test
  void concurrentCreationsGetConsecutiveIdsAndReuseRejectedOnes() throws Exception {
    Outcome accepted = new Outcome.Accepted(1, 1, 1, List.of(0L), false);
    Outcome refused = new Outcome.Refused(new Refusal.TenantNumberTaken(), 1, 1);
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      ExecutorCompletionService<Outcome> first = new ExecutorCompletionService<>(threads);
      for (int i = 0; i < TENANTS; i++) {
        first.submit(this::create);
      }
      List<Sent> together = awaitSent(TENANTS);
      assertThat(together).extracting(Sent::number).startsWith(8, 9, 10).doesNotHaveDuplicates().isSorted();

      complete(together.getFirst(), new Outcome.Refused(new Refusal.TenantNameTaken(), 1, 1));
      assertThat(first.take().get()).isInstanceOf(Outcome.Refused.class);
      Future<Outcome> next = threads.submit(this::create);
      Sent retried = awaitSent(TENANTS + 1).getLast();
      assertThat(retried.number).as("the refused number is reused").isEqualTo(8);

      together.stream().skip(1).forEach(each -> complete(each, refused));
      for (int i = 1; i < TENANTS; i++) {
        assertThat(first.take().get()).isEqualTo(refused);
      }
      Future<Outcome> following = threads.submit(this::create);
      assertThat(awaitSent(TENANTS + 2).getLast().number).as("earlier refusals do not reset the numbering again")
          .isEqualTo(9);
      awaitSent(TENANTS + 2).stream().skip(TENANTS).forEach(each -> complete(each, accepted));
      assertThat(next.get()).isEqualTo(accepted);
      assertThat(following.get()).isEqualTo(accepted);
    }
  }
}
