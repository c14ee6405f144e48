package io.spike.nexus.feature;

import io.spike.nexus.access.Authorizer;
import io.spike.nexus.api.spike.PolicyCheckRoutes;
import io.spike.nexus.api.spike.PolicyRoutes;
import io.spike.nexus.api.spike.SpikeRoute;
import io.spike.nexus.issuer.KnownCallers;
import io.spike.nexus.policy.Policies;
import io.spike.nexus.policy.PolicyChecks;
import io.spike.nexus.secret.SecretBindingLookup;
import java.util.List;
import java.util.stream.Stream;

/** Creates the services and HTTP routes for managing, explaining and linting access policies. */
public final class PolicyFeature {

  final Policies policies;
  private final PolicyChecks checks;
  private final boolean lite;

  public PolicyFeature(NodeContext node, Authorizer authorizer, KnownCallers callers) {
    policies = new Policies(node.store(), node.tenants(), node.reader(), node.writer());
    checks = new PolicyChecks(node.store(), node.tenants(), node.reader(), authorizer, callers,
        new SecretBindingLookup(node.store(), node.newMetadataReader()));
    lite = node.config().isLite();
  }

  /** In lite mode (cipher API only) there are none, as in Go SPIKE. */
  public List<SpikeRoute<?>> routes() {
    return lite
        ? List.of()
        : Stream.concat(PolicyRoutes.of(policies).stream(), PolicyCheckRoutes.of(checks).stream())
            .toList();
  }
}
