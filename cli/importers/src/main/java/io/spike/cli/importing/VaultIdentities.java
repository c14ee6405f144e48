package io.spike.cli.importing;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The source's entities and groups.
 *
 * @param mfaMethods the accessors and types of the auth methods at which some login needs a second factor
 * @param isComplete false if the token may not read them all
 */
record VaultIdentities(List<Entity> entities, List<Group> groups, Set<String> mfaMethods, boolean isComplete) {
  private static final String ACCESSOR = "mount_accessor";

  /** @param policies its own, and those of its internal groups */
  record Entity(String id, VaultFields fields, List<VaultFields> aliases, Set<String> policies) {
    String name() {
      return fields.text("name");
    }

    boolean isDisabled() {
      return fields.isTrue("disabled");
    }

    Optional<VaultFields> aliasAt(String accessor) {
      return aliases.stream().filter(alias -> alias.text(ACCESSOR).equals(accessor)).findFirst();
    }
  }

  /**
   * A group. Only an external one has an accessor and an alias.
   *
   * @param alias its name at the provider
   * @param policies its own, and those of the groups that it is a member of
   */
  record Group(String name, String accessor, String alias, Set<String> policies) {}

  static VaultIdentities read(VaultListing source) throws IOException, InterruptedException {
    SortedMap<String, VaultFields> groupsById = source.objects("identity/group/id");
    List<Group> groups = new ArrayList<>();
    Map<String, Set<String>> inherited = new HashMap<>();
    groupsById.forEach((id, fields) -> {
      Set<String> policies = withAncestors(id, groupsById).stream()
          .flatMap(each -> VaultPolicies.assignedTo(groupsById.getOrDefault(each, VaultFields.NONE)).stream())
          .collect(Collectors.toCollection(TreeSet::new));
      groups.add(new Group(fields.text("name"), fields.object("alias").text(ACCESSOR),
          fields.object("alias").text("name"), policies));
      // The members of an external group are only those of the latest logins.
      if (!fields.text("type").equals("external"))
        fields.texts("member_entity_ids")
            .forEach(member -> inherited.computeIfAbsent(member, _ -> new TreeSet<>()).addAll(policies));
    });
    List<Entity> entities = new ArrayList<>();
    source.objects("identity/entity/id").forEach((id, fields) -> {
      Set<String> policies = VaultPolicies.assignedTo(fields);
      policies.addAll(inherited.getOrDefault(id, Set.of()));
      entities.add(new Entity(id, fields, fields.objects("aliases"), policies));
    });
    groups.sort(Comparator.comparing(Group::name));
    return new VaultIdentities(entities, groups, readMfaMethods(source, entities, groupsById),
        source.isComplete("identity/"));
  }

  private static Set<String> readMfaMethods(VaultListing source, List<Entity> entities,
      Map<String, VaultFields> groupsById)
      throws IOException, InterruptedException {
    Set<String> methods = new HashSet<>();
    for (VaultFields enforcement : source.objects("identity/mfa/login-enforcement").values()) {
      methods.addAll(enforcement.texts("auth_method_accessors"));
      methods.addAll(enforcement.texts("auth_method_types"));
      Set<String> entityIds = new HashSet<>(enforcement.texts("identity_entity_ids"));
      groupsById.forEach((id, group) -> {
        if (!Collections.disjoint(withAncestors(id, groupsById), enforcement.texts("identity_group_ids"))) {
          methods.addAll(group.object("alias").texts(ACCESSOR));
          entityIds.addAll(group.texts("member_entity_ids"));
        }
      });
      entities.stream().filter(entity -> entityIds.contains(entity.id)).flatMap(entity -> entity.aliases.stream())
          .forEach(alias -> methods.add(alias.text(ACCESSOR)));
    }
    return methods;
  }

  private static Set<String> withAncestors(String groupId, Map<String, VaultFields> groupsById) {
    Set<String> ids = new HashSet<>(Set.of(groupId));
    Deque<String> pending = new ArrayDeque<>(ids);
    while (!pending.isEmpty()) {
      groupsById.getOrDefault(pending.pop(), VaultFields.NONE).texts("parent_group_ids").stream().filter(ids::add)
          .forEach(pending::push);
    }
    return ids;
  }

  List<Entity> entitiesAt(String accessor) {
    return entities.stream().filter(entity -> entity.aliasAt(accessor).isPresent()).toList();
  }

  /** The enabled entities whose logins through this role have their own SPIFFE IDs. */
  List<Entity> identifiedBy(VaultRole role) {
    return entities.stream().filter(entity -> !entity.isDisabled() && role.variablesOf(entity).isPresent()).toList();
  }

  List<Group> groupsAt(String accessor) {
    return groups.stream().filter(group -> !group.alias.isEmpty() && group.accessor.equals(accessor)).toList();
  }

  /** The external groups that a login through any of its aliases can give to all its tokens. */
  List<Group> possibleGroupsOf(Entity entity) {
    return groups.stream().filter(group -> entity.aliasAt(group.accessor).isPresent()).toList();
  }

  List<VaultFields> disabledAliasesAt(String accessor) {
    return entities.stream().filter(Entity::isDisabled).flatMap(entity -> entity.aliasAt(accessor).stream()).toList();
  }
}
