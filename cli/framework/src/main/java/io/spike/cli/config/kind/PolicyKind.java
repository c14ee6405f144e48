package io.spike.cli.config.kind;

import io.spike.api.DeleteTenantPolicyRequest;
import io.spike.api.PolicyDetails;
import io.spike.api.PutPolicyRequest;
import io.spike.api.PutTenantPolicyRequest;
import io.spike.api.RespellPoliciesRequest;
import io.spike.api.RespellPoliciesResponse;
import io.spike.api.TenantPoliciesRequest;
import io.spike.api.endpoint.PolicyEndpoints;
import io.spike.cli.command.TimeLimitText;
import io.spike.cli.config.model.Cluster;
import io.spike.cli.config.model.ConfigObject;
import io.spike.cli.config.model.FieldType;
import io.spike.cli.config.model.ObjectChange;
import io.spike.cli.config.model.ObjectKind;
import io.spike.cli.config.model.ObjectType;
import io.spike.cli.config.model.Step;
import io.spike.cli.config.model.StoredObject;
import io.spike.cli.config.model.Values;
import io.spike.cli.line.CommandException;
import io.spike.client.SpikeClient;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Gatherers;

/** An access policy. Whoever plans a configuration has a built-in role, so its own access depends on none. */
public final class PolicyKind implements ObjectKind {

  private static final String GRANTEE = "spiffeidPattern";
  private static final String PATH = "pathPattern";
  public static final String EXCLUSIONS = "excludePatterns";
  private static final String PERMISSIONS = "permissions";
  /** Keeps a request below the size limit, also if its policies have many exclusions. */
  private static final int RESPELL_BATCH = 50;

  /** The fields that can change. */
  public static final List<String> FIELDS = List.of(GRANTEE, PATH, EXCLUSIONS, PERMISSIONS, TimeLimitText.UNTIL,
      TimeLimitText.ON_DEMAND, TimeLimitText.REASON);

  @Override
  public String name() {
    return "Policy";
  }

  @Override
  public ObjectType type() {
    return ObjectType.IN_TENANT.required(FieldType.TEXT, "name").optional(FieldType.TEXT, GRANTEE, "group")
        .required(FieldType.TEXT, PATH).optional(FieldType.TEXT_SET, EXCLUSIONS)
        .required(FieldType.TEXT_SET, PERMISSIONS)
        .optional(FieldType.NON_EMPTY_TEXT, TimeLimitText.UNTIL, TimeLimitText.ON_DEMAND)
        .optional(FieldType.TEXT, TimeLimitText.REASON);
  }

  @Override
  public Values validate(Values desired) throws CommandException {
    PutPolicyRequest policy = PolicyFields.parsePolicy("invalid policy", desired.without("tenant").map());
    return values(tenantOf(desired), policy);
  }

  static Values values(String tenant, PutPolicyRequest policy) {
    Map<String, Object> fields = new HashMap<>(Map.of("tenant", tenant, "name", policy.name(), GRANTEE,
        policy.spiffeIdPattern(), PATH, policy.pathPattern(), EXCLUSIONS, policy.excludePatterns(), PERMISSIONS,
        policy.permissions().stream().distinct().toList()));
    fields.putAll(TimeLimitText.of(policy.timeLimit()).toFields());
    if (policy.permanent())
      fields.putIfAbsent(TimeLimitText.UNTIL, TimeLimitText.NEVER);
    return new Values(fields);
  }

  static TimeLimitText timeLimitOf(Values values) {
    return new TimeLimitText(values.text(TimeLimitText.UNTIL), values.text(TimeLimitText.ON_DEMAND),
        values.text(TimeLimitText.REASON));
  }

  /** The server does not store that a policy was declared permanent. */
  @Override
  public Values complete(Values desired, Values stored) {
    return timeLimitOf(desired).saysPermanent() ? desired.without(TimeLimitText.UNTIL) : desired;
  }

  @Override
  public List<StoredObject> read(Cluster cluster, String tenant) {
    List<PolicyDetails> policies = tenant.isEmpty()
        ? cluster.client().policies("", "")
        : cluster.client().call(PolicyEndpoints.LIST_TENANT_POLICIES, new TenantPoliciesRequest(tenant)).policies();
    return Objects.requireNonNull(policies).stream().map(policy -> stored(tenant, policy)).toList();
  }

  /** Replaces the patterns that no cluster would accept in a new policy with a spelling that has the same effect. */
  public static List<StoredObject> respell(Cluster cluster, String tenant, List<StoredObject> policies) {
    Map<String, StoredObject> byName = new LinkedHashMap<>();
    policies.forEach(policy -> byName.put(policy.values().text("name"), policy));
    for (List<StoredObject> batch : policies.stream().gather(Gatherers.windowFixed(RESPELL_BATCH)).toList()) {
      RespellPoliciesResponse response = cluster.client().call(PolicyEndpoints.RESPELL_POLICIES,
          new RespellPoliciesRequest(tenant, batch.stream().map(StoredObject::values)
              .map(values -> new PutPolicyRequest(values.text("name"), values.text(GRANTEE), values.text(PATH),
                  values.texts(PERMISSIONS), OptionalLong.empty(), values.texts(EXCLUSIONS)))
              .toList(), false));
      response.policies().forEach(policy -> byName.computeIfPresent(policy.name(),
          (_, old) -> new StoredObject(withTimeLimitOf(old.values(), values(tenant, policy)), old.version(), "",
              describeRespelling(policy))));
      response.failed().forEach(name -> byName.computeIfPresent(name, (_, old) -> new StoredObject(old.values(),
          old.version(), "", "another cluster would reject its patterns; correct what 'spike policy lint' reports")));
    }
    return List.copyOf(byName.values());
  }

