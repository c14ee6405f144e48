package io.spike.nexus.feature;

import io.spike.nexus.api.spike.AccessRoutes;
import io.spike.nexus.api.spike.PolicyCheckRoutes;
import io.spike.nexus.api.spike.PolicyRoutes;
import io.spike.nexus.api.spike.SpikeRoute;
import io.spike.nexus.grant.AccessLists;
import io.spike.nexus.grant.AccessStarts;
import io.spike.nexus.grant.GrantClock;
import io.spike.nexus.grant.GrantReview;
import io.spike.nexus.grant.Grants;
import io.spike.nexus.grant.OnDemandAccess;
import io.spike.nexus.incident.IncidentServices;
import io.spike.nexus.inspect.access.AccessExplainer;
import io.spike.nexus.inspect.access.AccessRules;
import io.spike.nexus.inspect.query.AuditTrail;
import io.spike.nexus.policy.Policies;
import io.spike.nexus.policy.PolicyChecks;
import io.spike.nexus.policy.TrustedDomains;
import java.util.List;
import java.util.stream.Stream;

/** Creates the services and HTTP routes for managing, explaining and linting access policies. */
public final class PolicyFeature {

  final Policies policies;
  private final PolicyChecks checks;
  private final AccessExplainer explainer;
  private final Grants grants;
  private final OnDemandAccess onDemand;
  private final AccessStarts starts;
  private final AuditTrail trail;
  private final AccessRules rules;
  private final boolean lite;

  public PolicyFeature(NodeContext node, AuditFeature auditing, AccessRules rules, TrustedDomains domains) {
    this.rules = rules;
    trail = auditing.trail;
    policies = new Policies(node.store(), node.tenants(), node.reader(), node.writer());
    checks = new PolicyChecks(node.store(), node.tenants(), node.reader(), domains);
    explainer = new AccessExplainer(auditing.trail, rules);
    GrantClock clock = new GrantClock(node.raft().earlierClusterClock(), node.raft()::knowsClusterTime,
        node.store().policies());
    grants = new Grants(node.reader(), policies, rules, domains, new GrantReview(trail, rules), clock);
    onDemand = new OnDemandAccess(node.reader(), policies, rules, clock);
    starts = new AccessStarts(node.reader(), rules);
    lite = node.config().isLite();
  }

  /** In lite mode (cipher API only) there are none, as in Go SPIKE. */
  public List<SpikeRoute<?>> routes(IncidentServices incidents) {
    return lite
        ? List.of()
        : Stream.of(PolicyRoutes.of(policies), PolicyCheckRoutes.of(checks, explainer),
            AccessRoutes.of(grants, new AccessLists(trail, rules, incidents::flushJournals), onDemand, starts,
                incidents.subjects))
            .flatMap(List::stream)
            .toList();
  }
}
