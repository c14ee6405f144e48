package io.spike.nexus.grant;

import io.spike.api.GrantAccessRequest;
import io.spike.api.GrantAccessResponse;
import io.spike.api.Issuer;
import io.spike.api.PreviewGrantRequest;
import io.spike.api.RevokeAccessRequest;
import io.spike.api.RevokeAccessResponse;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Failure;
import io.spike.nexus.call.Result;
import io.spike.nexus.inspect.access.AccessRules;
import io.spike.nexus.log.LogReader;
import io.spike.nexus.policy.GrantPolicy;
import io.spike.nexus.policy.GrantTarget;
import io.spike.nexus.policy.Policies;
import io.spike.nexus.policy.TimeLimits;
import io.spike.nexus.policy.TrustedDomains;
import io.spike.nexus.subject.Grantee;
import io.spike.nexus.subject.GranteeResolver;
import io.spike.nexus.subject.SubjectName;
import io.spike.nexus.subject.VisibleIssuers;
import io.spike.store.log.LogPosition;
import io.spike.store.policy.PolicyPeriod;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/** Grants and revokes access, by writing and deleting policies with the caller's own authority. Thread-safe. */
public record Grants(LogReader reader, Policies policies, AccessRules rules, TrustedDomains domains,
    GrantReview review, GrantClock clock) {

  private static final int MAX_DRAFTS = 500;

  private record Stored(String tenant, GrantPolicy grant) {}

  private record Revocation(List<Stored> grants, boolean everGranted) {}

  public Result<GrantAccessResponse> grant(Call call, GrantAccessRequest request) throws Exception {
    Result<GrantPlanner.Plan> planned = readLatest(call, targets -> {
      GrantPlanner.Plan plan = plan(targets, request, List.of());
      // A pilot's first write can create its tenant, whose name it cannot misspell.
      if (call.principal().scope().isEmpty()) {
        targets.requireTenant(plan.target());
      }
      return plan;
    });
    GrantPlanner.Plan plan = planned.value();
    GrantAccessResponse response = plan.response();
    if (!response.obstacle().isEmpty()) {
      throw Failure.badRequest(response.obstacle());
    }
    clock.requireFuture(TimeLimits.toPeriod(plan.draft().timeLimit()));
    LogPosition position = response.changed()
        ? policies.putIn(call, response.tenant(), plan.draft(), OptionalLong.of(plan.replacedVersion()))
        : planned.position();
    for (GrantPolicy superseded : plan.superseded()) {
      position = policies.deleteIn(call, response.tenant(), superseded.policy());
    }
    return new Result<>(new GrantAccessResponse(response.subject(), response.tenant(), response.policy(),
        response.changed(), response.previousLevel(), response.reach(),
        Stream.concat(review.notesOn(call, plan.target(), response).stream(), response.notes().stream()).toList(), "",
        null), position);
  }

  public Result<GrantAccessResponse> preview(Call call, PreviewGrantRequest request) throws Exception {
    return readLatest(call, targets -> plan(targets, request.grant(), request.issuers()).response());
  }

  private GrantPlanner.Plan plan(Targets targets, GrantAccessRequest request, List<Issuer> drafts) throws Exception {
    VisibleIssuers issuers = rules.issuers(targets.call(), targets.view());
    if (drafts.size() > MAX_DRAFTS) {
      throw Failure.badRequest("a preview takes at most " + MAX_DRAFTS + " issuers; apply the issuers first");
    }
    for (Issuer draft : drafts) {
      issuers.assume(draft);
    }
    return new GrantPlanner(targets, issuers, rules.evaluator(targets.view()), domains, clock).plan(request);
  }

  public Result<RevokeAccessResponse> revoke(Call call, RevokeAccessRequest request) throws Exception {
    Result<Revocation> found = readLatest(call, targets -> findGrants(targets, request));
    LogPosition position = found.position();
    List<String> removed = new ArrayList<>();
    for (Stored stored : found.value().grants()) {
      position = policies.deleteIn(call, stored.tenant(), stored.grant().policy());
      removed.add(stored.grant().policy().name());
    }
    return new Result<>(new RevokeAccessResponse(removed, found.value().everGranted(), null), position);
  }

  /** Also finds grants by their names, because the subject's issuer or role may have changed or be gone. */
  private Revocation findGrants(Targets targets, RevokeAccessRequest request) throws Exception {
    GrantTarget target = targets.parse(request.path());
    VisibleIssuers issuers = rules.issuers(targets.call(), targets.view());
    SubjectName subject = issuers.parse(request.subject());
    Optional<Grantee> grantee = new GranteeResolver(issuers, target.tenant()).find(request.subject());
    List<String> tenants = Policies.writableTenants(targets.call(), target.tenant());
    List<Stored> found = tenants.stream().flatMap(tenant -> targets.grantsOn(target, tenant).stream()
        .filter(grant -> subject.isSpelledBy(grant.subject(), String::equals)
            || grantee.filter(each -> each.pattern().equals(grant.grantee()) || each.subject().equals(grant.subject()))
                .isPresent())
        .map(grant -> new Stored(tenant, grant))).toList();
    List<String> names = found.stream().filter(stored -> !stored.grant().period().isStarted())
        .map(stored -> stored.grant().subject())
        .filter(name -> subject.isSpelledBy(name, String::equals)).distinct().toList();
    if (names.size() > 1) {
      throw Failure.badRequest(
          "this name has grants at several issuers; revoke each one that you mean: " + String.join(", ", names));
    }
    if (!found.isEmpty()) {
      return new Revocation(Stream.concat(found.stream(), found.stream().flatMap(stored -> startsOf(targets, stored)))
          .distinct().toList(), true);
    }
    targets.requireTenant(target);
    targets.requireUnambiguous(target);
    List<String> pastNames = Stream.of(GrantPolicy.Kind.values())
        .map(kind -> GrantPolicy.nameOf(kind, grantee.map(Grantee::subject).orElse(request.subject()), target))
        .toList();
    return new Revocation(found, tenants.stream().flatMap(tenant -> targets.view().tenantNumber(tenant).stream())
        .anyMatch(tenant -> pastNames.stream()
            .anyMatch(name -> rules.store().policies().history(tenant, name, 0, 1).isPresent())));
  }

  /** They end with their grant anyway. Deleting them frees their share of the tenant's limit. */
  private static Stream<Stored> startsOf(Targets targets, Stored stored) {
    return targets.grantsOn(stored.grant().target(), stored.tenant()).stream()
        .filter(grant -> grant.period().source() instanceof PolicyPeriod.Source source
            && source.name().equals(stored.grant().policy().name()))
        .map(grant -> new Stored(stored.tenant(), grant));
  }

  private interface Reading<T> {
    T read(Targets targets) throws Exception;
  }

  /** A caller's weaker read consistency must not make a needed write look unnecessary. */
  private <T> Result<T> readLatest(Call call, Reading<T> reading) throws Exception {
    reader.catchUp(call.deadline());
    return reader.read(call, view -> reading.read(new Targets(rules.store(), call, view)));
  }
}
