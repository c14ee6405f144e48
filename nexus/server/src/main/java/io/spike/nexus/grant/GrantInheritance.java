package io.spike.nexus.grant;

import io.spike.api.Issuer;
import io.spike.api.IssuerRole;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Failure;
import io.spike.nexus.issuer.IssuerView;
import io.spike.nexus.issuer.Issuers;
import io.spike.nexus.issuer.KnownCallers;
import io.spike.nexus.policy.GrantPolicy;
import io.spike.nexus.policy.GrantTarget;
import io.spike.nexus.subject.RoleOwnership;
import io.spike.nexus.subject.SubjectName;
import io.spike.nexus.subject.VisibleIssuers;
import io.spike.store.EventStore;
import io.spike.store.policy.IdShape;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Refuses an issuer or role that could yield the SPIFFE ID of another subject's grant. Thread-safe. */
public record GrantInheritance(EventStore store, KnownCallers callers) implements Issuers.Guard {
  @Override
  public void requireAllowed(Call call, @Nullable Issuer old, Issuer next) throws Failure {
    VisibleIssuers issuers = new VisibleIssuers(callers, call.principal(), store.state().sequence());
    Optional<IssuerView> before = issuers.find(next.tenant(), next.name());
    issuers.assume(next);
    // A role keeps its ID while it accepts the same JWTs and yields the same identities.
    List<RoleOwnership> changed = issuers.find(next.tenant(), next.name()).orElseThrow().roles().stream()
        .filter(role -> !role.isPrivileged()
            && (old == null || !old.findRole(role.name()).map(IssuerRole::id)
                .equals(next.findRole(role.name()).map(IssuerRole::id))))
        .map(role -> new RoleOwnership(role, before.flatMap(issuer -> issuer.role(role.name())))).toList();
    for (GrantPolicy grant : changed.isEmpty() ? List.<GrantPolicy>of() : grantsReachedBy(next)) {
      IdShape ids = IdShape.ofPattern(grant.grantee()).orElse(null);
      for (RoleOwnership each : changed) {
        if (ids != null && each.role().ids().overlaps(ids)
            && parse(issuers, grant).filter(subject -> each.inherits(subject, ids)).isPresent()) {
          throw Failure.badRequest("role '" + each.role().name() + "' could yield the SPIFFE ID of " + grant.subject()
              + ", and so get its access to " + grant.target() + "; give the role its own IDs, or first revoke that"
              + " grant, and grant to the SPIFFE ID if it is meant to be shared");
        }
      }
    }
  }

  /** Empty if the policy's name has no subject. */
  private static Optional<SubjectName> parse(VisibleIssuers issuers, GrantPolicy grant) {
    try {
      return Optional.of(issuers.parse(grant.subject()));
    } catch (Failure _) {
      return Optional.empty();
    }
  }

  /** A tenant's issuer reaches only its tenant. Those of a sealed tenant cannot be read. */
  private List<GrantPolicy> grantsReachedBy(Issuer issuer) {
    boolean isSystem = issuer.tenant().isEmpty();
    Stream<Integer> tenants = isSystem
        ? store.state().tenants().keySet().stream()
        : Stream.of("", issuer.tenant()).flatMap(name -> store.tenants().number(name).stream());
    return tenants.filter(store.keys()::isTenantLoaded)
        .flatMap(tenant -> store.policies().activePolicies(tenant).all().stream())
        .flatMap(policy -> GrantPolicy.of(policy).stream()).filter(grant -> isSystem
            || grant.target().tenant().equals(issuer.tenant()) || grant.target().equals(GrantTarget.root("")))
        .toList();
  }
}
