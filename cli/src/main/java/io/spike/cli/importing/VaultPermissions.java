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
      byPath.merge(rule + (rule.vague() ? "?" : ""), rule, VaultRule::and);
    }
    rules = List.copyOf(byPath.values());
  }

  /**
   * A SPIKE permission grant.
   *
   * @param place a path or prefix within the mount
   * @param below whether it is a prefix
   */
  record Right(String place, boolean below, List<String> permissions) {

    private boolean covers(VaultRule other, List<String> wanted) {
      return below && other.path().startsWith(place) && wanted.stream()
          .allMatch(word -> permissions.contains(word) || (word.equals("put") && permissions.contains("write")));
    }
  }

  /**
   * The identity's permissions in a mount.
   *
   * @param versioned whether it is KV version 2, which has one path prefix per operation
   * @param lost notified of each Vault permission that cannot be converted
   */
  List<Right> in(String mount, boolean versioned, Consumer<String> lost) {
    TreeMap<String, VaultRule> places = new TreeMap<>();
    for (VaultRule rule : rules) {
      if (rule.vague() && (mount.startsWith(rule.path()) || rule.path().startsWith(mount))) {
        lost.accept("'" + rule.path() + "...' has a pattern or condition that SPIKE policies do not support");
      } else if (!rule.vague()) {
        place(rule, mount, versioned).ifPresent(place -> places.put(place.toString(), place));
      }
    }
    List<Right> rights = new ArrayList<>();
    for (VaultRule place : places.values()) {
      List<String> permissions = permissions(mount, versioned, place, lost);
      if (!permissions.isEmpty() && rights.stream().noneMatch(right -> right.covers(place, permissions))) {
        rights.add(new Right(place.path(), place.below(), permissions));
      }
    }
    return rights;
  }

  /** The mount's secrets that a rule matches; empty for none. */
  private static Optional<VaultRule> place(VaultRule rule, String mount, boolean versioned) {
    if (rule.below() && mount.startsWith(rule.path())) {
      return Optional.of(new VaultRule("", true, false, Set.of()));
    }
    for (String folder : versioned ? List.of("data/", "metadata/") : List.of("")) {
      if (rule.path().startsWith(mount + folder)) {
        return Optional
            .of(new VaultRule(rule.path().substring(mount.length() + folder.length()), rule.below(), false, Set.of()));
      }
    }
    return Optional.empty();
  }

  private List<String> permissions(String mount, boolean versioned, VaultRule place, Consumer<String> lost) {
    String data = mount + (versioned ? "data/" : "");
    String metadata = mount + (versioned ? "metadata/" : "");
    boolean lists = place.below() && may(metadata, place, "list") && !hidesFolder(metadata + place.path());
    boolean reads = may(data, place, "read");
    boolean writes = may(data, place, "create") || may(data, place, "update");
    boolean puts = may(data, place, "create") && may(data, place, "update");
    boolean doesAll = puts && may(data, place, "delete")
        && may(metadata, place, "delete") && may(metadata, place, "update") && (!versioned
            || may(mount + "delete/", place, "update") && may(mount + "undelete/", place, "update")
                && may(mount + "destroy/", place, "update"));
    List<String> permissions = new ArrayList<>();
    if (reads && (lists || !place.below())) {
      permissions.add("read");
    } else if (reads) {
      lost.accept("read access to '" + place + "' without list access: in SPIKE, 'read' also reveals secret names");
    }
    if ((!reads && isGranted(data, place, "read")) || (!lists && place.below() && isGranted(metadata, place, "list"))
        || (!writes && (isGranted(data, place, "create") || isGranted(data, place, "update")))) {
      lost.accept("another rule restricts part of '" + place + "', which SPIKE policies cannot express");
    }
    if (doesAll) {
      permissions.add("write");
    } else if (puts) {
      permissions.add("put");
    } else if (writes) {
      lost.accept("partial write access to '" + place + "': in SPIKE, 'put' permits both create and update");
    }
    if (!doesAll && writes && changesMoreThanValues(mount, versioned, place)) {
      lost.accept("delete or metadata access to '" + place
          + "': in SPIKE, it needs 'write', which also permits other operations, such as destroy");
    }
    if (lists) {
      permissions.add("list");
    }
    return permissions;
  }

  private boolean changesMoreThanValues(String mount, boolean versioned, VaultRule place) {
    if (!versioned) {
      return isGranted(mount, place, "delete");
    }
    return isGranted(mount + "data/", place, "delete") || isGranted(mount + "metadata/", place, "delete")
        || Stream.of("metadata/", "delete/", "undelete/", "destroy/")
            .anyMatch(folder -> isGranted(mount + folder, place, "update"));
  }

  /** Vault also matches the listing of a folder against an exact rule for its name without the trailing slash. */
  private boolean hidesFolder(String folder) {
    VaultRule bare = new VaultRule(folder.replaceAll("/$", ""), false, false, Set.of());
    return folder.endsWith("/") && denials.stream().anyMatch(bare::covers);
  }

  /** The rule that Vault applies to all paths of {@code there}, ignoring narrower rules and denials. */
  private Optional<VaultRule> deciding(VaultRule there) {
    return rules.stream().filter(rule -> !rule.vague() && rule.covers(there))
        .reduce((a, b) -> b.comesBefore(a) ? b : a);
  }

  private boolean isGranted(String folder, VaultRule place, String what) {
    return deciding(new VaultRule(folder + place.path(), place.below(), false, Set.of()))
        .filter(rule -> rule.can().contains(what)).isPresent();
  }

  /** Whether the identity has this capability on all paths of {@code place}. */
  private boolean may(String folder, VaultRule place, String what) {
    VaultRule there = new VaultRule(folder + place.path(), place.below(), false, Set.of());
    Optional<VaultRule> first = deciding(there);
    return first.isPresent() && first.get().can().contains(what)
        && rules.stream().filter(rule -> rule.overlaps(there) && rule.comesBefore(first.get()))
            .allMatch(rule -> !rule.vague() && rule.can().contains(what))
        && denials.stream().noneMatch(rule -> rule.overlaps(there));
  }
}
