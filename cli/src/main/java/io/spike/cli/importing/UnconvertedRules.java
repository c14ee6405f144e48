package io.spike.cli.importing;

import io.spike.cli.importing.VaultPermissions.Grant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Starts from a role's Vault rules, and finds the capabilities that none of its grants here provides. Pure. */
final class UnconvertedRules {

  /** By folder of a mount and capability, the permission that provides it. Other combinations do nothing in Vault. */
  private static final Map<String, Map<String, String>> VERSION_2 = Map.of(
      "data/", Map.of("read", "read", "create", "put", "update", "put", "patch", "put", "delete", "write"),
      "metadata/",
      Map.of("read", "read", "list", "list", "scan", "list", "create", "write", "update", "write", "patch", "write",
          "delete", "write"),
      "detailed-metadata/", Map.of("list", "list", "scan", "list"), "subkeys/", Map.of("read", "read"), "delete/",
      Map.of("update", "write"), "undelete/", Map.of("update", "write"),
      "destroy/", Map.of("update", "write"));
  private static final Map<String, Map<String, String>> VERSION_1 = Map.of(
      "", Map.of("read", "read", "list", "list", "scan", "list", "create", "put", "update", "put", "delete", "write"));
  /** The paths of Vault's own {@code default} policy, which concern only the caller's token and entity. */
  private static final Pattern SELF_SERVICE = Pattern.compile("auth/token/(lookup|renew|revoke)-self|cubbyhole/"
      + "|identity/(entity/(id|name)/|oidc/provider)|sys/(capabilities-self|internal/ui/resultant-acl|renew|leases/(renew|lookup)"
      + "|wrapping/(wrap|lookup|unwrap)|tools/(hash|random)/?|control-group/request)");

  private UnconvertedRules() {}

  /** One clause for each rule and folder. {@link VaultPermissions} reports the rules that have patterns or conditions. */
  static Set<String> inMount(List<VaultRule> rules, VaultMount mount, List<Grant> grants, Predicate<String> hasFolder) {
    Set<String> lost = new TreeSet<>();
    for (VaultRule rule : rules.stream().filter(each -> isGranting(each) && !each.inexact()).toList()) {
      (mount.versioned() ? VERSION_2 : VERSION_1).forEach((name, permissions) -> {
        String folder = mount.path() + name;
        if (!rule.overlaps(VaultRule.below(folder)) && !folder.equals(rule.path() + "/"))
          return;
        String path = rule.path().substring(Math.min(folder.length(), rule.path().length()));
        VaultRule secrets = new VaultRule(path, rule.isPrefix(), false, Set.of());
        List<String> missing = permissions.entrySet().stream()
            .filter(each -> rule.capabilities().contains(each.getKey())
                && isLost(secrets, each.getValue(), grants, hasFolder))
            .map(Map.Entry::getKey).toList();
        if (!missing.isEmpty())
          lost.add(describe(missing, folder + secrets));
      });
    }
    return lost;
  }

  /** A rule for listing one folder may lack the slash. On a secret's name it does nothing. */
  private static boolean isLost(VaultRule secrets, String permission, List<Grant> grants, Predicate<String> hasFolder) {
    boolean listsFolder = permission.equals("list") && !secrets.isPrefix();
    VaultRule wanted = listsFolder ? VaultRule.below(secrets.path().replaceFirst("(?<=[^/])$", "/")) : secrets;
    return grants.stream().noneMatch(grant -> grant.covers(wanted, List.of(permission)))
        && (!listsFolder || hasFolder.test(wanted.path()));
  }

  /** One clause for each rule that reaches more than the secrets of these mounts. */
  static Set<String> outside(String policy, List<VaultRule> rules, List<VaultMount> mounts) {
    return rules.stream().filter(UnconvertedRules::isGranting)
        .filter(rule -> !(policy.equals("default") || rule.path().endsWith("-self"))
            || !SELF_SERVICE.matcher(rule.path()).matches())
        .filter(rule -> mounts.stream().noneMatch(
            mount -> rule.path().startsWith(mount.path())
                && !(mount.versioned() && rule.path().equals(mount.path() + "config"))))
        .map(rule -> describe(rule.capabilities(), rule.inexact() ? rule.path() + "..." : rule.toString()))
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private static boolean isGranting(VaultRule rule) {
    return !rule.capabilities().isEmpty() && !rule.capabilities().contains(VaultRule.DENY);
  }

  private static String describe(Collection<String> capabilities, String path) {
    return String.join(", ", new TreeSet<>(capabilities)) + " on '" + path + "'";
  }
}
