package io.spike.cli.importing.acl;

import java.util.EnumMap;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A caller's access to one KV mount. It gets a permission where Vault allows every operation that the permission does. */
public final class KvAccess {
  /** What 'write' allows beyond undeleting and the changes at {@code data/} and {@code metadata/}. */
  public static final Set<KvOperation> IMPLIED_BY_CONTROL = Set.of(KvOperation.DESTROY);

  private final VaultAcl acl;
  private final String mount;
  private final boolean isVersioned;
  private final NavigableSet<String> names;
  private final ListAccess listings;
  private final Map<KvOperation, PathSet> granted = new EnumMap<>(KvOperation.class);
  private final Map<KvOperation, PathSet> possible = new EnumMap<>(KvOperation.class);

  /** @param names the mount's secrets */
  public KvAccess(VaultAcl caller, String mount, boolean isVersioned, NavigableSet<String> names) {
    this.acl = caller.inMount(mount);
    this.mount = mount;
    this.isVersioned = isVersioned;
    this.names = names;
    this.listings = new ListAccess(acl, root(KvOperation.LIST));
  }

  /** Whether Vault allows the operation on this secret, whichever optional rules apply. */
  public boolean allows(KvOperation operation, String name) {
    return granted(operation).mayContain(name);
  }

  public boolean mayAllow(KvOperation operation, String name) {
    return possible(operation).mayContain(name);
  }

  /** Whether the caller gets {@link #IMPLIED_BY_CONTROL} on this secret. */
  public boolean controls(String name) {
    return controlled().mayContain(name);
  }

  /**
   * The secrets whose values and metadata the caller may read, replace, erase and undelete. Changing metadata needs 'write' here,
   * so these get it unless a rule forbids the rest of that permission.
   */
  private PathSet controlled() {
    List<PathGlob> refused = IMPLIED_BY_CONTROL.stream()
        .flatMap(operation -> acl.explicitlyRefused(operation.capability(), root(operation)).stream()).toList();
    return PathSet.of(Stream.of(KvOperation.READ, KvOperation.CREATE, KvOperation.UPDATE, KvOperation.DELETE,
        KvOperation.UNDELETE, KvOperation.CREATE_METADATA, KvOperation.UPDATE_METADATA, KvOperation.DELETE_METADATA)
        .map(this::granted)
        .reduce(PathSet::intersect).orElseThrow().ranges().stream().flatMap(range -> range.without(refused).stream()));
  }

  /** The paths of its grants are names in the mount. */
  public Translation translate() {
    Map<Permission, PathSet> permitted = new EnumMap<>(Permission.class);
    for (KvOperation operation : KvOperation.of(isVersioned)) {
      PathSet substituted = operation.substitutes().stream().sorted().map(this::granted).reduce(PathSet::intersect)
          .orElse(PathSet.EMPTY);
      KvOperation.of(isVersioned).stream().map(KvOperation::permission).distinct()
          .filter(each -> each.includes(operation.permission()))
          .forEach(each -> permitted.merge(each, granted(operation).union(substituted), PathSet::intersect));
    }
    permitted.computeIfPresent(Permission.WRITE, (_, paths) -> paths.union(controlled()));
    // 'metadata' also shows a secret in listings, which is no news for a name that the rule spells out.
    permitted.computeIfPresent(Permission.METADATA, (_, paths) -> paths.intersect(granted(KvOperation.LIST))
        .union(PathSet.of(paths.ranges().stream().filter(range -> range.glob().isExact()))));
    return new Translation(grants(permitted), KvOperation.of(isVersioned).stream()
        .flatMap(operation -> losses(operation, permitted.getOrDefault(operation.permission(), PathSet.EMPTY)))
        .distinct().toList());
  }

  private static Map<PathRange, Set<Permission>> grants(Map<Permission, PathSet> permitted) {
    PathSet writable = permitted.getOrDefault(Permission.WRITE, PathSet.EMPTY);
    Map<PathRange, Set<Permission>> grants = new LinkedHashMap<>();
    permitted.forEach((permission, paths) -> paths.ranges().stream()
        .filter(range -> permission == Permission.WRITE || !Permission.WRITE.includes(permission)
            || !writable.covers(range))
        .forEach(range -> grants.computeIfAbsent(range, _ -> EnumSet.noneOf(Permission.class)).add(permission)));
    Set<Permission> partsOfRead = Set.of(Permission.GET, Permission.METADATA);
    for (Set<Permission> permissions : grants.values()) {
      if (permissions.containsAll(partsOfRead)) {
        permissions.removeAll(partsOfRead);
        permissions.add(Permission.READ);
      }
    }
    return grants;
  }

  private Stream<Translation.Loss> losses(KvOperation operation, PathSet permitted) {
    Stream<PathGlob> lost = operation == KvOperation.LIST
        ? hiddenNames(permitted)
        : possible(operation).ranges().stream().flatMap(range -> permitted.missingFrom(range).stream());
    return PathSet.of(lost.map(PathRange::of)).ranges().stream().map(range -> range.glob().inside(root(operation)))
        .map(paths -> new Translation.Loss(operation.capability(), paths.toString(),
            acl.describeRestriction(operation.capability(), paths).orElseGet(() -> reason(operation.permission()))));
  }

  /** What the rules are meant to list, and the existing secrets and folders that they list besides. */
  private Stream<PathGlob> hiddenNames(PathSet visible) {
    Stream<PathGlob> existing = possible(KvOperation.LIST).ranges().stream()
        .filter(range -> !visible.covers(PathRange.of(range.glob().deep())))
        .flatMap(range -> PathRange.of(range.glob().deep()).select(names).filter(name -> !visible.mayContain(name))
            .flatMap(KvAccess::withFolders).distinct().filter(name -> range.mayContain(name.replaceFirst("/$", ""))))
        .filter(name -> !name.endsWith("/")
            || PathRange.of(PathGlob.below(name)).select(names).noneMatch(visible::mayContain))
        .map(name -> PathGlob.parse("+").inside(name.replaceFirst("[^/]+/?$", "")));
    return Stream.concat(listings.intended().ranges().stream().flatMap(range -> visible.missingFrom(range).stream()),
        existing.distinct());
  }

  private static Stream<String> withFolders(String name) {
    return IntStream.rangeClosed(1, name.length()).filter(end -> end == name.length() || name.charAt(end - 1) == '/')
        .mapToObj(end -> name.substring(0, end));
  }

  private static String reason(Permission permission) {
    return switch (permission) {
      case PUT -> "'put' would allow both create and update";
      case DELETE -> "'delete' would also allow deleting older versions";
      case WRITE -> "'write' would allow every change, including undelete, destroy and changes to metadata";
      case METADATA -> "'metadata' would show metadata, key names and the names of secrets";
      case LIST -> "a listing here shows a folder exactly if a secret below it may be listed";
      default -> "a rule with a template restricts it for some logins";
    };
  }

  private PathSet granted(KvOperation operation) {
    if (!KvOperation.of(isVersioned).contains(operation))
      return PathSet.EMPTY;
    return granted.computeIfAbsent(operation, _ -> operation == KvOperation.LIST
        ? listings.granted(glob -> PathRange.of(glob).select(names).findAny().isPresent())
        : acl.granted(operation.capability(), paths -> paths.relativeTo(root(operation))));
  }

  private PathSet possible(KvOperation operation) {
    return possible.computeIfAbsent(operation, _ -> operation == KvOperation.LIST
        ? listings.possible()
        : acl.possible(operation.capability(), paths -> paths.relativeTo(root(operation))));
  }

  private String root(KvOperation operation) {
    return operation.root(mount, isVersioned);
  }
}
