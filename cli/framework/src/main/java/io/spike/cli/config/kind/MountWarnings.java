package io.spike.cli.config.kind;

import io.spike.api.Mount;
import io.spike.api.MountAccess;
import io.spike.api.MountType;
import io.spike.api.PutMountAnswer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Describes what a change of a mount alias means for clients and for access. */
public final class MountWarnings {
  public static final String DEFAULT_MOUNT = "secret/";

  private MountWarnings() {}

  /** Empty unless clients' paths mean something else afterwards. An alias is null if it does not exist. */
  public static Optional<String> ofPaths(String path, @Nullable Mount before, @Nullable Mount after) {
    String mount = withSlash(path);
    Mount builtIn = mount.equals(DEFAULT_MOUNT) ? new Mount(mount, "") : null;
    Mount from = before == null ? builtIn : before;
    Mount to = after == null ? builtIn : after;
    if (from == null || to == null)
      return Optional.empty();
    List<String> warnings = new ArrayList<>();
    if (from.type() == MountType.KV2 && to.type() == MountType.KV1)
      warnings.add(mount + " changes from KV version 2 to 1: a request to " + mount
          + "destroy/db then writes the secret destroy/db, and destroys nothing; move version 2 clients to another mount");
    if (from.type() == MountType.KV1 && to.type() == MountType.KV2)
      warnings.add(mount + " changes from KV version 1 to 2: " + mount + "db then returns 404, and " + mount
          + "data/db is the secret db; move version 1 clients to another mount");
    if (builtIn != null && !describeFolder(from).equals(describeFolder(to)))
      warnings.add(mount + " changes from " + describeFolder(from) + " to " + describeFolder(to)
          + ": the paths of its Vault clients then lead to other secrets");
    return warnings.stream().reduce((first, second) -> first + ". Also, " + second);
  }

  /** Names the policies that the server found, except the expected ones. Empty if none remain. */
  public static Optional<String> ofAccess(String path, PutMountAnswer response, Predicate<String> isExpected) {
    MountAccess access = response.access();
    if (access == null)
      return Optional.empty();
    List<String> policies = new ArrayList<>();
    access.policies().stream().filter(isExpected.negate()).forEach(name -> policies.add("'" + name + "'"));
    access.systemPolicies().stream().filter(isExpected.negate())
        .forEach(name -> policies.add("system policy '" + name + "'"));
    if (access.hasHiddenPolicies())
      policies.add("system policies that only a superuser sees");
    return policies.isEmpty()
        ? Optional.empty()
        : Optional.of("existing policies grant access to " + withSlash(path) + ": " + String.join(", ", policies)
            + "; unless you intend that, add the mount's paths to their excludePatterns before you use it");
  }

  private static String describeFolder(Mount alias) {
    String folder = withSlash(alias.folder());
    return folder.equals("/") ? "the whole tenant" : "the folder " + folder;
  }

  public static String withSlash(String path) {
    return path.endsWith("/") ? path : path + "/";
  }
}
