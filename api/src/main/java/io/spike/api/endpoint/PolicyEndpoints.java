package io.spike.api.endpoint;

import io.spike.api.AccessPathRequest;
import io.spike.api.AccessStartsResponse;
import io.spike.api.DeleteTenantPolicyRequest;
import io.spike.api.EmptyAnswer;
import io.spike.api.ExplainAnswer;
import io.spike.api.ExplainRequest;
import io.spike.api.GrantAccessRequest;
import io.spike.api.GrantAccessResponse;
import io.spike.api.LintAnswer;
import io.spike.api.LintRequest;
import io.spike.api.ListAccessRequest;
import io.spike.api.ListAccessResponse;
import io.spike.api.ListPoliciesAnswer;
import io.spike.api.ListPoliciesRequest;
import io.spike.api.OnDemandGrantsResponse;
import io.spike.api.PolicyAnswer;
import io.spike.api.PolicyHistoryAnswer;
import io.spike.api.PolicyHistoryRequest;
import io.spike.api.PolicyIdRequest;
import io.spike.api.PreviewGrantRequest;
import io.spike.api.PutPolicyRequest;
import io.spike.api.PutTenantPolicyRequest;
import io.spike.api.ResolveSubjectRequest;
import io.spike.api.ResolveSubjectResponse;
import io.spike.api.RespellPoliciesRequest;
import io.spike.api.RespellPoliciesResponse;
import io.spike.api.RevokeAccessRequest;
import io.spike.api.RevokeAccessResponse;
import io.spike.api.Routes;
import io.spike.api.SimulateAnswer;
import io.spike.api.SimulateRequest;
import io.spike.api.StartAccessRequest;
import io.spike.api.StartAccessResponse;
import io.spike.api.TenantPoliciesRequest;

/** Endpoints for policies. Those at {@code /v1/acl/policy} are compatible with SPIKE. */
public final class PolicyEndpoints {

  /** Create or replace a policy. */
  public static final Endpoint<PutPolicyRequest, EmptyAnswer> PUT_POLICY = Endpoint
      .write(Routes.POLICIES, PutPolicyRequest.class, EmptyAnswer.class, "policy put");

  /**
   * Read a policy. Set {@code version}, which SPIKE does not have, to read a specific version even if it is no longer
   * in effect.
   */
  public static final Endpoint<PolicyIdRequest, PolicyAnswer> GET_POLICY = Endpoint
      .read(Routes.POLICIES, PolicyIdRequest.class, PolicyAnswer.class, "policy get").withAction(Routes.ACTION_GET)
      .fromNearestNode().withErrorsAs(PolicyAnswer.class);

  /** Delete a policy. */
  public static final Endpoint<PolicyIdRequest, EmptyAnswer> DELETE_POLICY = Endpoint
      .write(Routes.POLICIES, PolicyIdRequest.class, EmptyAnswer.class, "policy delete")
      .withAction(Routes.ACTION_DELETE);

  /** List policies. A filter must equal the stored pattern. If both are set, only {@code spiffeidPattern} applies. */
  public static final Endpoint<ListPoliciesRequest, ListPoliciesAnswer> LIST_POLICIES = Endpoint
      .read(Routes.POLICIES, ListPoliciesRequest.class, ListPoliciesAnswer.class, "policy list")
      .withAction(Routes.ACTION_LIST).fromNearestNode().withErrorsAs(ListPoliciesAnswer.class);

  /** List a tenant's own policies, as a superuser or as that tenant's pilot. SPIKE does not have this action. */
  public static final Endpoint<TenantPoliciesRequest, ListPoliciesAnswer> LIST_TENANT_POLICIES = Endpoint
      .read(Routes.POLICIES, TenantPoliciesRequest.class, ListPoliciesAnswer.class, "policy list")
      .withAction("list-tenant");

  /** Create or replace a tenant's own policy, as a superuser. The tenant must be open to operators. */
  public static final Endpoint<PutTenantPolicyRequest, EmptyAnswer> PUT_TENANT_POLICY = Endpoint
      .write(Routes.POLICIES, PutTenantPolicyRequest.class, EmptyAnswer.class, "policy put").withAction("put-tenant");

  /** Delete a tenant's own policy, as a superuser. The tenant must be open to operators. */
  public static final Endpoint<DeleteTenantPolicyRequest, EmptyAnswer> DELETE_TENANT_POLICY = Endpoint
      .write(Routes.POLICIES, DeleteTenantPolicyRequest.class, EmptyAnswer.class, "policy delete")
      .withAction("delete-tenant");

  /** List who wrote or deleted each version of a policy, and when. A page has up to 100 changes, newest first. */
  public static final Endpoint<PolicyHistoryRequest, PolicyHistoryAnswer> POLICY_HISTORY = Endpoint
      .read(Routes.POLICY_HISTORY, PolicyHistoryRequest.class, PolicyHistoryAnswer.class, "policy history");

