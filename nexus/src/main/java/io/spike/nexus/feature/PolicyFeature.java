package io.spike.nexus.feature;

import io.spike.nexus.api.spike.PolicyCheckRoutes;
import io.spike.nexus.api.spike.PolicyRoutes;
import io.spike.nexus.api.spike.SpikeRoute;
import io.spike.nexus.inspect.access.AccessExplainer;
import io.spike.nexus.inspect.access.AccessRules;
import io.spike.nexus.policy.Policies;
import io.spike.nexus.policy.PolicyChecks;
import java.util.List;
import java.util.stream.Stream;

/** Creates the services and HTTP routes for managing, explaining and linting access policies. */
public final class PolicyFeature {

  final Policies policies;
  private final PolicyChecks checks;
  private final AccessExplainer explainer;
  private final boolean lite;

  public PolicyFeature(NodeContext node, AuditFeature auditing, AccessRules rules) {
    policies = new Policies(node.store(), node.tenants(), node.reader(), node.writer());
    checks = new PolicyChecks(node.store(), node.tenants(), node.reader(), rules.callers());
    explainer = new AccessExplainer(auditing.trail, rules);
    lite = node.config().isLite();
  }

  /** In lite mode (cipher API only) there are none, as in Go SPIKE. */
  public List<SpikeRoute<?>> routes() {
    return lite
        ? List.of()
        : Stream.concat(PolicyRoutes.of(policies).stream(), PolicyCheckRoutes.of(checks, explainer).stream())
            .toList();
  }
}
