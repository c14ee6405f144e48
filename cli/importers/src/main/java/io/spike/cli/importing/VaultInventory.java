package io.spike.cli.importing;

import io.spike.cli.importing.VaultIdentities.Entity;
import io.spike.cli.importing.VaultIdentities.Group;
import io.spike.cli.importing.acl.PathGlob;
import io.spike.cli.importing.acl.TokenAccess;
import io.spike.cli.importing.acl.TransitAccess;
import io.spike.cli.importing.acl.VaultRule;
import io.spike.cli.line.CommandException;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** What the source has, as far as an import covers it. */
record VaultInventory(VaultScope scope, VaultPolicies policies, VaultIdentities identities,
    List<ConvertedMethod> methods) {
  private static final Set<String> BUILT_IN_ENGINES = Set.of("system", "identity", "cubbyhole", "agent_registry");
  private static final Set<String> BUILT_IN_POLICIES = Set.of("default", "default-ceiling");

  /** The paths of Vault's own {@code default} policy, which concern only the caller's token and entity. */
  private static final Pattern SELF_SERVICE = Pattern.compile("auth/token/(lookup|renew|revoke)-self|cubbyhole/\\*"
      + "|identity/(entity/(id|name)/\\{\\{.*|oidc/provider/\\+/authorize)|sys/(capabilities-self|internal/ui/resultant-acl|renew|leases/(renew|lookup)"
      + "|wrapping/(wrap|lookup|unwrap)|tools/(hash|random)(/\\*)?|control-group/request)");

  /** Paths that every caller can read here. */
  private static final Pattern OPEN_PATHS = Pattern
      .compile("sys/(health|seal-status|leader|mounts|internal/ui/mounts(/.*)?)");

  /** Also reports all that has no equivalent here. */
  static VaultInventory read(VaultListing source, VaultScope scope, IssuerOverrides overrides, ImportTarget target,
      ImportReport report)
      throws IOException, InterruptedException, CommandException {
    VaultPolicies policies = VaultPolicies.read(source, scope, report);
    VaultIdentities identities = scope.isWhole() || !policies.all().isEmpty()
        ? VaultIdentities.read(source)
        : new VaultIdentities(List.of(), List.of(), Set.of(), false);
    VaultInventory inventory = new VaultInventory(scope, policies, identities,
        new VaultLogins(source, scope, policies, identities, target, report).convert(overrides));
    if (scope.isWhole()) {
      source.names("sys/namespaces")
          .forEach(name -> report.skip("namespace " + name,
              "an import covers one namespace; set VAULT_NAMESPACE to import this one"));
      scope.otherMounts().forEach((path, type) -> {
        if (!BUILT_IN_ENGINES.contains(type))
          report.skip("mount " + path, "SPIKE has no " + type + " engine; keep Vault for it");
      });
    }
    inventory.reportPolicies(inventory.reportIdentities(report), report);
    return inventory;
  }

  List<VaultRole> roles() {
    return methods.stream().flatMap(method -> method.roles().stream()).toList();
  }

  /** Returns the policies that some imported login has. */
  private Set<String> reportIdentities(ImportReport report) {
    List<VaultRole> roles = roles();
    Set<String> assigned = roles.stream().flatMap(role -> role.policies().stream())
        .collect(Collectors.toCollection(TreeSet::new));
    for (Entity entity : identities.entities().stream().filter(each -> !each.isDisabled()).toList()) {
      boolean isIdentified = roles.stream().anyMatch(role -> role.variablesOf(entity).isPresent());
      if (isIdentified)
        assigned.addAll(entity.policies());
      if (counts(entity.policies()) && (!isIdentified
          || roles.stream().anyMatch(
              role -> entity.aliasAt(role.method().accessor()).isPresent() && !role.aliasFields().containsKey("name"))))
        report.skip("entity " + entity.name(), "its logins cannot be told from others here, so they lack its policies: "
            + String.join(", ", entity.policies()));
      if (entity.aliases().size() > 1
          && identities.possibleGroupsOf(entity).stream().anyMatch(group -> counts(group.policies())))
        report.skip("groups of entity " + entity.name(),
            "here they apply only to logins through the method that supplies them");
    }
    Predicate<Group> isImported = group -> roles.stream()
        .anyMatch(role -> role.hasGroups() && role.method().accessor().equals(group.accessor()));
    identities.groups().stream().filter(isImported).forEach(group -> assigned.addAll(group.policies()));
    identities.groups().stream().filter(group -> !isImported.test(group) && counts(group.policies()))
        .forEach(group -> report.skip("group " + group.name(),
            group.alias().isEmpty()
                ? "SPIKE has no internal groups; its present members get its policies directly"
                : "no imported role reads the groups of its auth method"));
    return assigned;
  }

  private void reportPolicies(Set<String> assigned, ImportReport report) {
    policies.all().forEach((name, rules) -> {
      if (assigned.contains(name) && scope.isWhole())
        rules.stream().filter(rule -> rule.isGranting() && !isServed(rule))
            .map(VaultRule::toString).reduce((first, second) -> first + "; " + second)
            .ifPresent(unserved -> report.skipRules(name,
                unserved + ": only its access to KV secrets and to encryption with transit keys is imported"));
      else if (!assigned.contains(name) && !BUILT_IN_POLICIES.contains(name) && counts(List.of(name)))
        report.skipUnassignedPolicy(name,
            "no imported role, group or entity has it; if tokens get it directly, give their users a role");
    });
  }

  private boolean isServed(VaultRule rule) {
    PathGlob paths = rule.reach();
    return ((rule.policy().equals("default") || rule.path().endsWith("-self"))
        && SELF_SERVICE.matcher(rule.path()).matches())
        || OPEN_PATHS.matcher(rule.path()).matches() || TokenAccess.serves(rule.path())
        || scope.transitKeys().keySet().stream().anyMatch(mount -> TransitAccess.serves(mount, paths))
        || scope.mounts().stream()
            .anyMatch(mount -> (PathGlob.below(mount.path()).covers(paths) || mount.path().equals(rule.path() + "/"))
                && !(mount.versioned() && rule.path().equals(mount.path() + "config")));
  }

  private boolean counts(Collection<String> policyNames) {
    return scope.isWhole() ? !policyNames.isEmpty() : !policies.rulesInScope(policyNames).isEmpty();
  }
}
