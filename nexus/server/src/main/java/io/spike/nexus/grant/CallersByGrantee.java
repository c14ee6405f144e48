package io.spike.nexus.grant;

import io.spike.nexus.access.Principal;
import io.spike.store.policy.ActivePolicy;
import io.spike.store.policy.Literals;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the callers that a policy names. Most policies name one ID or group, and need no test of every caller. */
final class CallersByGrantee {

  private final List<Principal> callers;
  private final Map<String, List<Principal>> byGrantee = new HashMap<>();

  CallersByGrantee(List<Principal> callers) {
    this.callers = callers;
    callers.forEach(caller -> caller.grantees().stream().distinct()
        .forEach(grantee -> byGrantee.computeIfAbsent(grantee, _ -> new ArrayList<>()).add(caller)));
  }

  Stream<Principal> all() {
    return callers.stream();
  }

  Stream<Principal> matching(ActivePolicy policy) {
    String pattern = policy.text().spiffeIdPattern();
    return (policy.text().isForGroup() ? Optional.of(pattern) : Literals.findExact(pattern))
        .map(grantee -> byGrantee.getOrDefault(grantee, List.of())).orElse(callers).stream()
        .filter(
            caller -> caller.isAuthorizedByPolicies() && caller.grantees().stream().anyMatch(policy::matchesCaller));
  }
}
