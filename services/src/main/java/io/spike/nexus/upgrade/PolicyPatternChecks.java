package io.spike.nexus.upgrade;

import io.spike.api.ShellWord;
import io.spike.api.UpgradeFinding;
import io.spike.store.policy.ActivePolicy;
import io.spike.store.policy.PatternMistake;
import io.spike.store.policy.Permission;
import io.spike.store.policy.PolicyRepair;
import io.spike.store.policy.PolicyText;
import io.spike.store.policy.ReservedPaths;
import java.util.Collection;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Finds the stored policies whose patterns a new policy could not have, and those that write policies through a wildcard.
 *
 * @param tenant the tenant whose policies are checked; empty for the system tenant
 */
record PolicyPatternChecks(String tenant, Consumer<UpgradeFinding> findings) {

  void check(Collection<ActivePolicy> policies) {
    for (ActivePolicy policy : policies) {
      if (!policy.mistakes(tenant).isEmpty()) {
        reportMistakes(policy);
      } else if (tenant.isEmpty() && policy.writesPoliciesByWildcard()) {
        reportWildcard(policy);
      }
    }
  }

  private void reportMistakes(ActivePolicy policy) {
    List<PatternMistake> mistakes = policy.mistakes(tenant);
    PolicyText narrow = PolicyRepair.narrow(tenant, policy.text());
    PolicyText explicit = PolicyRepair.explicit(tenant, policy.text());
    if (tenant.isEmpty() && policy.writesPoliciesByWildcard()) {
      explicit = PolicyRepair.withPolicyWrites(explicit);
    }
    findings.accept(new UpgradeFinding("policy-unsafe-pattern", tenant, policy.name(),
        mistakes.stream().map(each -> each.cause() + ": " + each.example()).collect(Collectors.joining("; "))
            + (tenant.isEmpty()
                ? ""
                : ". Until the tenant's pilot repairs it, the finalized cluster accepts no new policy in this tenant")
            + ". To keep its access as it is, run: " + command(policy, explicit)
            + (narrow.equals(explicit) ? "" : "  # or, for what was probably meant: " + command(policy, narrow))));
  }

  private void reportWildcard(ActivePolicy policy) {
    findings.accept(new UpgradeFinding("policy-writes-policies", tenant, policy.name(),
        "its wildcard lets its holders write policies, which ends when the upgrade is finalized. If they must not, run "
            + "'spike operator upgrade finalize --force' once nothing else is listed"
            + ". To let them write " + ReservedPaths.ACL + ", and so give themselves any access, run: "
            + command(policy, PolicyRepair.withPolicyWrites(policy.text()))));
  }

  /** Names the tenant, because a superuser would otherwise store a system policy. */
  private String command(ActivePolicy policy, PolicyText text) {
    String grantee = text.spiffeIdPattern();
    return "spike policy apply --name " + ShellWord.of(policy.name())
        + (tenant.isEmpty() ? "" : " --tenant " + ShellWord.of(tenant))
        + (text.isForGroup()
            ? " --group " + ShellWord.of(grantee.substring(grantee.indexOf(':') + 1))
            : " --spiffe-id-pattern " + ShellWord.of(grantee))
        + " --path-pattern " + ShellWord.of(text.pathPattern())
        + text.excludePatterns().stream().map(each -> " --exclude-pattern " + ShellWord.of(each))
            .collect(Collectors.joining())
        + " --permissions " + text.permissions().stream().map(Permission::wireName).collect(Collectors.joining(","))
        + (text.excludePatterns().containsAll(policy.text().excludePatterns()) ? "" : " --yes");
  }
}
