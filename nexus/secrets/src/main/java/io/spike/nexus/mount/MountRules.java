package io.spike.nexus.mount;

import io.spike.api.Mount;
import io.spike.api.MountType;
import io.spike.api.secret.TransitPaths;
import io.spike.api.secret.Validation;
import io.spike.nexus.call.Failure;
import io.spike.store.metadata.MountTable;
import io.spike.store.tenant.TenantPath;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Validates mount aliases: additional Vault mount paths, each of which maps to a folder of secrets. */
public final class MountRules {

  /** Vault's built-in mounts. A segment in front of one of them is always a namespace. */
  public static final Set<String> BUILT_IN_MOUNTS = Set.of("secret", "sys", "auth");

  /** Serves the whole tenant as KV version 2, unless an alias changes the version or confines it to the folder secret/. */
  public static final String DEFAULT_MOUNT = "secret/";

  static final int MAX_ALIASES = 256;
  static final int MAX_FOLDER_BYTES = 256;

  /** The first segments of the main API's routes, which take precedence over the Vault API. */
  private static final Set<String> NATIVE_API_SEGMENTS = Set.of("acl", "audit", "bootstrap", "cipher", "cluster",
      "keys", "operator",
      "secrets", "store", "tenants", "watch");

  private MountRules() {}

  /** Validates a mount path and returns it with a trailing slash. */
  static String normalizeMountPath(String sent) throws Failure {
    String path = sent.endsWith("/") ? sent : sent + "/";
    String error = Validation.mountPath(path);
    if (error != null) {
      throw Failure.badRequest(error);
    }
    if (path.equals(DEFAULT_MOUNT)) {
      return path;
    }
    List<String> segments = segments(path);
    String first = segments.getFirst();
    if (BUILT_IN_MOUNTS.contains(first) || NATIVE_API_SEGMENTS.contains(first)) {
      throw Failure.badRequest("/v1/" + first + "/ is reserved: choose another mount path");
    }
    if (segments.size() > 1 && BUILT_IN_MOUNTS.contains(segments.get(1))) {
      throw Failure.badRequest("/v1/" + first + "/" + segments.get(1) + "/ is reserved for namespace " + first
          + ": choose another mount path");
    }
    return path;
  }

  /** @param hasExplicitType whether the request names the type, which a script that merely mirrors Vault's mounts does not */
  static void requireValidType(Mount alias, boolean hasExplicitType) throws Failure {
    boolean suitsDefaultMount = alias.folder().isEmpty()
        ? alias.type() == MountType.KV1
        : alias.folder().equals(DEFAULT_MOUNT) && hasExplicitType;
    if (alias.path().equals(DEFAULT_MOUNT) && !suitsDefaultMount) {
      throw Failure.badRequest("/v1/secret/ is reserved: its alias must have the type kv1 and the folder /, or an "
          + "explicit type and the folder secret/. Without an alias, it serves the whole tenant as KV version 2");
    }
    if (alias.type() == MountType.KV1 && alias.path().equals(TransitPaths.DEFAULT_MOUNT)) {
      throw Failure.badRequest("/v1/transit/ is reserved: choose another mount path for KV version 1");
    }
    if (alias.type() == MountType.TRANSIT && !alias.folder().isEmpty()) {
      throw Failure.badRequest("a transit mount has no folder: omit it, or set the type kv2 or kv1");
    }
  }

  /** Validates a folder of {@code tenant} and returns it with a trailing slash, or empty for the whole tenant. */
  static String normalizeFolder(String tenant, String sent) throws Failure {
    if (sent.isEmpty() || sent.equals("/")) {
      return "";
    }
    String folder = sent.endsWith("/") ? sent : sent + "/";
    if (folder.getBytes(StandardCharsets.UTF_8).length > MAX_FOLDER_BYTES + 1) {
      throw Failure.badRequest("a mount's folder can have at most " + MAX_FOLDER_BYTES + " bytes");
    }
    String error = Validation.secretPath(folder);
    if (error != null) {
      throw Failure.badRequest("invalid folder: " + error);
    }
    if (!segments(folder).stream().allMatch(MountRules::isAddressable)) {
      throw Failure.badRequest("a mount's folder must have no leading slash, and no empty, '.' or '..' segment");
    }
    requireInsideTenant(tenant, folder);
    return folder;
  }

  /** Whether a path within {@code tenant} stays there: the system tenant's paths can name other tenants. */
  public static boolean isInsideTenant(String tenant, String path) {
    return !tenant.isEmpty() || path.isEmpty()
        || TenantPath.find(path).filter(parsed -> parsed.tenant().isEmpty()).isPresent();
  }

  public static void requireInsideTenant(String tenant, String path) throws Failure {
    if (!isInsideTenant(tenant, path)) {
      throw Failure.badRequest("a mount alias cannot lead into another tenant: use an alias of that tenant");
    }
  }

  /** Throws unless a new alias fits into the table. As in Vault, mounts cannot contain each other. */
  static void requireFits(MountTable table, String path) throws Failure {
    Optional<String> overlapping = table.aliases().values().stream().filter(other -> other.overlaps(path))
        .map(Mount::path).findFirst();
    if (overlapping.isPresent()) {
      throw Failure.badRequest(path + " overlaps the mount alias " + overlapping.get() + ": delete that one first");
    }
    if (table.aliases().size() >= MAX_ALIASES) {
      throw Failure.badRequest("a tenant can have at most " + MAX_ALIASES + " mount aliases: delete one first");
    }
  }

  private static List<String> segments(String withSlash) {
    return List.of(withSlash.substring(0, withSlash.length() - 1).split("/", -1));
  }

  private static boolean isAddressable(String segment) {
    return !segment.isEmpty() && !segment.equals(".") && !segment.equals("..");
  }
}