  /** Check whether an identity is allowed an action, and by which policy. */
  public static final Endpoint<ExplainRequest, ExplainAnswer> EXPLAIN = Endpoint
      .read(Routes.POLICY_EXPLAIN, ExplainRequest.class, ExplainAnswer.class, "policy explain");

  /**
   * Find likely mistakes in policies. Checks the policies in effect if the request contains none. A scoped pilot can
   * check only its own tenant's policies. Returns 400 for a policy whose patterns a write would reject.
   */
  public static final Endpoint<LintRequest, LintAnswer> LINT = Endpoint
      .read(Routes.POLICY_LINT, LintRequest.class, LintAnswer.class, "policy lint");

  /** Rewrite policies whose patterns would be rejected, keeping their effect. Stores nothing. */
  public static final Endpoint<RespellPoliciesRequest, RespellPoliciesResponse> RESPELL_POLICIES = Endpoint
      .read(Routes.POLICIES, RespellPoliciesRequest.class, RespellPoliciesResponse.class, "policy list")
      .withAction("respell");

  /**
   * Show who would gain or lose access after a policy change, based on access records. Superusers and auditors simulate
   * the system tenant's policies; a tenant's pilot and auditor simulate their own. A page covers up to 50000 records.
   * The same effect can appear on several pages; add up its counts.
   */
  public static final Endpoint<SimulateRequest, SimulateAnswer> SIMULATE_POLICIES = Endpoint
      .read(Routes.POLICY_SIMULATE, SimulateRequest.class, SimulateAnswer.class, "audit query");

  /** Give a subject access to a secret, a folder or a transit key. The result is a policy. Repeating it changes nothing. */
  public static final Endpoint<GrantAccessRequest, GrantAccessResponse> GRANT_ACCESS = Endpoint
      .write(Routes.ACCESS, GrantAccessRequest.class, GrantAccessResponse.class, "policy put");

  /** The same with a time limit: the access ends at a time, or the subject must start it. */
  public static final Endpoint<GrantAccessRequest, GrantAccessResponse> GRANT_LIMITED_ACCESS = Endpoint
      .write(Routes.LIMITED_ACCESS, GrantAccessRequest.class, GrantAccessResponse.class, "policy put");

  /** Start the access of one of the caller's on-demand grants. It replaces what the caller has started on that path. */
  public static final Endpoint<StartAccessRequest, StartAccessResponse> START_ACCESS = Endpoint
      .write(Routes.LIMITED_ACCESS, StartAccessRequest.class, StartAccessResponse.class, "access start")
      .withAction("start");

  /** List the caller's own on-demand grants that contain a path, or lie inside it. */
  public static final Endpoint<AccessPathRequest, OnDemandGrantsResponse> LIST_OWN_ON_DEMAND = Endpoint
      .read(Routes.LIMITED_ACCESS, AccessPathRequest.class, OnDemandGrantsResponse.class, "capabilities read")
      .withAction("own");

  /** List each start of on-demand access that covers a path, or a part of it. */
  public static final Endpoint<AccessPathRequest, AccessStartsResponse> LIST_STARTS = Endpoint
      .read(Routes.LIMITED_ACCESS, AccessPathRequest.class, AccessStartsResponse.class, "policy explain")
      .withAction("starts");

  /** Show the policy that a grant would write. */
  public static final Endpoint<PreviewGrantRequest, GrantAccessResponse> PREVIEW_GRANT = Endpoint
      .read(Routes.ACCESS, PreviewGrantRequest.class, GrantAccessResponse.class, "policy lint").withAction("preview");

  /** Remove a subject's grant on a path. List its access afterwards to see whether any remains. */
  public static final Endpoint<RevokeAccessRequest, RevokeAccessResponse> REVOKE_ACCESS = Endpoint
      .write(Routes.ACCESS, RevokeAccessRequest.class, RevokeAccessResponse.class, "policy delete")
      .withAction("revoke");

  /** List the grants, other policies and built-in roles that give access, by subject or by path. */
  public static final Endpoint<ListAccessRequest, ListAccessResponse> LIST_ACCESS = Endpoint
      .read(Routes.ACCESS, ListAccessRequest.class, ListAccessResponse.class, "policy explain")
      .withAction(Routes.ACTION_LIST);

  /** Find the logins and SPIFFE IDs that a subject stands for, and the filter for its audit records. */
  public static final Endpoint<ResolveSubjectRequest, ResolveSubjectResponse> RESOLVE_SUBJECT = Endpoint
      .read(Routes.ACCESS, ResolveSubjectRequest.class, ResolveSubjectResponse.class, "audit query")
      .withAction("resolve");

  private PolicyEndpoints() {}
}
