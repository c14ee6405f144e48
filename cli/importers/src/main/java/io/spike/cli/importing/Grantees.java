package io.spike.cli.importing;

import io.spike.cli.importing.VaultIdentities.Entity;
import io.spike.cli.importing.VaultIdentities.Group;
import io.spike.cli.importing.acl.AclRule;
import io.spike.cli.importing.acl.VaultAcl;
import io.spike.cli.importing.acl.VaultRule;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds which of the source's rules the logins of a method have, and which they may have besides. */
record Grantees(VaultPolicies policies, VaultIdentities identities, ImportTarget target, ImportReport report,
    Function<VaultRole, CapturedValues> captures) {

  /** A parent precedes its children. */
  List<Grantee> of(ConvertedMethod method) {
    List<Grantee> grantees = new ArrayList<>();
    method.roles().forEach(role -> grantees.addAll(ofRole(role)));
    List<VaultRole> roles = method.roles().stream().filter(VaultRole::hasGroups).toList();
    if (!roles.isEmpty()) {
      List<AclRule> optional = roles.stream().flatMap(role -> possibleRules(role, false).stream()).distinct().toList();
      identities.groupsAt(method.source().accessor()).forEach(group -> grantees.add(ofGroup(group, roles, optional)));
    }
    return grantees;
  }

  private List<Grantee> ofRole(VaultRole role) {
    String title = "role " + role.fullName();
    List<Entity> entities = identities.identifiedBy(role);
    if (role.hasOneEntity() && !entities.isEmpty())
      return List.of(ofEntity(role, entities.getFirst(), role.fullName(), title, null));
    List<VaultRule> rules = policies.rulesInScope(role.policies());
    List<Grantee> grantees = new ArrayList<>();
    TemplateValues values = new TemplateValues(role, null, Map.of(), true);
    // Only Kubernetes guarantees values that a policy can compare with a path.
    boolean hasOtherValues = !values.variablesIn(rules).isEmpty() && !role.method().type().equals("kubernetes");
    if (hasOtherValues)
      grantees.add(
          grantee(role.fullName(), "other logins of " + title, new TemplateValues(role, null, Map.of(), false), rules,
              possibleRules(role, false), null));
    Grantee all = grantee(role.fullName(), title, values, rules, possibleRules(role, true),
        hasOtherValues ? grantees.getFirst() : null);
    grantees.add(all);
    for (Entity entity : entities) {
      Map<String, String> variables = role.variablesOf(entity).orElseThrow();
      boolean isAmongAll = !hasOtherValues
          || variables.values().stream().allMatch(captures.apply(role)::includes);
      if (!isAmongAll || !rulesOf(role, entity).equals(rules)
          || rules.stream().anyMatch(rule -> needsEntity(role, rule)))
        grantees.add(ofEntity(role, entity,
            role.fullName() + "/" + entity.aliasAt(role.method().accessor()).orElseThrow().text("name"),
            "entity " + entity.name() + " in " + title, isAmongAll ? all : grantees.getFirst()));
    }
    reportTemplates(role, rules, hasOtherValues);
    return grantees;
  }

  private void reportTemplates(VaultRole role, List<VaultRule> rules, boolean hasOtherValues) {
    TemplateValues values = new TemplateValues(role, null, Map.of(), true);
    for (VaultRule rule : rules) {
      String what = "template of role " + role.fullName();
      if (needsEntity(role, rule) && rule.isGranting())
        report.skip(what, rule + (role.aliasFields().containsKey("name")
            ? " applies only to the entities that Vault has now"
            : " does not apply, because a login here does not show its entity"));
      else if (hasOtherValues && !values.variablesIn(List.of(rule)).isEmpty())
        report.skip(what, rule
            + " is exact only for values of " + captures.apply(role).description
            + ", and for user names that Vault has seen; other logins get less");
    }
  }

  private static boolean needsEntity(VaultRole role, VaultRule rule) {
    return new TemplateValues(role, null, Map.of(), true).resolve(List.of(rule)).isEmpty();
  }

  private List<VaultRule> rulesOf(VaultRole role, Entity entity) {
    return policies
        .rulesInScope(Stream.concat(role.policies().stream(), entity.policies().stream()).distinct().toList());
  }

  private Grantee ofEntity(VaultRole role, Entity entity, String name, String title, @Nullable Grantee parent) {
    Map<String, String> variables = role.variablesOf(entity).orElseThrow();
    return grantee(name, title, new TemplateValues(role, entity, variables, true), rulesOf(role, entity),
        groupRules(new TemplateValues(role, entity, variables, false), identities.possibleGroupsOf(entity)), parent);
  }

  private Grantee grantee(String name, String title, TemplateValues values, List<VaultRule> rules,
      List<AclRule> optional,
      @Nullable Grantee parent) {
    return new Grantee(name, title,
        values.role().ids().pattern(values.variables(), values.variablesIn(rules), captures.apply(values.role())),
        new VaultAcl(values.resolve(rules), optional), List.of(values.role()), parent);
  }

  /** A group's policy cannot refer to its caller. */
  private Grantee ofGroup(Group group, List<VaultRole> roles, List<AclRule> optional) {
    String method = roles.getFirst().method().name();
    List<VaultRule> rules = policies.rulesInScope(group.policies());
    rules.stream().filter(rule -> rule.isGranting() && !rule.templates().isEmpty()).forEach(rule -> report
        .skip("template of group " + group.name(),
            rule + " does not apply; assign policy " + rule.policy() + " to a role instead"));
    return new Grantee(method + ":" + group.alias(), "group " + group.name(),
        target.groupGrantee(method, group.alias()),
        new VaultAcl(rules.stream().flatMap(rule -> rule.resolve(_ -> Optional.empty()).stream()).toList(), optional),
        roles, null);
  }

  /** Every rule that some token of the role has. */
  private List<AclRule> possibleRules(VaultRole role, boolean keepsVariables) {
    List<VaultRule> own = policies.rulesInScope(role.policies());
    Set<AclRule> rules = new LinkedHashSet<>(new TemplateValues(role, null, Map.of(), keepsVariables).resolve(own));
    List<Group> groups = identities.groupsAt(role.method().accessor());
    rules.addAll(groupRules(new TemplateValues(role, null, Map.of(), false), groups));
    List<VaultRule> byEntity = Stream
        .concat(own.stream(), groups.stream().flatMap(group -> policies.rulesInScope(group.policies()).stream()))
        .filter(rule -> needsEntity(role, rule)).distinct().toList();
    for (Entity entity : role.hasOneEntity() ? List.<Entity>of() : identities.entitiesAt(role.method().accessor())) {
      TemplateValues values = new TemplateValues(role, entity, role.variablesOf(entity).orElse(Map.of()), false);
      rules.addAll(values.resolve(byEntity));
      rules.addAll(values.resolve(policies.rulesInScope(entity.policies())));
      if (entity.aliases().size() > 1)
        rules.addAll(groupRules(values, identities.possibleGroupsOf(entity)));
    }
    return List.copyOf(rules);
  }

  /** Without the source's identities, any token may have any policy. */
  private List<AclRule> groupRules(TemplateValues values, List<Group> groups) {
    return identities.isComplete()
        ? values.resolve(
            policies.rulesInScope(groups.stream().flatMap(group -> group.policies().stream()).distinct().toList()))
        : policies.rulesInScope(policies.all().keySet()).stream()
            .flatMap(rule -> rule.resolve(_ -> Optional.of(VaultRule.UNKNOWN)).stream()).toList();
  }
}
