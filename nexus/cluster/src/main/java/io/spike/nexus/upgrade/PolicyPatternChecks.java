package io.spike.nexus.upgrade;

import io.spike.api.UpgradeFinding;
import io.spike.api.text.Printable;
import io.spike.api.text.ShellWord;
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
    boolean writesPolicies = tenant.isEmpty() && policy.writesPoliciesByWildcard();
    if (writesPolicies) {
      explicit = PolicyRepair.withPolicyWrites(explicit);
    }
    findings.accept(new UpgradeFinding("policy-unsafe-pattern", tenant, policy.name(),
        mistakes.stream().map(each -> Printable.line(each.cause() + ": " + each.example() + "."))
            .collect(Collectors.joining("\n"))
            + (tenant.isEmpty()
                ? ""
                : "\nUntil the tenant's pilot repairs it, the finalized cluster accepts no new policy in this tenant.")
            + (narrow.equals(explicit) ? "" : step("For what was probably meant", command(policy, narrow)))
            + step("To keep its access as it is", command(policy, explicit))
            + (writesPolicies ? reviewStep(policy) : "")));
  }

  private void reportWildcard(ActivePolicy policy) {
    findings.accept(new UpgradeFinding("policy-writes-policies", tenant, policy.name(),
        "its wildcard lets its subjects write policies, which ends when the upgrade is finalized." + reviewStep(policy)
            + step("If they must not write policies, then once nothing else is listed",
                "spike operator upgrade finalize --force")
            + step("To let them write " + ReservedPaths.ACL + ", and so give themselves any access",
                command(policy, PolicyRepair.withPolicyWrites(policy.text())))));
  }

  private static String reviewStep(ActivePolicy policy) {
    return step("To review the policies that its subjects have written, which stay in force",
        "spike audit query --policy " + ShellWord.of(policy.name()) + " --operation policy --limit 0");
  }

  /** Puts a command on its own line, so that copying the line runs nothing else. */
  static String step(String purpose, String command) {
    return "\n" + purpose + ", run:\n  " + Printable.line(command);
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
