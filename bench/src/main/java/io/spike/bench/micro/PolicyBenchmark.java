package io.spike.bench.micro;

import io.spike.bench.micro.SampleRequests.Request;
import io.spike.bench.policy.PolicyShape;
import io.spike.store.policy.ActivePolicy;
import io.spike.store.policy.Permission;
import io.spike.store.policy.ActivePolicies;
import io.spike.store.policy.PolicySet;
import java.util.Optional;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;

/**
 * Policy evaluation with few and with many anchored policies. One operation decides one read, with the decision
 * cache ({@code remembered}) or without it ({@code cold}); half of the reads are allowed.
 */
@State(Scope.Benchmark)
public class PolicyBenchmark {

  private static final int SYSTEM_TENANT = 0;

  /** Active policy count. */
  @Param({"10", "10000"})
  public int policies;

  private final ActivePolicies cached = new ActivePolicies();

  @SuppressWarnings("NullAway.Init") // set by JMH's call of begin
  private PolicySet set;
  @SuppressWarnings("NullAway.Init") // likewise
  private SampleRequests requests;

  /** Loads the policies. */
  @Setup
  public void begin() {
    set = PolicyShape.ANCHORED.policySet(policies);
    cached.set(SYSTEM_TENANT, set);
    requests = new SampleRequests(policies);
  }

  @Benchmark
  public Optional<ActivePolicy> cold() {
    Request request = requests.next();
    return set.findAllowingPolicy(request.caller(), request.path(), Permission.READ);
  }

  @Benchmark
  public Optional<ActivePolicy> remembered() {
    Request request = requests.next();
    return cached.findAllowingPolicy(request.caller(), request.path(), SYSTEM_TENANT, Permission.READ);
  }
}
