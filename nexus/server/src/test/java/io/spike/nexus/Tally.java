package io.spike.nexus;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.nexus.RawHttps.Response;
import java.io.IOException;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;

/** Counts requests, each sent without retries, and collects unexpected responses. Thread-safe. */
final class Tally {

  private final AtomicInteger requests = new AtomicInteger();
  private final Queue<String> failures = new ConcurrentLinkedQueue<>();

  @FunctionalInterface
  interface Request {
    Response send() throws IOException;
  }

  void count(Request request, Predicate<Response> isExpected) {
    requests.incrementAndGet();
    try {
      Response response = request.send();
      if (!isExpected.test(response)) {
        failures.add(response.toString());
      }
    } catch (IOException e) {
      failures.add(e.toString());
    }
  }

  /** Prints both counts before it asserts. */
  void assertNoneFailed(String during) {
    System.out.println(during + ": " + requests + " requests without a retry, " + failures.size() + " failed");
    assertThat(failures).isEmpty();
    assertThat(requests).hasPositiveValue();
  }
}
