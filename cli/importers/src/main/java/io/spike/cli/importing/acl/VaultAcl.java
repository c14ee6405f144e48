package io.spike.cli.importing.acl;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The rules of a caller. Only the most specific rule for a path counts in Vault, so any rule can take access away.
 *
 * @param optional rules that some of its tokens have as well, for example through a group
 */
public record VaultAcl(List<AclRule> rules, List<AclRule> optional) {
  /** Maps the paths of a rule to the names of the secrets or keys that they address. */
  @FunctionalInterface
  interface Projection {
    Optional<PathGlob> apply(PathGlob paths);
  }

  /** The names on which all its tokens have the capability. */
  PathSet granted(String capability, Projection names) {
    List<AclRule> refusing = refusing(capability);
    return PathSet.of(granting(capability).flatMap(rule -> names.apply(rule.glob())
        .flatMap(glob -> PathRange.of(glob).without(refusing.stream().filter(other -> other.mayOverride(rule))
            .flatMap(other -> names.apply(other.glob().widened()).stream()).toList()))
        .stream()));
  }

  /** At least the names on which its own rules give the capability. */
  PathSet possible(String capability, Projection names) {
    return new PathSet(rules.stream().filter(rule -> rule.mayGrant(capability))
        .flatMap(rule -> names.apply(rule.glob()).or(() -> names.apply(rule.glob().widened()))
            .flatMap(glob -> PathRange.of(glob)
                .without(rules.stream().filter(other -> !other.mayGrant(capability) && other.overrides(rule))
                    .flatMap(other -> names.apply(other.glob()).stream()).toList()))
            .stream())
        .toList());
  }

  /** The names on which a rule singles out the requests below {@code root} to refuse them, or denies them. */
  List<PathGlob> explicitlyRefused(String capability, String root) {
    return refusing(capability).stream()
        .filter(rule -> rule.restrictsSamePath() || rule.glob().literalPrefix().startsWith(root))
        .flatMap(rule -> rule.glob().widened().relativeTo(root).stream()).toList();
  }

  Stream<AclRule> granting(String capability) {
    return rules.stream().filter(rule -> rule.grants(capability));
  }

  List<AclRule> refusing(String capability) {
    Set<PathGlob> granted = granting(capability).map(AclRule::glob).collect(Collectors.toSet());
    return Stream.concat(rules.stream(), optional.stream()).filter(rule -> rule.mayRefuse(capability))
        .filter(rule -> rule.restrictsSamePath() || rule.isUncertain() || !granted.contains(rule.glob())).toList();
  }

  VaultAcl inMount(String mount) {
    // Without the slash, with which Vault also matches a listing of the mount.
    PathGlob paths = PathGlob.parse(mount.substring(0, mount.length() - 1) + "*");
    return new VaultAcl(rules.stream().filter(rule -> rule.glob().overlaps(paths)).toList(),
        optional.stream().filter(rule -> rule.glob().overlaps(paths)).toList());
  }

  /** Names a rule that may keep some tokens from using the capability on these paths. */
  Optional<String> describeRestriction(String capability, PathGlob paths) {
    return rules.stream()
        .filter(rule -> (rule.isUncertain() || rule.source().isConditional()) && rule.glob().overlaps(paths))
        .findFirst()
        .map(rule -> "policy " + rule.source().policy()
            + " has a condition or template that SPIKE policies cannot express")
        .or(() -> refusing(capability).stream().filter(rule -> !rules.contains(rule) && rule.glob().overlaps(paths))
            .filter(rule -> granting(capability).anyMatch(own -> own.glob().overlaps(paths) && rule.mayOverride(own)))
            .findFirst()
            .map(rule -> "policy " + rule.source().policy()
                + " restricts it for some logins, and SPIKE has no deny rules"));
  }
}
