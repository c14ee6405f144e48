package io.spike.cli.importing.acl;

import io.spike.api.secret.TransitPaths;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** A caller's access to one transit mount. */
public record TransitAccess(VaultAcl acl, String mount) {
  private static final Set<Permission> EXECUTE = Set.of(Permission.EXECUTE);

  public TransitAccess {
    acl = acl.inMount(mount);
  }

  /** Whether a rule is only about requests that this cluster serves. */
  public static boolean serves(String mount, PathGlob paths) {
    return Stream.concat(Stream.of(mount + "keys", mount + "datakey/*", mount + "random*"),
        Stream.of(TransitOperation.values()).map(operation -> operation.path(mount, "*").replaceFirst("\\*/.*", "*")))
        .anyMatch(served -> PathGlob.parse(served).covers(paths));
  }

  public boolean allows(TransitOperation operation, String key) {
    return granted(operation).mayContain(key);
  }

  public boolean mayAllow(TransitOperation operation, String key) {
    return acl.possible(operation.capability(), operation.keysIn(mount)).mayContain(key);
  }

  /** The paths of its grants are policy paths inside a tenant. */
  public Translation translate() {
    Map<String, PathSet> permitted = new TreeMap<>();
    for (TransitOperation operation : TransitOperation.values()) {
      permitted.merge(operation.action(), granted(operation), PathSet::intersect);
    }
    Map<PathRange, Set<Permission>> grants = new LinkedHashMap<>();
    permitted.forEach((action, keys) -> keys.ranges().forEach(range -> grants.put(
        new PathRange(policyPaths(action, range.glob()),
            range.exclusions().stream().map(each -> policyPaths(action, each)).toList()),
        EXECUTE)));
    List<Translation.Loss> losses = new ArrayList<>();
    for (TransitOperation operation : TransitOperation.values()) {
      losses(operation, operation.capability(), permitted.getOrDefault(operation.action(), PathSet.EMPTY))
          .forEach(losses::add);
    }
    losses(TransitOperation.ENCRYPT, "create", permitted.getOrDefault(TransitOperation.CREATE.action(), PathSet.EMPTY))
        .forEach(losses::add);
    ListAccess listing = new ListAccess(acl, mount + "keys/");
    if (listing.granted(_ -> true).covers(PathRange.of(PathGlob.parse("+"))))
      grants.put(PathRange.of(PathGlob.literal(TransitPaths.policyPath(mount, "list", ""))), EXECUTE);
    else if (listing.possible().mayContain("any"))
      losses.add(new Translation.Loss("list", mount + "keys/", "another rule may restrict it"));
    return new Translation(grants, losses);
  }

  /** A variable must be a whole segment of a policy path, which a key's name is only at the default mount. */
  private PathSet granted(TransitOperation operation) {
    return PathSet.of(acl.granted(operation.capability(), operation.keysIn(mount)).ranges().stream()
        .filter(range -> mount.equals(TransitPaths.DEFAULT_MOUNT) || !range.glob().hasVariables()));
  }

  private Stream<Translation.Loss> losses(TransitOperation operation, String capability, PathSet permitted) {
    boolean manages = capability.equals("create") || operation.action().equals(TransitOperation.CREATE.action());
    return acl.possible(capability, operation.keysIn(mount)).ranges().stream()
        .flatMap(range -> permitted.missingFrom(range).stream())
        .map(keys -> operation.path(mount, keys.toString())).distinct()
        .map(paths -> new Translation.Loss(capability, paths, acl.describeRestriction(capability, PathGlob.parse(paths))
            .orElse(manages
                ? "one permission allows creating, rotating, configuring, trimming and deleting a key"
                : "SPIKE policies cannot express its rule")));
  }

  private PathGlob policyPaths(String action, PathGlob keys) {
    GlobSegment key = keys.segments().getFirst();
    List<GlobSegment> segments = new ArrayList<>(
        PathGlob.literal(TransitPaths.policyPath(mount, action, key.text())).segments());
    segments.add(new GlobSegment(key.kind(), segments.removeLast().text()));
    return new PathGlob(segments, false);
  }
}
