package io.spike.bench.micro;

import io.spike.bench.micro.SampleRequests.Request;
import io.spike.bench.policy.PolicyShape;
import io.spike.identity.Role;
import io.spike.identity.Roles;
import io.spike.identity.SpiffeId;
import io.spike.nexus.access.Access;
import io.spike.nexus.access.Authorizer;
import io.spike.nexus.access.AuthorizationDecision;
import io.spike.nexus.access.Operation;
import io.spike.store.log.LogState;
import io.spike.store.policy.ActivePolicies;
import java.util.Map;
import java.util.Optional;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;

/**
 * Benchmarks authorization. One operation authorizes one secret read, by a workload under ten anchored policies or by
 * the superuser.
 */
@State(Scope.Benchmark)
public class AuthorizerBenchmark {

  private static final int SYSTEM_TENANT = 0;
  private static final int POLICIES = 10;

  private final ActivePolicies policies = new ActivePolicies();
  private Authorizer authorizer = new Authorizer(Roles.from(Map.of()),
      (caller, path, permission) -> policies.findAllowingPolicy(caller, path, SYSTEM_TENANT, permission),
      _ -> Optional.of(SYSTEM_TENANT));
  private SampleRequests requests = new SampleRequests(POLICIES);
  private SpiffeId superuser = new SpiffeId(Roles.DEFAULT_TRUST_ROOT, Role.SUPERUSER.path());

  @Setup
  public void begin() {
    policies.set(SYSTEM_TENANT, PolicyShape.ANCHORED.policySet(POLICIES));
    if (!(superuser() instanceof AuthorizationDecision.Allowed)) {
      throw new IllegalStateException("the superuser was not authorized");
    }
  }

  @Benchmark
  public AuthorizationDecision workload() {
    Request request = requests.next();
    return authorize(SpiffeId.parse(request.caller()), request);
  }

  @Benchmark
  public AuthorizationDecision superuser() {
    return authorize(superuser, requests.next());
  }

  private AuthorizationDecision authorize(SpiffeId caller, Request request) {
    return authorizer.authorize(new Access(authorizer.principal(caller), Operation.SECRET_GET, request.path()),
        LogState.EMPTY);
  }
}
