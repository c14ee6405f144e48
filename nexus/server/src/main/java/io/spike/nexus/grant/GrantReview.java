package io.spike.nexus.grant;

import io.spike.api.GrantAccessResponse;
import io.spike.api.access.EscapedIds;
import io.spike.nexus.access.IssuerScopedName;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Failure;
import io.spike.nexus.inspect.access.AccessRules;
import io.spike.nexus.inspect.access.KnownIdentities;
import io.spike.nexus.inspect.query.AuditTrail;
import io.spike.nexus.policy.GrantTarget;
import io.spike.nexus.policy.TimeLimits;
import io.spike.store.policy.GroupGrantee;
import io.spike.store.policy.Literals;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds what would surprise the author of a stored grant: a subject that nobody has used, or that has more access. Thread-safe. */
public record GrantReview(AuditTrail trail, AccessRules rules) {

  private static final int MAX_NAMED = 3;

  /** The grant is stored by now, so an audit index that is not ready only costs these notes. */
  List<String> notesOn(Call call, GrantTarget target, GrantAccessResponse grant) throws Exception {
    try {
      return trail.run(call, (indexReader, view) -> {
        AccessListing listing = new AccessListing(rules, new Targets(rules.store(), call, view), indexReader, target,
            new TargetUses());
        Stream<String> others = listing.ownEntriesOf(grant.subject()).stream()
            .filter(entry -> !(entry.tenant().equals(grant.tenant()) && entry.policy().equals(grant.policy().name())))
            .limit(MAX_NAMED).map(entry -> entry.path().isEmpty()
                ? "the subject also has access there through another administrator's policy"
                : "the subject also has " + entry.level() + " on " + entry.path() + " as " + entry.subject()
                    + TimeLimits.toPeriod(entry.timeLimit()).describe());
        Optional<String> spelling = call.principal().mayAudit(target.tenant())
            ? checkSpelling(call, grant, rules.identities(call, view, indexReader))
            : Optional.empty();
        return Stream.concat(spelling.stream(), others).toList();
      }).value();
    } catch (Failure e) {
      return List.of("the subject's spelling and other access were not checked: " + e.message());
    }
  }

  /** Only a caller who sees all logins can conclude that a name is unused. */
  private static Optional<String> checkSpelling(Call call, GrantAccessResponse grant, KnownIdentities known) {
    String pattern = grant.policy().spiffeIdPattern();
    String subject = Literals.findExact(pattern).map(EscapedIds::toReadable).orElse(pattern);
    if (granteesLike(pattern, known).anyMatch(subject::equals)) {
      return Optional.empty();
    }
    Optional<String> similar = granteesLike(pattern, known).filter(subject::equalsIgnoreCase).findFirst();
    if (similar.isEmpty()) {
      // A role is known to exist, and an address has a check of its own.
      boolean isUnchecked = GroupGrantee.isGroup(subject)
          || grant.subject().matches("(?!role:|spiffe:)[^:]+:[^@]+[:/][^@]+");
      return Optional
          .of((GroupGrantee.isGroup(subject) ? "no member of this group" : "no such workload")
              + " is known to have logged in; check its spelling")
          .filter(_ -> isUnchecked && call.principal().mayAudit(""));
    }
    return Optional.of("letter case matters, and nobody has used this name; did you mean " + similar.get() + "?");
  }

  /** The IDs and groups of the few identities that may have used the name. */
  private static Stream<String> granteesLike(String pattern, KnownIdentities known) {
    return IssuerScopedName.ofGrantee(pattern).map(known::inSimilarGroup)
        .or(() -> Literals.findExact(pattern).map(known::withSimilarId)).orElseGet(Stream::empty)
        .flatMap(identity -> identity.principals().stream()).flatMap(caller -> caller.grantees().stream())
        .map(EscapedIds::toReadable);
  }
}
