package io.spike.nexus.inspect.access;

import io.spike.api.GrantAccessRequest;
import io.spike.api.access.AccessLevel;
import io.spike.nexus.access.Operation;
import io.spike.nexus.access.Principal;
import io.spike.nexus.policy.GrantPolicy;
import io.spike.nexus.policy.GrantTarget;
import io.spike.nexus.policy.PolicyDraft;
import io.spike.nexus.subject.GranteeResolver;
import io.spike.nexus.subject.VisibleIssuers;
import io.spike.store.policy.ActivePolicy;
import io.spike.store.policy.Literals;
import io.spike.store.policy.PolicyText;
import java.util.Optional;

/** Finds the narrowest grant that would allow a denied request. For one report; not thread-safe. */
record GrantAdvisor(AccessEvaluator evaluator, VisibleIssuers issuers) {

  /** Empty if the caller lacks something else than a policy, or no grant can name the path. */
  Optional<GrantAccessRequest> find(Principal caller, AccessRequest request) {
    return find(caller, request, GrantTarget.ofRequestPath(request.path()));
  }

  /** For a listing that was denied because nothing in the folder is visible. */
  Optional<GrantAccessRequest> findForFolder(Principal caller, String folder) {
    return find(caller, AccessRequest.of(Operation.SECRET_METADATA, folder + "-"), GrantTarget.ofFolder(folder));
  }

  private Optional<GrantAccessRequest> find(Principal caller, AccessRequest request, Optional<GrantTarget> granted) {
    return granted.filter(_ -> !evaluator.isGranted(caller, request))
        .flatMap(target -> target.levels().stream()
            .filter(level -> allows(target, level, caller, request) && keepsAccess(target, level, caller)).findFirst()
            .map(level -> new GrantAccessRequest(
                new GranteeResolver(issuers, target.tenant()).nameOf(caller.toString(), caller.login()),
                target.toString(), level.wire())));
  }

  /** A grant replaces the caller's level on the same target, so a reader who needs to write must not become a proposer. */
  private boolean keepsAccess(GrantTarget target, AccessLevel level, Principal caller) {
    String grantee = Literals.exactly(caller.toString());
    PolicyText next = target.toDraft("grant", grantee, level).toPolicyText(target.tenant());
    return evaluator.policySetsFor(target.toString()).stream().flatMap(set -> set.all().stream())
        .filter(policy -> policy.text().spiffeIdPattern().equals(grantee))
        .flatMap(policy -> GrantPolicy.of(policy).stream())
        .filter(grant -> grant.kind() == GrantPolicy.Kind.PERMANENT && grant.target().equals(target))
        .allMatch(grant -> grant.policy().text().permissions().stream().allMatch(next::permits));
  }

  private boolean allows(GrantTarget target, AccessLevel level, Principal caller, AccessRequest request) {
    PolicyDraft draft = target.toDraft("grant", Literals.exactly(caller.toString()), level);
    if (draft.validationError() != null) {
      return false;
    }
    ActivePolicy policy = draft.toActivePolicy(target.tenant());
    return policy.text().permits(request.permission()) && policy.appliesTo(request.path(), request.permission())
        && evaluator.assuming(Optional.of(policy)).isGranted(caller, request);
  }
}
