package io.spike.cli.config.kind;

import io.spike.api.DeleteTenantPolicyRequest;
import io.spike.api.PolicyDetails;
import io.spike.api.PutPolicyRequest;
import io.spike.api.PutTenantPolicyRequest;
import io.spike.api.TenantPoliciesRequest;
import io.spike.api.endpoint.PolicyEndpoints;
import io.spike.cli.config.model.Cluster;
import io.spike.cli.config.model.FieldType;
import io.spike.cli.config.model.ObjectChange;
import io.spike.cli.config.model.ObjectKind;
import io.spike.cli.config.model.ObjectType;
import io.spike.cli.config.model.Step;
import io.spike.cli.config.model.StoredObject;
import io.spike.cli.config.model.Values;
import io.spike.cli.line.CommandException;
import io.spike.cli.policy.PolicyFiles;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;

/** An access policy. The caller has a built-in role, so its own access depends on none. */
final class PolicyKind implements ObjectKind {

  private static final String GRANTEE = "spiffeidPattern";
  private static final String PATH = "pathPattern";
  private static final String EXCLUSIONS = "excludePatterns";
  private static final String PERMISSIONS = "permissions";

  @Override
  public String name() {
    return "Policy";
  }

  @Override
  public ObjectType type() {
    return ObjectType.IN_TENANT.required(FieldType.TEXT, "name").optional(FieldType.TEXT, GRANTEE, "group")
        .required(FieldType.TEXT, PATH).optional(FieldType.TEXT_SET, EXCLUSIONS)
        .required(FieldType.TEXT_SET, PERMISSIONS);
  }

  @Override
  public Values validate(Values desired) throws CommandException {
    PutPolicyRequest policy = PolicyFiles.parsePolicy("invalid policy", desired.without("tenant").map());
    return values(tenantOf(desired), policy);
  }

  private static Values values(String tenant, PutPolicyRequest policy) {
    return new Values(Map.of("tenant", tenant, "name", policy.name(), GRANTEE, policy.spiffeIdPattern(), PATH,
        policy.pathPattern(), EXCLUSIONS, policy.excludePatterns(), PERMISSIONS,
        policy.permissions().stream().distinct().toList()));
  }

  @Override
  public List<StoredObject> read(Cluster cluster, String tenant) {
    List<PolicyDetails> policies = tenant.isEmpty()
        ? cluster.client().policies("", "")
        : cluster.client().call(PolicyEndpoints.LIST_TENANT_POLICIES, new TenantPoliciesRequest(tenant)).policies();
    return Objects.requireNonNull(policies).stream().map(policy -> StoredObject.prunable(
        values(tenant, policy.toRequest()),
        policy.version())).toList();
  }

  @Override
  public Step prepareWrite(Cluster cluster, ObjectChange change) throws CommandException {
    cluster.requireOpenToCaller(change.tenant());
    PutPolicyRequest policy = change.after().without("tenant").with("cas", change.version())
        .with("removeExclusions", !change.before().texts(EXCLUSIONS).isEmpty())
        .toMessage(PutPolicyRequest.class);
    List<Step.Effect> findings = new ArrayList<>();
    cluster.check(change.tenant(), () -> cluster.client().lint(change.tenant(), List.of(policy)).findings()
        .forEach(finding -> findings.add(new Step.Effect(Step.Impact.NOTE, finding.text()))));
    boolean mayWiden = change.changes(GRANTEE, PATH)
        || !change.before().texts(PERMISSIONS).containsAll(policy.permissions())
        || !policy.excludePatterns().containsAll(change.before().texts(EXCLUSIONS));
    return new Step(change, () -> {
      if (isInCallersTenant(cluster, change))
        cluster.client().putPolicy(policy);
      else
        cluster.client().call(PolicyEndpoints.PUT_TENANT_POLICY, new PutTenantPolicyRequest(change.tenant(), policy));
    }, mayWiden, findings);
  }

  @Override
  public Step prepareRemoval(Cluster cluster, ObjectChange change) throws CommandException {
    cluster.requireOpenToCaller(change.tenant());
    OptionalLong version = OptionalLong.of(change.version());
    return Step.of(change, () -> {
      if (isInCallersTenant(cluster, change))
        cluster.client().deletePolicy(change.name(), version);
      else
        cluster.client().call(PolicyEndpoints.DELETE_TENANT_POLICY,
            new DeleteTenantPolicyRequest(change.tenant(), change.name(), version));
    }).wideningIf(false);
  }

  private static boolean isInCallersTenant(Cluster cluster, ObjectChange change) {
    return cluster.isPilot() || change.tenant().isEmpty();
  }
}
