package io.spike.nexus.policy;

import io.spike.api.access.AccessLevel;
import io.spike.api.access.EscapedIds;
import io.spike.api.text.ShellWord;
import io.spike.store.EventStore;
import io.spike.store.policy.ActivePolicy;
import io.spike.store.policy.Permission;
import io.spike.store.policy.PolicyLint;
import io.spike.store.policy.PolicyRisks;
import io.spike.store.policy.PolicyText;
import io.spike.store.policy.ReservedPaths;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Turns {@link PolicyRisks} into lint findings that name the grant to use instead. */
record RiskFindings(EventStore store, Set<String> trustDomains) {

  List<PolicyLint.Finding> of(String tenant, ActivePolicy policy, String reportedName) {
    return PolicyRisks.of(tenant, policy, trustDomains).stream()
        .map(risk -> new PolicyLint.Finding(reportedName, risk.rule(), risk.text(),
            risk.example() + advice(risk, policy.text()), risk.field()))
        .toList();
  }

  /** Adds the risks of a policy. They replace the advice to add anchors, which would leave a glob as wide as it was. */
  void addTo(List<PolicyLint.Finding> findings, String tenant, ActivePolicy policy) {
    for (PolicyLint.Finding risk : of(tenant, policy, policy.name())) {
      if (risk.rule() == PolicyLint.Rule.INEFFECTIVE_EXCLUSION) {
        // PolicyLint reports it.
        continue;
      }
      OptionalInt unanchored = IntStream.range(0, findings.size())
          .filter(
              i -> findings.get(i).rule() == PolicyLint.Rule.UNANCHORED && findings.get(i).field().equals(risk.field()))
          .findFirst();
      if (unanchored.isPresent() && risk.rule() == PolicyLint.Rule.UNANCHORED) {
        findings.set(unanchored.getAsInt(), new PolicyLint.Finding(risk.policy(), risk.rule(),
            findings.get(unanchored.getAsInt()).text(), risk.advice(), risk.field()));
      } else if (unanchored.isPresent() && risk.rule() == PolicyLint.Rule.GLOB) {
        findings.set(unanchored.getAsInt(), risk);
      } else {
        findings.add(risk);
      }
    }
  }

  private String advice(PolicyRisks.Risk risk, PolicyText text) {
    if (risk.path().contains("spike/system/") || ReservedPaths.isSecretIds(risk.path()) || text.hasExclusions()) {
      return "";
    }
    String secret = risk.path().replaceFirst("/$", "");
    boolean isSecret = !secret.isEmpty()
        && store.secrets().firstPath(secret, secret, store.state()).equals(Optional.of(secret))
        && store.secrets().firstPath(secret + "/", secret + "/", store.state()).isEmpty();
    AccessLevel level = GrantTarget.root("").levels().stream()
        .filter(each -> text.permissions().stream()
            .allMatch(needed -> each.permissions().stream()
                .anyMatch(word -> Permission.ofWireName(word).orElseThrow().includes(needed))))
        .findFirst().orElse(AccessLevel.OWNER);
    String added = level.permissions().stream()
        .filter(word -> !word.equals("list") && !text.permits(Permission.ofWireName(word).orElseThrow()))
        .collect(Collectors.joining(", "));
    // A level that can read must not be suggested for a policy that withholds the values.
    return !text.permits(Permission.GET) && level != AccessLevel.PROPOSER
        ? ""
        : "; in place of this policy, use: spike access grant "
            + (risk.subject().isEmpty() ? "SUBJECT" : ShellWord.of(EscapedIds.toReadable(risk.subject()))) + " "
            + (risk.path().isEmpty() ? "FOLDER/" : ShellWord.of(isSecret ? secret : risk.path())) + " --as "
            + level.wire() + (added.isEmpty() ? "" : " (which also allows " + added + ")");
  }
}
