package io.spike.cli.importing;

import com.google.re2j.Matcher;
import com.google.re2j.Pattern;
import io.spike.api.AuditGap;
import io.spike.api.RoleGrant;
import io.spike.api.WhoCanAnswer;
import io.spike.cli.config.kind.PolicyFields;
import io.spike.cli.importing.acl.Permission;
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
    /** For an example in which {@link RoleIds#OTHER_VALUE} is a wildcard. True unless the two begin differently. */
    boolean mayInclude(String example) {
      if (ids == null || !example.contains(RoleIds.OTHER_VALUE))
        return include(example, Set.of());
      String start = example.substring(0, example.indexOf(RoleIds.OTHER_VALUE));
      String literal = policy.pattern().contains("|")
          ? ""
          : policy.pattern().replaceFirst("^\\^?((?:[\\w:/-]|\\\\\\.)*)(?![*?{]).*", "$1").replace("\\", "");
      return start.startsWith(literal) || literal.startsWith(start);
    }

    boolean include(String spiffeId, Set<String> groups) {
      if (ids == null)
        return groups.contains(policy.pattern()) && List.of("", "id=" + spiffeId).contains(policy.condition());
      Matcher id = ids.matcher(spiffeId);
      return id.find() && (policy.condition().isEmpty() || Stream.of(policy.condition().split(", ", -1))
          .allMatch(condition -> ids.namedGroups().keySet().stream()
              .anyMatch(name -> condition.equals(name + "=" + id.group(name)))));
    }
  }

  static ClusterAccess read(ImportTarget target, String path, Permission permission) {
    WhoCanAnswer answer = target.client().audit().whoCan(target.fullPath(path), permission.wireName());
    // The answer for 'write' also has those who can only delete.
    WhoCanAnswer filter = permission == Permission.WRITE
        ? target.client().audit().whoCan(target.fullPath(path), Permission.PUT.wireName())
        : answer;
    return new ClusterAccess(target,
        answer.patterns().stream().filter(filter.patterns()::contains)
            .map(policy -> new Holders(policy,
                policy.pattern().startsWith(PolicyFields.GROUP_PREFIX) ? null : Pattern.compile(policy.pattern())))
            .toList(),
        answer.roles().stream().filter(filter.roles()::contains).toList(),
        answer.gaps().stream().map(AuditGap::message).findFirst().orElse(answer.unavailable()));
  }

  boolean allows(VaultCaller caller, Map<String, String> variables) {
    Set<String> groups = caller.groups().stream()
        .map(group -> target.groupGrantee(caller.role().method().name(), group)).collect(Collectors.toSet());
    return (caller.role().login() == null || grantsOf(caller.role()).findAny().isPresent())
        && caller.role().ids().idsWith(variables).stream()
            .allMatch(id -> holders.stream().anyMatch(each -> each.include(id, groups)));
  }

  /** A policy that no import wrote, and that applies to some login of the role, which need not be among the compared callers. */
  Optional<String> findLocalPolicy(VaultCaller caller, Set<String> comparedGroups) {
    if (caller.role().login() == null)
      return holders.stream().filter(each -> !each.policy.policy().startsWith(VaultGrant.NAME_PREFIX))
          .filter(each -> caller.role().ids().examples().stream().anyMatch(each::mayInclude))
          .map(each -> "policy " + each.policy.policy()).findFirst();
    return grantsOf(caller.role())
        .filter(grant -> !comparedGroups.contains(grant.group()) || caller.groups().contains(grant.group()))
        .map(RoleGrant::policy).filter(policy -> !policy.startsWith("policy " + VaultGrant.NAME_PREFIX)).findFirst();
  }

  private Stream<RoleGrant> grantsOf(VaultRole role) {
    return roles.stream().filter(grant -> grant.role().equals(role.name())
        && grant.issuer().equals(target.qualifiedIssuer(role.method().name())));
  }
}
