package io.spike.cli.importing;

import java.util.List;
import java.util.Map;

/**
 * What an import must account for.
 *
 * @param mounts the KV mounts to import
 * @param isWhole false if the user has selected them, which leaves out whatever gives no access to them
 */
record VaultScope(List<VaultMount> mounts, Map<String, List<String>> secretsByMount, boolean isWhole) {

  boolean hasFolder(VaultMount mount, String folder) {
    return secretsByMount.getOrDefault(mount.path(), List.of()).stream().anyMatch(name -> name.startsWith(folder));
  }

  boolean includesPolicy(List<VaultRule> rules) {
    return isWhole || rules.stream()
        .anyMatch(rule -> mounts.stream().anyMatch(mount -> rule.overlaps(VaultRule.below(mount.path()))));
  }
}
