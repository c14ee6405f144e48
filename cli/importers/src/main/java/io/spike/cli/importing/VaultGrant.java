package io.spike.cli.importing;

import io.spike.cli.config.kind.PolicyFields;
import io.spike.cli.config.model.Values;
import io.spike.cli.importing.acl.PathGlob;
import io.spike.cli.importing.acl.PathRange;
import io.spike.cli.importing.acl.PathSet;
import io.spike.cli.importing.acl.Permission;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A policy in the form that the Vault importer writes.
 *
 * @param paths full paths in this cluster
 */
record VaultGrant(String name, String grantee, PathRange paths, Set<Permission> permissions) {
  static final String NAME_PREFIX = "vault/";
  private static final Pattern WILDCARD_AFTER_NAME = Pattern.compile("(?<=[\\p{L}\\p{Nd}])\\.\\*(?=[|)$])");
  /** Matches what {@code .*} does. The cluster demands it where a wildcard continues a name. */
  private static final String REST_OF_NAME = "[^/]*(/.*)?";

  /** Empty if its patterns are not of that form. */
  static Optional<VaultGrant> of(Values policy) {
    // An exclusion that someone added in another form only narrows the policy.
    List<PathGlob> exclusions = policy.texts("excludePatterns").stream()
        .flatMap(each -> PathGlob.ofRegex(each).stream()).toList();
    String root = policy.text("tenant").isEmpty() ? "" : "tenants/" + policy.text("tenant") + "/";
    // A tenant's pilot can rewrite a policy with paths that are relative to the tenant.
    String base = policy.text("pathPattern").startsWith("^" + root) ? "" : root;
    return PathGlob.ofRegex(CapturedValues.removeFilters(shorten(policy.text("pathPattern"))))
        .map(glob -> new VaultGrant(policy.text("name"), shorten(policy.text("spiffeidPattern")),
            new PathRange(glob, exclusions).inside(base),
            policy.texts("permissions").stream().map(Permission::of).collect(Collectors.toSet())));
  }

  /** Equal for policies that differ only in the order of their lists, or in the spelling of a wildcard. */
  static String contentOf(Values policy) {
    return Stream
        .of(List.of(shorten(policy.text("spiffeidPattern"))), List.of(shorten(policy.text("pathPattern"))),
            policy.texts("permissions"), policy.texts("excludePatterns"))
        .flatMap(texts -> texts.stream().sorted()).collect(Collectors.joining("\n"));
  }

  Values toValues() {
    return new Values(
        Map.of("name", name, "spiffeidPattern", spellOutGrantee(), "pathPattern",
            CapturedValues.addFilters(grantee, spellOut(paths.glob().toRegex())), "excludePatterns",
            paths.exclusions().stream().map(PathGlob::toRegex).toList(), "permissions",
            permissions.stream().sorted().map(Permission::wireName).toList()));
  }

  /** Whether a wildcard continues a name, so that {@code shop*} also matches {@code shop-admin}. */
  boolean continuesName() {
    return !spellOutGrantee().equals(grantee) || WILDCARD_AFTER_NAME.matcher(paths.glob().toRegex()).find();
  }

  private String spellOutGrantee() {
    return grantee.startsWith(PolicyFields.GROUP_PREFIX) ? grantee : spellOut(grantee);
  }

  private static String spellOut(String pattern) {
    return WILDCARD_AFTER_NAME.matcher(pattern).replaceAll(REST_OF_NAME);
  }

  private static String shorten(String pattern) {
    return pattern.replace(REST_OF_NAME, ".*");
  }

  Optional<VaultGrant> without(Collection<PathGlob> excluded) {
    return paths.without(excluded).map(this::on);
  }

  VaultGrant on(PathRange other) {
    return new VaultGrant(name, grantee, other, permissions);
  }

  /** What it permits on some path where none of the others does. */
  Set<Permission> excessOver(Collection<VaultGrant> others) {
    // 'read' is no more than its two parts.
    return Stream.of(Permission.values()).filter(each -> each != Permission.READ && permits(each))
        .filter(
            each -> !new PathSet(others.stream().filter(other -> other.permits(each)).map(VaultGrant::paths).toList())
                .covers(paths))
        .collect(Collectors.toSet());
  }

  boolean permits(Permission permission) {
    return permissions.stream().anyMatch(each -> each.includes(permission));
  }
}
