package io.spike.nexus.grant;

import io.spike.api.AccessEntry;
import io.spike.nexus.call.Call;
import io.spike.nexus.policy.GrantPolicy;
import io.spike.nexus.policy.GrantTarget;
import io.spike.nexus.policy.ScopedPolicyFilter;
import io.spike.nexus.policy.TimeLimits;
import io.spike.nexus.subject.Grantee;
import io.spike.nexus.subject.GranteeResolver;
import io.spike.nexus.subject.VisibleIssuers;
import io.spike.store.policy.ActivePolicy;
import io.spike.store.policy.Literals;
import io.spike.store.policy.PatternForm;
import io.spike.store.policy.Permission;
import io.spike.store.policy.PolicyText;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Describes a policy in plain terms where it has them, with only the details that the caller may see. For one read. */
record PolicyDescriber(Call call, VisibleIssuers issuers) {

  /** As in who-can, a tenant's auditors also see the system policies that apply to it. */
  boolean isVisible(String tenant, ActivePolicy policy) {
    return call.principal().mayAudit(issuers.callerTenant())
        || (tenant.equals(issuers.callerTenant()) && ScopedPolicyFilter.isOwnedByCaller(call, policy.text()));
  }

  AccessEntry describe(String tenant, ActivePolicy policy, Match match, @Nullable Instant lastUsed,
      List<AccessEntry.AccessHolder> holders) {
    if (!isVisible(tenant, policy)) {
      return anonymous(match);
    }
    PolicyText text = policy.text();
    Optional<GrantPolicy> grant = GrantPolicy.of(policy);
    Optional<String> subject = grant.flatMap(this::verifiedGrantee).map(Grantee::subject).or(() -> plainGrantee(text));
    boolean isOwn = issuers.callerTenant().isEmpty() || issuers.callerTenant().equals(tenant);
    String path = grant.map(each -> each.target().toString()).orElseGet(() -> describePaths(tenant, text));
    return new AccessEntry(grant.isPresent() && subject.isPresent() && isOwn ? AccessEntry.GRANT : AccessEntry.POLICY,
        subject.orElse(text.spiffeIdPattern()),
        grant.map(each -> each.level().wire())
            .orElseGet(() -> text.permissions().stream().map(Permission::wireName).collect(Collectors.joining(","))),
        // A system policy's patterns can name other tenants.
        isOwn || grant.isPresent() ? path : "", tenant, policy.name(), match.state(), match.note(), lastUsed,
        holders.stream().filter(holder -> !subject.equals(Optional.of(holder.subject()))).toList(),
        TimeLimits.of(text.period()));
  }

  /** A system policy that only leads to access stays anonymous to a tenant: its name and subject can name other tenants. */
  AccessEntry describe(IndirectAccess.Step step, Match match, List<AccessEntry.AccessHolder> holders) {
    return step.tenant().isEmpty() && !issuers.callerTenant().isEmpty()
        ? anonymous(match)
        : describe(step.tenant(), step.policy(), match, null, holders);
  }

  private static AccessEntry anonymous(Match match) {
    return new AccessEntry(AccessEntry.POLICY, "a policy of another administrator", "", "", "", "", match.state(),
        match.note(), null, List.of(), null);
  }

  /** The login or role for which a grant was made, if it is still the only one with that ID. */
  Optional<Grantee> findOnlyLogin(ActivePolicy policy) {
    return GrantPolicy.of(policy).flatMap(this::verifiedGrantee)
        .filter(grantee -> !grantee.example().login().isEmpty() && Literals.findExact(grantee.pattern()).isPresent());
  }

  /** Empty unless the subject in the grant's name still resolves to its pattern. */
  Optional<Grantee> verifiedGrantee(GrantPolicy grant) {
    return new GranteeResolver(issuers, grant.target().tenant()).find(grant.subject())
        .filter(grantee -> grantee.pattern().equals(grant.grantee()));
  }

  private Optional<String> plainGrantee(PolicyText text) {
    return text.isForGroup()
        ? Optional.of(text.spiffeIdPattern())
        : Literals.findExact(text.spiffeIdPattern()).map(issuers::spellId);
  }

  private static String describePaths(String tenant, PolicyText text) {
    String root = text.form() == PatternForm.FULL ? "" : GrantTarget.root(tenant).toString();
    return Stream.concat(Stream.of(text.pathPattern()), text.excludePatterns().stream())
        .map(pattern -> Literals.findPrefix(pattern).filter(prefix -> (root + prefix).endsWith("/"))
            .or(() -> Literals.findExact(pattern).filter(path -> !path.endsWith("/"))).map(path -> root + path)
            .orElse(root.isEmpty() ? "pattern " + pattern : "pattern " + pattern + " in " + root))
        .collect(Collectors.joining(" except "));
  }
}
