package io.spike.bench.policy;

import io.spike.store.policy.ActivePolicy;
import io.spike.store.policy.PatternForm;
import io.spike.store.policy.Permission;
import io.spike.store.policy.PolicySet;
import io.spike.store.policy.PolicyText;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;

/** The pattern styles of the benchmark's policies, and matching callers and paths. */
public enum PolicyShape {
  /** Anchored; a tenant's policies cover the same paths for different callers. */
  ANCHORED("^spiffe://example\\.org/tenant/t%d/workload/w%d$", "^tenants/t%d/.*$"),
  /** The same without anchors, which prevents prefix lookups. */
  UNANCHORED("spiffe://example\\.org/tenant/t%d/workload/w%d", "tenants/t%d/");

  private static final int POLICIES_PER_TENANT = 10;

  private final String callerPattern;
  private final String pathPattern;

  PolicyShape(String callerPattern, String pathPattern) {
    this.callerPattern = callerPattern;
    this.pathPattern = pathPattern;
  }

  /** A set of {@code size} system tenant policies. */
  public PolicySet policySet(int size) {
    return PolicySet.of("", IntStream.range(0, size).mapToObj(this::policy).toList());
  }

  private ActivePolicy policy(int number) {
    int tenant = number / POLICIES_PER_TENANT;
    int workload = number % POLICIES_PER_TENANT;
    PolicyText text = new PolicyText(callerPattern.formatted(tenant, workload), pathPattern.formatted(tenant),
        List.of(Permission.READ), PatternForm.FULL);
    return new ActivePolicy("policy-" + number, 1, 1, 1, 1, text);
  }

  /**
   * A caller's SPIFFE ID.
   *
   * @param size the number of policies
   * @param matchesPolicy whether a policy matches it
   */
  public static String caller(Random random, int size, boolean matchesPolicy) {
    int number = random.nextInt(size);
    String workload = "w" + number % POLICIES_PER_TENANT;
    return "spiffe://example.org/tenant/t" + number / POLICIES_PER_TENANT + "/workload/"
        + (matchesPolicy ? workload : "other");
  }

  /** A random path in the tenant of {@code caller}, unlikely to be cached. */
  public static String path(String caller, Random random) {
    String tenant = caller.substring(caller.indexOf("/t", caller.indexOf("/tenant") + 2) + 1,
        caller.indexOf("/workload"));
    return "tenants/" + tenant + "/clusters/c1/namespaces/n" + random.nextInt(1000) + "/secrets/s" + random.nextInt();
  }
}
