package io.spike.cli.importing;

import io.spike.cli.importing.VaultIdentities.Entity;
import io.spike.cli.importing.VaultIdentities.Group;
import io.spike.cli.importing.acl.VaultAcl;
import io.spike.cli.importing.acl.VaultRule;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A kind of login whose access is compared.
 *
 * @param entity null for a login that Vault has not seen
 * @param groups its external groups, by their names at the provider
 * @param rules of {@code policies}
 * @param others the variables of the entities, which are callers of their own
 */
record VaultCaller(String title, VaultRole role, @Nullable Entity entity, Set<String> groups, Set<String> policies,
    List<VaultRule> rules, Set<Map<String, String>> others) {

  /** Each role by itself, with each group, with all groups, and as each entity that differs from the others. */
  static List<VaultCaller> allOf(VaultInventory inventory, Predicate<VaultRole> isImported) {
    List<VaultCaller> callers = new ArrayList<>();
    for (VaultRole role : inventory.roles().stream().filter(isImported).toList()) {
      List<Entity> entities = inventory.identities().identifiedBy(role);
      VaultCaller alone = of(inventory, "", role,
          role.hasOneEntity() && !entities.isEmpty() ? entities.getFirst() : null, List.of());
      callers.add(alone);
      List<Group> groups = role.hasGroups() ? inventory.identities().groupsAt(role.method().accessor()) : List.of();
      groups.forEach(group -> callers.add(of(inventory, " with group " + group.name(), role, null, List.of(group))));
      if (groups.size() > 1)
        callers.add(of(inventory, " with all groups", role, null, groups));
      entities.stream().filter(entity -> !role.hasOneEntity() && (alone.hasTemplates() || !entity.policies().isEmpty()))
          .forEach(entity -> callers.add(of(inventory, " as entity " + entity.name(), role, entity, List.of())));
    }
    return callers;
  }

  private static VaultCaller of(VaultInventory inventory, String detail, VaultRole role, @Nullable Entity entity,
      List<Group> groups) {
    Set<String> policies = new TreeSet<>(role.policies());
    policies.addAll(entity == null ? Set.of() : entity.policies());
    groups.forEach(group -> policies.addAll(group.policies()));
    return new VaultCaller("role " + role.fullName() + detail, role, entity,
        groups.stream().map(Group::alias).collect(Collectors.toSet()),
        policies, inventory.policies().rulesInScope(policies),
        entity != null
            ? Set.of()
            : inventory.identities().identifiedBy(role).stream().flatMap(each -> role.variablesOf(each).stream())
                .collect(Collectors.toSet()));
  }

  boolean hasTemplates() {
    return rules.stream().anyMatch(rule -> !rule.templates().isEmpty());
  }

  /** The values of its variables that are worth trying on a path: one that no path has, and each of its segments. */
  List<Map<String, String>> variablesFor(String path) {
    Map<String, String> known = entity == null ? Map.of() : role.variablesOf(entity).orElseThrow();
    List<Map<String, String>> combinations = List.of(known);
    for (String variable : hasTemplates()
        ? new TemplateValues(role, entity, known, true).variablesIn(rules)
        : Set.<String>of()) {
      combinations = combinations.stream()
          .flatMap(values -> Stream.of((path + "/" + RoleIds.OTHER_VALUE).split("/", -1)).distinct()
              .filter(CapturedValues.neededBy(role)::includes).map(segment -> {
                Map<String, String> more = new TreeMap<>(values);
                more.put(variable, segment);
                return more;
              }))
          .toList();
    }
    return combinations.stream().filter(values -> values.isEmpty()
        || others.stream().noneMatch(other -> values.entrySet().containsAll(other.entrySet()))).toList();
  }

  VaultAcl acl(Map<String, String> variables) {
    return new VaultAcl(new TemplateValues(role, entity, variables, false).resolve(rules), List.of());
  }
}