  static Values withTimeLimitOf(Values source, Values values) {
    Map<Object, Object> fields = new LinkedHashMap<>(values.map());
    fields.putAll(timeLimitOf(source).toFields());
    return new Values(fields);
  }

  public static String describeRespelling(PutPolicyRequest policy) {
    return "its patterns did not show what they match, so they are spelled out with the same effect: "
        + policy.pathPattern()
        + (policy.excludePatterns().isEmpty() ? "" : " except " + String.join(" and ", policy.excludePatterns()))
        + " for " + policy.spiffeIdPattern() + "; narrow them unless that is meant";
  }

  private static StoredObject stored(String tenant, PolicyDetails policy) {
    return StoredObject.prunable(values(tenant, policy.toRequest()), policy.version());
  }

  /**
   * The changes to the policies of the caller's own tenant, for any caller who may list them. Unlike in a configuration,
   * the order of a list counts.
   */
  public static List<ObjectChange> compareOwn(SpikeClient client, Collection<PutPolicyRequest> desired, boolean prune) {
    PolicyKind kind = new PolicyKind();
    Map<String, StoredObject> unmatched = new TreeMap<>();
    client.policies("", "").forEach(policy -> unmatched.put(policy.name(), stored("", policy)));
    List<ObjectChange> changes = new ArrayList<>();
    for (PutPolicyRequest policy : desired) {
      ConfigObject object = new ConfigObject(kind, values("", policy), policy.name());
      ObjectChange.between(object, unmatched.remove(policy.name()), kind.complete(object.values(), Values.NONE))
          .ifPresent(changes::add);
    }
    if (prune)
      unmatched.values().forEach(stored -> changes.add(ObjectChange.removal(kind, stored)));
    return changes;
  }

  @Override
  public Step prepareWrite(Cluster cluster, ObjectChange change) throws CommandException {
    cluster.requireOpenToCaller(change.tenant());
    PutPolicyRequest policy = request(change);
    List<Step.Effect> findings = new ArrayList<>();
    cluster.check(change.tenant(), () -> cluster.client().lint(change.tenant(), List.of(policy)).findings()
        .forEach(finding -> findings.add(new Step.Effect(Step.Impact.NOTE, finding.fullText()))));
    removedExclusions(change)
        .forEach(pattern -> findings.add(new Step.Effect(Step.Impact.REMOVAL, "the exclusion " + pattern)));
    boolean mayWiden = change.changes(GRANTEE, PATH, TimeLimitText.UNTIL, TimeLimitText.ON_DEMAND)
        || !change.before().texts(PERMISSIONS).containsAll(policy.permissions())
        || !removedExclusions(change).isEmpty();
    return new Step(change, () -> write(cluster, change), mayWiden, findings);
  }

  @Override
  public Step prepareRemoval(Cluster cluster, ObjectChange change) throws CommandException {
    cluster.requireOpenToCaller(change.tenant());
    return Step.of(change, () -> write(cluster, change)).wideningIf(false);
  }

  public static List<String> removedExclusions(ObjectChange change) {
    return change.before().texts(EXCLUSIONS).stream()
        .filter(Predicate.not(change.after().texts(EXCLUSIONS)::contains)).toList();
  }

  private static void write(Cluster cluster, ObjectChange change) throws CommandException {
    if (cluster.isPilot() || change.tenant().isEmpty())
      writeOwn(cluster.client(), change);
    else if (change.action() == ObjectChange.Action.REMOVE)
      cluster.client().call(PolicyEndpoints.DELETE_TENANT_POLICY,
          new DeleteTenantPolicyRequest(change.tenant(), change.name(), expectedVersion(change)));
    else
      cluster.client().call(PolicyEndpoints.PUT_TENANT_POLICY,
          new PutTenantPolicyRequest(change.tenant(), request(change)));
  }

  /** Makes a change in the caller's own tenant. */
  public static void writeOwn(SpikeClient client, ObjectChange change) throws CommandException {
    if (change.action() == ObjectChange.Action.REMOVE)
      client.deletePolicy(change.name(), expectedVersion(change));
    else
      client.putPolicy(request(change));
  }

  private static PutPolicyRequest request(ObjectChange change) throws CommandException {
    Values after = change.after();
    return new PutPolicyRequest(change.name(), after.text(GRANTEE), after.text(PATH), after.texts(PERMISSIONS),
        expectedVersion(change), after.texts(EXCLUSIONS), !removedExclusions(change).isEmpty(),
        timeLimitOf(after).parse(), timeLimitOf(change.object().values()).saysPermanent());
  }

  /** A server that reports no versions does not support check-and-set. */
  private static OptionalLong expectedVersion(ObjectChange change) {
    return change.isCreation() || change.version() != 0 ? OptionalLong.of(change.version()) : OptionalLong.empty();
  }
}
