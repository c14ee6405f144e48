package io.spike.bench.micro;

import io.spike.bench.policy.PolicyShape;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;

/** Sample requests for the authorization benchmarks; half of the callers match a policy. */
final class SampleRequests {

  private static final int REQUEST_COUNT = 1 << 12;

  private final List<Request> requests;
  private int next;

  /** One request: the caller's SPIFFE ID and the path of a secret. */
  record Request(String caller, String path) {}

  /** For the workloads that {@code policies} policies match. */
  SampleRequests(int policies) {
    Random random = new Random(1);
    requests = IntStream.range(0, REQUEST_COUNT).mapToObj(i -> {
      String caller = PolicyShape.caller(random, policies, i % 2 == 0);
      return new Request(caller, PolicyShape.path(caller, random));
    }).toList();
  }

  /** Cycles through the requests. */
  Request next() {
    return requests.get(next++ & REQUEST_COUNT - 1);
  }
}
