package io.spike.cli.importing;

import io.spike.api.secret.TransitPaths;
import io.spike.cli.importing.acl.PathGlob;
import io.spike.cli.importing.acl.Permission;
import io.spike.cli.importing.acl.TransitOperation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Keeps a grant away from what did not come from its mount. Mounts share one tree of paths here, with each other and with
 * what the cluster had before.
 *
 * @param reservedFolders of other mounts and of the cluster, inside the tenant; even an empty one gets their later writes
 * @param foreignPaths by mount, the full paths of the secrets and transit actions that are not its own
 */
record MountBoundaries(VaultScope scope, ImportTarget target, Set<String> reservedFolders,
    Map<String, NavigableSet<String>> foreignPaths) {
  /** The path on which {@code write} allows changing the version limit and lifetime of all secrets of a tenant. */
  static final String SETTINGS = "spike/system/secret";

  /** With more, the grant is evidently about a folder that is used for something else here. */
  private static final int MAX_FOREIGN_PATHS = 32;

  /** @param lost the paths that it may use in Vault but not here */
  record Confined(Optional<VaultGrant> grant, List<PathGlob> lost) {}

  /**
   * @param aliasFolders of the mounts that were imported earlier
   * @param existing the secrets from before the import
   * @param isOwn whether an existing secret is the one of this mount
   * @param foreignKeys the qualified names of the transit keys that lack Vault's key material
   */
  static MountBoundaries of(VaultScope scope, ImportTarget target, Set<String> aliasFolders,
      NavigableSet<String> existing,
      BiPredicate<VaultMount, String> isOwn, Set<String> foreignKeys) {
    NavigableSet<String> incoming = new TreeSet<>();
    scope.mounts().forEach(mount -> scope.secrets(mount).forEach(name -> incoming.add(mount.targetPath(name))));
    Set<String> folders = new TreeSet<>(aliasFolders);
    if (target.tenant().isEmpty())
      folders.addAll(List.of("tenants/", "spike/system/"));
    scope.otherMounts().forEach((path, type) -> {
      if (type.equals("kv") && below(path, incoming).findAny().isEmpty())
        folders.add(path);
    });
    Map<String, NavigableSet<String>> foreign = new HashMap<>();
    for (VaultMount mount : scope.mounts()) {
      String folder = mount.targetPath("");
      folders.add(folder);
      foreign.put(mount.path(), Stream.concat(below(folder, existing).filter(path -> !isOwn.test(mount, path)),
          below(folder, incoming).filter(path -> !scope.mountsOf(path).equals(List.of(mount))))
          .map(target::fullPath).collect(Collectors.toCollection(TreeSet::new)));
    }
    folders.removeAll(Set.of("", "secret/"));
    NavigableSet<String> actions = foreignKeys.stream().flatMap(key -> Stream.of(TransitOperation.values())
        .map(operation -> target
            .fullPath(TransitPaths.policyPath(TransitPaths.mountOf(key), operation.action(), TransitPaths.keyOf(key)))))
        .collect(Collectors.toCollection(TreeSet::new));
    scope.transitKeys().keySet().forEach(mount -> foreign.put(mount, actions));
    return new MountBoundaries(scope, target, folders, foreign);
  }

  private static Stream<String> below(String folder, NavigableSet<String> paths) {
    return paths.tailSet(folder).stream().takeWhile(path -> path.startsWith(folder));
  }

  /** @param earlier the grantee's policies from earlier imports, under which clients may have written secrets here */
  Confined confine(GrantPlan.Planned planned, List<VaultGrant> earlier) {
    VaultGrant grant = planned.grant();
    List<PathGlob> lost = new ArrayList<>();
    Optional<VaultGrant> confined = scope.mounts().stream().filter(mount -> mount.path().equals(planned.mount()))
        .findFirst()
        .map(mount -> withoutReservedFolders(grant, mount, lost)).orElse(Optional.of(grant));
    List<PathGlob> foreign = confined.stream()
        .flatMap(each -> each.paths().select(foreignPaths.getOrDefault(planned.mount(), new TreeSet<>())))
        .filter(path -> !isAlreadyGranted(grant, path, earlier))
        .limit(MAX_FOREIGN_PATHS + 1L).map(PathGlob::literal).toList();
    lost.addAll(foreign);
    confined = confined.filter(_ -> foreign.size() <= MAX_FOREIGN_PATHS).flatMap(each -> each.without(foreign));
    return new Confined(confined, confined.isEmpty() ? List.of(grant.paths().glob()) : lost);
  }

  private static boolean isAlreadyGranted(VaultGrant grant, String path, List<VaultGrant> earlier) {
    List<VaultGrant> onPath = earlier.stream()
        .filter(old -> old.paths().mayContain(path) && old.paths().glob().covers(grant.paths().glob())).toList();
    // A secret whose values it already uses counts as part of the mount.
    return onPath.stream().anyMatch(old -> old.permits(Permission.GET) || old.permits(Permission.PUT))
        || grant.permissions().stream()
            .allMatch(permission -> onPath.stream().anyMatch(old -> old.permits(permission)));
  }

  private Optional<VaultGrant> withoutReservedFolders(VaultGrant grant, VaultMount mount, List<PathGlob> lost) {
    if (grant.paths().glob().literalPrefix().startsWith(target.fullPath("secret-id:")))
      return Optional.empty();
    String own = mount.targetPath("");
    List<PathGlob> excluded = new ArrayList<>();
    if (grant.permits(Permission.WRITE))
      excluded.add(PathGlob.literal(target.fullPath(SETTINGS)));
    for (String folder : reservedFolders) {
      if (!folder.equals(own) || (target.tenant().isEmpty() && own.matches("tenants/|spike/system/"))) {
        excluded.add(PathGlob.below(target.fullPath(folder)));
        if (folder.startsWith(own) && below(folder.substring(own.length()), scope.secrets(mount))
            .anyMatch(name -> grant.paths().mayContain(target.fullPath(own + name))))
          lost.add(excluded.getLast());
      }
    }
    return grant.without(excluded);
  }
}
