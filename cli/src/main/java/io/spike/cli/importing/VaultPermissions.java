package io.spike.cli.importing;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Converts an identity's Vault policies to SPIKE permissions, never granting more. Pure.
 *
 * @param rules of the identity's policies
 * @param denials of all policies, because the identity may get others through a group
 */
record VaultPermissions(List<VaultRule> rules, List<VaultRule> denials) {

  /** Merges the capabilities of rules for the same path. */
  VaultPermissions {
    Map<String, VaultRule> byPath = new LinkedHashMap<>();
    for (VaultRule rule : rules) {
      byPath.merge(rule + (rule.inexact() ? "?" : ""), rule, VaultRule::merge);
    }
    rules = List.copyOf(byPath.values());
  }

  /**
   * A SPIKE permission grant.
   *
   * @param path a path or prefix within the mount
   * @param isPrefix whether it is a prefix
   */
  record Grant(String path, boolean isPrefix, List<String> permissions) {

    boolean covers(VaultRule other, List<String> required) {
      return new VaultRule(path, isPrefix, false, Set.of()).covers(other) && required.stream()
          .allMatch(permission -> permissions.contains(permission)
              || (permission.equals("put") && permissions.contains("write")));
    }
  }

  /**
   * The identity's permissions in a mount.
   *
   * @param versioned whether it is KV version 2, which has one path prefix per operation
   * @param onSkipped notified of each Vault permission that cannot be converted
   */
  List<Grant> grantsFor(String mount, boolean versioned, Consumer<String> onSkipped) {
    TreeMap<String, VaultRule> targets = new TreeMap<>();
    for (VaultRule rule : rules) {
      if (rule.inexact() && (mount.startsWith(rule.path()) || rule.path().startsWith(mount))) {
        onSkipped.accept("'" + rule.path() + "...' has a pattern or condition that SPIKE policies do not support");
      } else if (!rule.inexact()) {
        relativeToMount(rule, mount, versioned).ifPresent(target -> targets.put(target.toString(), target));
      }
    }
    List<Grant> grants = new ArrayList<>();
    for (VaultRule target : targets.values()) {
      List<String> permissions = permissions(mount, versioned, target, onSkipped);
      if (!permissions.isEmpty() && grants.stream().noneMatch(grant -> grant.covers(target, permissions))) {
        grants.add(new Grant(target.path(), target.isPrefix(), permissions));
      }
    }
    return grants;
  }

  /** The mount's secrets that a rule matches; empty for none. */
  private static Optional<VaultRule> relativeToMount(VaultRule rule, String mount, boolean versioned) {
    if (rule.isPrefix() && mount.startsWith(rule.path())) {
      return Optional.of(new VaultRule("", true, false, Set.of()));
    }
    for (String folder : versioned ? List.of("data/", "metadata/") : List.of("")) {
      if (rule.path().startsWith(mount + folder)) {
        return Optional
            .of(new VaultRule(rule.path().substring(mount.length() + folder.length()), rule.isPrefix(), false,
                Set.of()));
      }
    }
    return Optional.empty();
  }

  private List<String> permissions(String mount, boolean versioned, VaultRule target, Consumer<String> onSkipped) {
    String data = mount + (versioned ? "data/" : "");
    String metadata = mount + (versioned ? "metadata/" : "");
    boolean canList = target.isPrefix() && isAllowedOnAllPaths(metadata, target, "list")
        && !isFolderListingDenied(metadata + target.path());
    boolean canRead = isAllowedOnAllPaths(data, target, "read");
    boolean canCreateOrUpdate = isAllowedOnAllPaths(data, target, "create")
        || isAllowedOnAllPaths(data, target, "update");
    boolean canCreateAndUpdate = isAllowedOnAllPaths(data, target, "create")
        && isAllowedOnAllPaths(data, target, "update");
    boolean hasFullWrite = canCreateAndUpdate && isAllowedOnAllPaths(data, target, "delete")
        && isAllowedOnAllPaths(metadata, target, "delete") && isAllowedOnAllPaths(metadata, target, "update")
        && (!versioned
            || isAllowedOnAllPaths(mount + "delete/", target, "update")
                && isAllowedOnAllPaths(mount + "undelete/", target, "update")
                && isAllowedOnAllPaths(mount + "destroy/", target, "update"));
    List<String> permissions = new ArrayList<>();
    if (canRead && (canList || !target.isPrefix())) {
      permissions.add("read");
    } else if (canRead) {
      onSkipped
          .accept("read access to '" + target + "' without list access: in SPIKE, 'read' also reveals secret names");
    }
    if ((!canRead && isGranted(data, target, "read"))
        || (!canList && target.isPrefix() && isGranted(metadata, target, "list"))
        || (!canCreateOrUpdate && (isGranted(data, target, "create") || isGranted(data, target, "update")))) {
      onSkipped.accept("another rule restricts part of '" + target + "', which SPIKE policies cannot express");
    }
    if (hasFullWrite) {
      permissions.add("write");
    } else if (canCreateAndUpdate) {
      permissions.add("put");
    } else if (canCreateOrUpdate) {
      onSkipped.accept("partial write access to '" + target + "': in SPIKE, 'put' permits both create and update");
    }
    if (!hasFullWrite && canCreateOrUpdate && canDeleteOrChangeMetadata(mount, versioned, target)) {
      onSkipped.accept("delete or metadata access to '" + target
          + "': in SPIKE, it needs 'write', which also permits other operations, such as destroy");
    }
    if (canList) {
      permissions.add("list");
    }
    return permissions;
  }

  private boolean canDeleteOrChangeMetadata(String mount, boolean versioned, VaultRule target) {
    if (!versioned) {
      return isGranted(mount, target, "delete");
    }
    return isGranted(mount + "data/", target, "delete") || isGranted(mount + "metadata/", target, "delete")
        || Stream.of("metadata/", "delete/", "undelete/", "destroy/")
            .anyMatch(folder -> isGranted(mount + folder, target, "update"));
  }

  /** Vault also matches the listing of a folder against an exact rule for its name without the trailing slash. */
  private boolean isFolderListingDenied(String folder) {
    VaultRule bare = new VaultRule(folder.replaceAll("/$", ""), false, false, Set.of());
    return folder.endsWith("/") && denials.stream().anyMatch(bare::covers);
  }

  /** The rule that Vault applies to all paths of {@code requested}, ignoring narrower rules and denials. */
  private Optional<VaultRule> decidingRule(VaultRule requested) {
    return rules.stream().filter(rule -> !rule.inexact() && rule.covers(requested))
        .reduce((a, b) -> b.takesPrecedenceOver(a) ? b : a);
  }

  private boolean isGranted(String folder, VaultRule target, String capability) {
    return decidingRule(new VaultRule(folder + target.path(), target.isPrefix(), false, Set.of()))
        .filter(rule -> rule.capabilities().contains(capability)).isPresent();
  }

  /** Whether the identity has this capability on all paths of {@code target}. */
  private boolean isAllowedOnAllPaths(String folder, VaultRule target, String capability) {
    VaultRule requested = new VaultRule(folder + target.path(), target.isPrefix(), false, Set.of());
    Optional<VaultRule> deciding = decidingRule(requested);
    return deciding.isPresent() && deciding.get().capabilities().contains(capability)
        && rules.stream().filter(rule -> rule.overlaps(requested) && rule.takesPrecedenceOver(deciding.get()))
            .allMatch(rule -> !rule.inexact() && rule.capabilities().contains(capability))
        && denials.stream().noneMatch(rule -> rule.overlaps(requested));
  }
}
