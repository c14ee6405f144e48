package io.spike.nexus.api.spike;

import static io.spike.nexus.api.spike.SpikeRoute.route;

import io.spike.api.ExplainAnswer;
import io.spike.api.ExplainRequest;
import io.spike.api.LintAnswer;
import io.spike.api.LintRequest;
import io.spike.api.Position;
import io.spike.api.PutPolicyRequest;
import io.spike.api.Validation;
import io.spike.api.endpoint.PolicyEndpoints;
import io.spike.identity.SpiffeId;
import io.spike.nexus.access.AuthorizationDecision;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Result;
import io.spike.nexus.policy.PolicyChecks;
import io.spike.nexus.policy.PolicyDraft;
import io.spike.store.policy.ActivePolicy;
import io.spike.store.policy.Explanation;
import io.spike.store.policy.Permission;
import io.spike.store.policy.ReservedPaths;
import io.spike.store.tenant.Tenant;
import io.spike.store.tenant.TenantPath;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** HTTP routes for explaining and linting policies. */
public final class PolicyCheckRoutes {

  private final PolicyChecks checks;

  private PolicyCheckRoutes(PolicyChecks checks) {
    this.checks = checks;
  }

  public static List<SpikeRoute<?>> of(PolicyChecks checks) {
    PolicyCheckRoutes routes = new PolicyCheckRoutes(checks);
    return List.of(
        route(PolicyEndpoints.EXPLAIN, routes::explain).authorizedOn(ReservedPaths.ACL).auditedAs(ExplainRequest::path)
            .validatedBy(PolicyCheckRoutes::validationError),
        route(PolicyEndpoints.LINT, routes::lint).authorizedOn(PolicyCheckRoutes::resource)
            .validatedBy(PolicyCheckRoutes::validationError));
  }

  /** Linting a tenant's policies is authorized, and denials are recorded, in that tenant. */
  private static String resource(LintRequest request) {
    return new TenantPath(request.tenant(), ReservedPaths.ACL).fullPath();
  }

  private static @Nullable String validationError(ExplainRequest request) {
    String path = Validation.secretPath(request.path());
    if (path != null) {
      return path;
    }
    if (Permission.ofWireName(request.action()).isEmpty()) {
      return "action must be one of " + PolicyDraft.PERMISSIONS;
    }
    try {
      SpiffeId.parse(request.spiffeId());
      return null;
    } catch (IllegalArgumentException e) {
      return "spiffeid is not a SPIFFE ID: " + e.getMessage();
    }
  }

  private static @Nullable String validationError(LintRequest request) {
    for (PutPolicyRequest policy : request.policies()) {
      String error = PolicyRoutes.draft(policy).validationError();
      if (error != null) {
        return "policy '" + policy.name() + "': " + error;
      }
    }
    return null;
  }

  private Result<ExplainAnswer> explain(Call call, ExplainRequest request) throws Exception {
    Result<PolicyChecks.ExplainedDecision> explained = checks.explain(call, SpiffeId.parse(request.spiffeId()),
        request.path(),
        Permission.ofWireName(request.action()).orElseThrow());
    return new Result<>(response(explained.value().decision(),
        explained.value().explanation(), explained.position().clusterEpoch()), explained.position());
  }

  private static ExplainAnswer response(AuthorizationDecision decision, Explanation explanation, long epoch) {
    return switch (decision) {
      case AuthorizationDecision.Allowed(String rule) -> new ExplainAnswer(true, rule, explanation.allowing()
          .filter(policy -> policy.toString().equals(rule)).map(policy -> version(policy, epoch)).orElse(null),
          List.of(), null);
      case AuthorizationDecision.TenantNotServing(Tenant.State state) -> new ExplainAnswer(false,
          "the tenant is " + state.name().toLowerCase(Locale.ROOT), null, List.of(), null);
      case AuthorizationDecision.Denied(String rule, boolean isPermanent) ->
        new ExplainAnswer(false, rule, null, isPermanent
            ? List.of()
            : explanation.nearMisses().stream()
                .map(near -> new ExplainAnswer.Near(version(near.policy(), epoch), near.mismatch().description()))
                .toList(),
            null);
    };
  }

  private static ExplainAnswer.PolicyVersion version(ActivePolicy policy, long epoch) {
    return new ExplainAnswer.PolicyVersion(policy.name(), policy.version(), new Position(epoch, policy.sequence()));
  }

  private Result<LintAnswer> lint(Call call, LintRequest request) throws Exception {
    Result<PolicyChecks.Findings> found = checks.lint(call, request.tenant(),
        request.policies().stream().map(PolicyRoutes::draft).toList());
    List<LintAnswer.Finding> findings = found.value().findings().stream()
        .map(finding -> new LintAnswer.Finding(finding.policy(), finding.rule().ruleId(), finding.text())).toList();
    return new Result<>(new LintAnswer(findings, found.value().uncheckedPolicies(), null), found.position());
  }
}
