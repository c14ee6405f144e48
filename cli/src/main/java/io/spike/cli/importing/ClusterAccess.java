package io.spike.cli.importing;

import com.google.re2j.Matcher;
import com.google.re2j.Pattern;
import io.spike.api.AuditGap;
import io.spike.api.RoleGrant;
import io.spike.api.WhoCanAnswer;
import io.spike.store.policy.GroupGrantee;
import io.spike.store.policy.Permission;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Who has one permission on one path here, according to the code that authorizes requests. */
record ClusterAccess(ImportTarget target, List<Holders> holders, List<RoleGrant> roles, String obstacle) {

  /** @param ids null for a group */
  private record Holders(WhoCanAnswer.Admitting policy, @Nullable Pattern ids) {
    boolean include(String spiffeId, Set<String> groups) {
      if (ids == null)
        return groups.contains(policy.pattern()) && List.of("", "id=" + spiffeId).contains(policy.condition());
      Matcher id = ids.matcher(spiffeId);
      return id.find() && (policy.condition().isEmpty() || Stream.of(policy.condition().split(", ", -1))
          .allMatch(condition -> ids.namedGroups().keySet().stream().anyMatch(name -> condition.equals(name + "=" + id.group(name)))));
    }
  }

  static ClusterAccess read(ImportTarget target, String path, Permission permission) {
    WhoCanAnswer answer = target.client().audit().whoCan(target.fullPath(path), permission.wireName());
    // The answer for 'write' also has those who can only delete.
    WhoCanAnswer filter = permission == Permission.WRITE ? target.client().audit().whoCan(target.fullPath(path), Permission.PUT.wireName()) : answer;
    return new ClusterAccess(target,
        answer.patterns().stream().filter(filter.patterns()::contains)
            .map(policy -> new Holders(policy, GroupGrantee.isGroup(policy.pattern()) ? null : Pattern.compile(policy.pattern()))).toList(),
        answer.roles().stream().filter(filter.roles()::contains).toList(),
        answer.gaps().stream().map(AuditGap::message).findFirst().orElse(answer.unavailable()));
  }

  boolean allows(VaultCaller caller, Map<String, String> variables) {
    String issuer = target.qualifiedIssuer(caller.role().method().name());
    Set<String> groups = caller.groups().stream().map(group -> GroupGrantee.of(issuer, group)).collect(Collectors.toSet());
    return (caller.role().login() == null || grantsOf(caller.role()).findAny().isPresent())
        && caller.role().ids().idsWith(variables).stream().allMatch(id -> holders.stream().anyMatch(each -> each.include(id, groups)));
  }

  /** A policy that no import wrote, and that applies to some login of the role, which need not be among the compared callers. */
  Optional<String> findLocalPolicy(VaultCaller caller, Set<String> comparedGroups) {
    return grantsOf(caller.role()).filter(grant -> !comparedGroups.contains(grant.group()) || caller.groups().contains(grant.group()))
        .map(RoleGrant::policy).filter(policy -> !policy.startsWith("policy " + VaultGrant.NAME_PREFIX)).findFirst();
  }

  private Stream<RoleGrant> grantsOf(VaultRole role) {
    return roles.stream().filter(grant -> grant.role().equals(role.name()) && grant.issuer().equals(target.qualifiedIssuer(role.method().name())));
  }
}
