package io.spike.nexus.api.spike;

import static io.spike.nexus.api.spike.SpikeRoute.rawRoute;
import static io.spike.nexus.api.spike.SpikeRoute.route;

import io.spike.api.DeleteTenantPolicyRequest;
import io.spike.api.ListPoliciesAnswer;
import io.spike.api.ListPoliciesRequest;
import io.spike.api.PolicyAnswer;
import io.spike.api.PolicyDetails;
import io.spike.api.PolicyHistoryAnswer;
import io.spike.api.PolicyHistoryRequest;
import io.spike.api.PolicyIdRequest;
import io.spike.api.Position;
import io.spike.api.PutPolicyRequest;
import io.spike.api.PutTenantPolicyRequest;
import io.spike.api.TenantPoliciesRequest;
import io.spike.api.endpoint.PolicyEndpoints;
import io.spike.api.secret.Validation;
import io.spike.nexus.access.Authorizer;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Result;
import io.spike.nexus.http.HttpResponse;
import io.spike.nexus.log.Clocks;
import io.spike.nexus.policy.Policies;
import io.spike.nexus.policy.PolicyDraft;
import io.spike.nexus.policy.TimeLimits;
import io.spike.store.policy.ActivePolicy;
import io.spike.store.policy.Permission;
import io.spike.store.policy.ReservedPaths;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** HTTP routes for access policies: those of Go SPIKE, plus policy versions and history. */
public final class PolicyRoutes {

  private final Policies policies;

  private PolicyRoutes(Policies policies) {
    this.policies = policies;
  }

  public static List<SpikeRoute<?>> of(Policies policies) {
    PolicyRoutes routes = new PolicyRoutes(policies);
    return List.of(
        rawRoute(PolicyEndpoints.PUT_POLICY, routes::put).authorizedOn(ReservedPaths.ACL)
            .auditedAs(PutPolicyRequest::name)
            .validatedBy(request -> draft(request).validationError()),
        route(PolicyEndpoints.GET_POLICY, routes::get).authorizedOn(ReservedPaths.ACL).auditedAs(PolicyIdRequest::id)
            .validatedBy(PolicyRoutes::validationError),
        rawRoute(PolicyEndpoints.DELETE_POLICY, routes::delete).authorizedOn(ReservedPaths.ACL)
            .auditedAs(PolicyIdRequest::id)
            .validatedBy(PolicyRoutes::validationError),
        route(PolicyEndpoints.LIST_POLICIES, routes::list).authorizedOn(ReservedPaths.ACL),
        route(PolicyEndpoints.LIST_TENANT_POLICIES, routes::listOfTenant).authorizedOn(Authorizer.TENANT_POLICIES)
            .auditedAs(request -> "tenants/" + request.tenant() + "/")
            .validatedBy(PolicyRoutes::validationError),
        rawRoute(PolicyEndpoints.PUT_TENANT_POLICY, routes::putInTenant).authorizedOn(Authorizer.TENANT_POLICIES)
            .auditedAs(request -> "tenants/" + request.tenant() + "/" + request.policy().name())
            .validatedBy(request -> validationError(request.tenant(), draft(request.policy()).validationError())),
        rawRoute(PolicyEndpoints.DELETE_TENANT_POLICY, routes::deleteInTenant).authorizedOn(Authorizer.TENANT_POLICIES)
            .auditedAs(request -> "tenants/" + request.tenant() + "/" + request.name())
            .validatedBy(request -> validationError(request.tenant(), Validation.policyName(request.name()))),
        route(PolicyEndpoints.POLICY_HISTORY, routes::history).authorizedOn(ReservedPaths.ACL)
            .auditedAs(PolicyHistoryRequest::name)
            .validatedBy(PolicyRoutes::validationError));
  }

  static PolicyDraft draft(PutPolicyRequest request) {
    return new PolicyDraft(request.name(), request.spiffeIdPattern(), request.pathPattern(), request.permissions(),
        request.excludePatterns(), request.removeExclusions(), request.timeLimit(), request.permanent());
  }

