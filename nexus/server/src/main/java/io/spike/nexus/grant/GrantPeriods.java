package io.spike.nexus.grant;

import io.spike.api.GrantAccessRequest;
import io.spike.api.TimeLimit;
import io.spike.nexus.call.Failure;
import io.spike.nexus.policy.GrantPolicy;
import io.spike.nexus.policy.LimitRemoval;
import io.spike.nexus.policy.TimeLimits;
import io.spike.store.policy.ActivePolicy;
import io.spike.store.policy.PolicyPeriod;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The rules between a new grant and the subject's grants of other kinds on the same path.
 *
 * @param others those grants, without started access
 */
record GrantPeriods(List<GrantPolicy> others) {

  /** The request's limit, with its end as an absolute time; null for a permanent grant. */
  static @Nullable TimeLimit resolve(GrantAccessRequest request, Instant now) throws Failure {
    if (!request.isLimited()) {
      return null;
    }
    TimeLimit limit = Objects.requireNonNullElse(request.timeLimit(), new TimeLimit(null, 0, ""));
    String error = TimeLimits.durationError("forSeconds", request.forSeconds());
    if (error != null) {
      throw Failure.badRequest(error);
    }
    if (request.forSeconds() != 0 && limit.until() != null) {
      throw Failure.badRequest("a grant has either a duration or an end; send only one of forSeconds and until");
    }
    Instant until = request.forSeconds() == 0 ? limit.until() : now.plusSeconds(request.forSeconds());
    TimeLimit resolved = new TimeLimit(until == null ? null : until.truncatedTo(ChronoUnit.SECONDS),
        limit.onDemandSeconds(), limit.reason());
    error = TimeLimits.validationError(resolved);
    if (error != null) {
      throw Failure.badRequest(error);
    }
    return resolved;
  }

  /**
   * Why the grant would mislead its author; empty if it would not.
   *
   * @param replaced the subject's grant of the same kind
   */
  Optional<String> findObstacle(ActivePolicy policy, Optional<GrantPolicy> replaced, boolean saysPermanent) {
    Optional<GrantPolicy> wider = others.stream()
        .filter(grant -> policy.text().period().isLimited() && grant.policy().covers(policy.text())).findFirst();
    if (wider.isPresent()) {
      PolicyPeriod period = wider.get().period();
      return Optional.of("the subject is " + wider.get().level().wire() + " there"
          + (period.isLimited() ? period.describe() : " permanently")
          + ", and this grant would not change that; run 'spike access revoke' first");
    }
    return saysPermanent
        ? Optional.empty()
        : LimitRemoval.find(policy, replaced.map(GrantPolicy::policy),
            others.stream().map(GrantPolicy::policy).toList());
  }

  /** The grants whose ends would only mislead once this permanent one is stored. */
  List<GrantPolicy> findSuperseded(ActivePolicy policy) {
    return policy.text().period().isLimited()
        ? List.of()
        : others.stream().filter(grant -> policy.covers(grant.policy().text())).toList();
  }
}
