package io.spike.nexus.api.spike;

import static io.spike.nexus.api.spike.SpikeRoute.route;

import io.spike.api.ExplainRequest;
import io.spike.api.LintAnswer;
import io.spike.api.LintRequest;
import io.spike.api.PutPolicyRequest;
import io.spike.api.RespellPoliciesRequest;
import io.spike.api.RespellPoliciesResponse;
import io.spike.api.endpoint.PolicyEndpoints;
import io.spike.api.secret.Validation;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Result;
import io.spike.nexus.inspect.access.AccessExplainer;
import io.spike.nexus.policy.PolicyChecks;
import io.spike.nexus.policy.PolicyDraft;
import io.spike.store.policy.Permission;
import io.spike.store.policy.ReservedPaths;
import io.spike.store.tenant.TenantPath;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** HTTP routes for explaining, linting and rewriting policies. */
public final class PolicyCheckRoutes {

  private final PolicyChecks checks;

  private PolicyCheckRoutes(PolicyChecks checks) {
    this.checks = checks;
  }

  public static List<SpikeRoute<?>> of(PolicyChecks checks, AccessExplainer explainer) {
    PolicyCheckRoutes routes = new PolicyCheckRoutes(checks);
    return List.of(
        route(PolicyEndpoints.EXPLAIN,
            (call, request) -> explainer.explain(call, request.spiffeId(), request.path(),
                Permission.ofWireName(request.action()).orElseThrow(), request.rulesOnly()))
            .authorizedOn(ReservedPaths.ACL).auditedAs(ExplainRequest::path)
            .validatedBy(PolicyCheckRoutes::validationError),
        route(PolicyEndpoints.LINT, routes::lint).authorizedOn(PolicyCheckRoutes::resource)
            .validatedBy(PolicyCheckRoutes::validationError),
        route(PolicyEndpoints.RESPELL_POLICIES, routes::respell).authorizedOn(ReservedPaths.ACL)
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
    return null;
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

  private static @Nullable String validationError(RespellPoliciesRequest request) {
    String error = request.tenant().isEmpty() ? null : Validation.tenantName(request.tenant());
    return error == null ? null : "tenant " + error;
  }

  private Result<RespellPoliciesResponse> respell(Call call, RespellPoliciesRequest request) throws Exception {
    return checks
        .respell(call, request.tenant(), request.policies().stream().map(PolicyRoutes::draft).toList(),
            request.fromGoSpike())
        .map(found -> new RespellPoliciesResponse(found.changed().stream()
            .map(PolicyDraft::toRequest)
            .toList(), found.failed()));
  }

  private Result<LintAnswer> lint(Call call, LintRequest request) throws Exception {
    Result<PolicyChecks.Findings> found = request.tenant().equals(LintRequest.ALL_TENANTS)
        && request.policies().isEmpty()
            ? checks.findAllRisks(call)
            : checks.lint(call, request.tenant(),
                request.policies().stream().map(PolicyRoutes::draft).toList());
    List<LintAnswer.Finding> findings = found.value().findings().stream()
        .map(finding -> new LintAnswer.Finding(finding.policy(), finding.rule().ruleId(), finding.text(),
            finding.advice()))
        .toList();
    return new Result<>(new LintAnswer(findings, found.value().uncheckedPolicies(), null), found.position());
  }
}
