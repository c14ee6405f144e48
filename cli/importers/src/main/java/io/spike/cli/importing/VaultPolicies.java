package io.spike.cli.importing;

import io.spike.cli.importing.acl.VaultRule;
import java.io.IOException;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The source's ACL policies.
 *
 * @param inScope of each policy, the rules that reach an imported mount
 */
record VaultPolicies(SortedMap<String, List<VaultRule>> all, Map<String, List<VaultRule>> inScope) {
  static final String PATH = "sys/policies/acl";

  /** Fields of a policy that do not restrict it. Any other field, such as OpenBao's {@code expiration}, may. */
  private static final Set<String> NON_RESTRICTING_FIELDS = Set.of("name", "policy", "rules", "version", "modified",
      "cas_required");

  static VaultPolicies read(VaultListing source, VaultScope scope, ImportReport report)
      throws IOException, InterruptedException {
    VaultPolicies policies = new VaultPolicies(new TreeMap<>(), new HashMap<>());
    for (String name : source.names(PATH).stream().filter(each -> !each.equals("root")).toList()) {
      VaultFields policy = source.fields(PATH + "/" + name);
      List<VaultRule> rules = policy.isEmpty()
          ? List.of(VaultRule.unreadable(name))
          : VaultRule.parse(name, policy.text("policy"));
      List<String> conditions = policy.findConditions(NON_RESTRICTING_FIELDS::contains);
      if (rules.contains(VaultRule.unreadable(name))) {
        report.skip("policy " + name, "its text cannot be read or parsed, so whoever has it gets no access");
      } else if (!conditions.isEmpty()) {
        report.skip("policy " + name,
            "it sets " + String.join(", ", conditions) + ", which SPIKE policies do not support");
        rules = rules.stream().map(VaultRule::asConditional).toList();
      }
      policies.all.put(name, rules);
      policies.inScope.put(name, rules.stream().filter(scope::isReachedBy).toList());
    }
    return policies;
  }

  /** The names of the policies of a role, a group or an entity, as Vault looks them up. */
  static Set<String> assignedTo(VaultFields holder) {
    return Stream.of("token_policies", "policies").flatMap(field -> holder.texts(field).stream())
        .map(name -> name.strip().toLowerCase(Locale.ROOT)).collect(Collectors.toCollection(TreeSet::new));
  }

  static Set<String> ofRole(VaultFields role) {
    Set<String> names = assignedTo(role);
    if (!role.isTrue("token_no_default_policy"))
      names.add("default");
    return names;
  }

  List<VaultRule> rulesInScope(Collection<String> names) {
    return names.stream().flatMap(name -> inScope.getOrDefault(name, List.of()).stream()).toList();
  }

  boolean usesTemplate(Collection<String> names, String template) {
    return names.stream().flatMap(name -> all.getOrDefault(name, List.of()).stream())
        .anyMatch(rule -> rule.templates().contains(template));
  }
}
