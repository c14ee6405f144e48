package io.spike.nexus.upgrade;

import io.spike.api.Issuer;
import io.spike.api.IssuerWarning;
import io.spike.api.UpgradeFinding;
import io.spike.nexus.access.Scope;
import io.spike.nexus.issuer.CopiedDefaultRoles;
import io.spike.nexus.policy.ScopedPolicyFilter;
import io.spike.store.EventStore;
import io.spike.store.cluster.FeatureLevel;
import io.spike.store.policy.ActivePolicy;
import io.spike.store.policy.PolicyText;
import io.spike.store.transit.TransitAction;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * Finds the policies and issuers of one tenant that an earlier release stored, and that are unsafe or that this release
 * treats differently. Add a rule for each such upgrade note in the changelog.
 *
 * @param level the log's feature level, which shows the release that the upgrade started from
 */
record UpgradeRules(String tenant, int level, Consumer<UpgradeFinding> findings) {

  private static final Set<String> UNSAFE_ISSUER_WARNINGS = Set.of(IssuerWarning.OPEN_TO_OUTSIDERS,
      IssuerWarning.COPIED_DEFAULT_ROLE);
  /** What the scope check before 0.2.0 read differently from RE2: a count such as {00}, or a range that ends in '['. */
  private static final Pattern MISREAD_SYNTAX = Pattern.compile("\\{(\\d+,)?0\\d|\\[\\^?]?[^]]*-\\[");

  /** The scope of the pilot who wrote a policy; empty if a superuser wrote or imported it. */
  static Optional<Scope> writerScope(EventStore store, ActivePolicy policy) {
    return store.history().descriptor(policy.sequence()).flatMap(written -> Scope.ofAuditRule(written.policy()));
  }

  void checkPolicy(ActivePolicy policy, Optional<Scope> writerScope) {
    PolicyText text = policy.text();
    if (writerScope.isPresent() && ScopedPolicyFilter.escapes(writerScope.get(), text)) {
      add("policy-outside-scope", policy.name(), "the pilot of " + writerScope.get().path()
          + " wrote it, and it grants access outside that scope, so the upgrade deletes it; to keep the access inside"
          + " the scope, correct it first");
    } else if (writerScope.isPresent() && !ScopedPolicyFilter.isInside(writerScope.get(), text)) {
      add("policy-outside-scope", policy.name(), "the pilot of " + writerScope.get().path()
          + " wrote it, and it may grant access outside that scope; the tenant's pilot should delete or correct it");
    } else if (writerScope.isEmpty() && !tenant.isEmpty() && MISREAD_SYNTAX.matcher(text.pathPattern()).find()) {
      add("policy-outside-scope", policy.name(), "its path pattern has syntax with which a scope's pilot could reach"
          + " outside that scope, and its author is unknown after an import; the tenant's pilot should review and rewrite it");
    }
    if (level >= FeatureLevel.TRANSIT_KEYS && text.losesReservedAccess()) {
      findings.accept(UpgradeFinding.withoutHold("policy-loses-access", tenant, policy.name(),
          "in 0.2.0, the alternatives of its path pattern that do not spell out "
              + TransitAction.PREFIX
              + " also granted transit keys; name each key that is needed in a separate policy"));
    }
  }

  void checkIssuer(Issuer issuer, List<IssuerWarning> warnings) {
    Optional<String> original = CopiedDefaultRoles.equalOriginalOf(issuer)
        .filter(_ -> level < FeatureLevel.UPGRADE_REPAIRS);
    for (IssuerWarning warning : warnings) {
      if (warning.rule().equals(IssuerWarning.COPIED_DEFAULT_ROLE) && original.isPresent()) {
        findings.accept(UpgradeFinding.withoutHold("issuer-" + warning.rule(), tenant, issuer.name(),
            "the upgrade replaces the role 'default' with role '" + original.get() + "', which it was copied from;"
                + " clients that name no role then log in again. Clients that name the role 'default' must name '"
                + original.get() + "' instead"));
      } else if (UNSAFE_ISSUER_WARNINGS.contains(warning.rule())) {
        add("issuer-" + warning.rule(), issuer.name(), warning.text());
      }
    }
  }

  /** @param sources the issuers whose blocks do not hold at this one yet */
  void checkBlocks(Issuer issuer, List<String> sources) {
    if (!sources.isEmpty()) {
      findings.accept(UpgradeFinding.withoutHold("issuer-inherits-blocks", tenant, issuer.name(),
          "the upgrade extends the earlier blocks of " + String.join(", ", sources) + " to this issuer; if one of those"
              + " people must keep access, run 'spike auth unblock' first"));
    }
  }

  private void add(String rule, String name, String text) {
    findings.accept(new UpgradeFinding(rule, tenant, name, text));
  }
}