  private static @Nullable String validationError(PolicyIdRequest request) {
    return Validation.policyName(request.id());
  }

  private static @Nullable String validationError(PolicyHistoryRequest request) {
    return request.from() < 0 ? "from must not be negative" : Validation.policyName(request.name());
  }

  private static @Nullable String validationError(TenantPoliciesRequest request) {
    return validationError(request.tenant(), null);
  }

  private static @Nullable String validationError(String tenant, @Nullable String policyError) {
    String error = Validation.tenantName(tenant);
    return error == null ? policyError : "tenant " + error;
  }

  private HttpResponse putInTenant(Call call, PutTenantPolicyRequest request) throws Exception {
    return Responses
        .emptySuccess(policies.putAsOperator(call, request.tenant(), draft(request.policy()), request.policy().cas()));
  }

  private HttpResponse deleteInTenant(Call call, DeleteTenantPolicyRequest request) throws Exception {
    return Responses.emptySuccess(policies.deleteAsOperator(call, request.tenant(), request.name(), request.cas()));
  }

  private HttpResponse put(Call call, PutPolicyRequest request) throws Exception {
    return Responses.emptySuccess(policies.put(call, draft(request), request.cas()));
  }

  private HttpResponse delete(Call call, PolicyIdRequest request) throws Exception {
    return Responses.emptySuccess(policies.delete(call, request.id(), request.cas()));
  }

  private Result<PolicyAnswer> get(Call call, PolicyIdRequest request) throws Exception {
    Result<ActivePolicy> policy = policies.get(call, request.id(), request.version());
    return new Result<>(new PolicyAnswer(details(policy.value()), null),
        policy.position());
  }

  private Result<ListPoliciesAnswer> list(Call call, ListPoliciesRequest request) throws Exception {
    Result<List<ActivePolicy>> all = policies.list(call);
    List<PolicyDetails> found = all.value().stream().filter(filter(request)).map(PolicyRoutes::details).toList();
    return new Result<>(new ListPoliciesAnswer(found, null), all.position());
  }

  private Result<ListPoliciesAnswer> listOfTenant(Call call, TenantPoliciesRequest request) throws Exception {
    return policies.listOfTenant(call, request.tenant())
        .map(all -> new ListPoliciesAnswer(all.stream().map(PolicyRoutes::details).toList(), null));
  }

  private static Predicate<ActivePolicy> filter(ListPoliciesRequest request) {
    return policy -> !request.spiffeIdPattern().isEmpty()
        ? policy.text().spiffeIdPattern().equals(request.spiffeIdPattern())
        : request.pathPattern().isEmpty() || policy.text().pathPattern().equals(request.pathPattern());
  }

  private static PolicyDetails details(ActivePolicy policy) {
    return new PolicyDetails(policy.name(), policy.text().spiffeIdPattern(), policy.text().pathPattern(),
        policy.text().permissions().stream().map(Permission::wireName).toList(), Clocks.instant(policy.created()),
        Clocks.instant(policy.updated()), policy.version(), policy.text().excludePatterns(),
        TimeLimits.of(policy.text().period()));
  }

  private Result<PolicyHistoryAnswer> history(Call call, PolicyHistoryRequest request) throws Exception {
    Result<Policies.History> page = policies.history(call, request.name(), request.from());
    long epoch = page.position().clusterEpoch();
    List<PolicyHistoryAnswer.Change> changes = page.value().changes().stream()
        .map(change -> new PolicyHistoryAnswer.Change(change.revision().version(), change.revision().deleted(),
            new Position(epoch, change.revision().sequence()), Clocks.instant(change.revision().time()),
            change.actor()))
        .toList();
    return new Result<>(new PolicyHistoryAnswer(changes, page.value().next(), null), page.position());
  }
}
