package io.spike.api.secret;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The names of transit keys, and the paths on which policies grant their use. A key's <i>qualified name</i> is unique in its tenant:
 * {@code orders} at {@code transit/}, and {@code sops/orders} at {@code sops/}.
 */
public final class TransitPaths {
  /** The mount that every tenant has. */
  public static final String DEFAULT_MOUNT = "transit/";
  /** The start of every policy path. */
  public static final String PREFIX = "spike/system/transit/";
  /** The start of the policy paths at other mounts than {@code transit/}. */
  public static final String MOUNTED_PREFIX = PREFIX + "@";

  private static final String LIST = "list";

  private TransitPaths() {}

  /**
   * The path inside a tenant on which a policy grants {@code execute}; it ends with the key. At other mounts than {@code transit/},
   * neither the action nor the key is a segment of its own, so that patterns which were written for {@code transit/} do not match.
   *
   * @param mount with or without a trailing slash
   * @param action {@code encrypt}, {@code decrypt}, {@code rewrap}, {@code datakey/plaintext}, {@code datakey/wrapped}, {@code read},
   *     {@code manage}, or {@code list}, which ignores the key
   */
  public static String policyPath(String mount, String action, String key) {
    String qualifier = qualifiedName(mount, "");
    String start = (qualifier.isEmpty() ? PREFIX : MOUNTED_PREFIX + qualifier) + action;
    return action.equals(LIST) ? start : start + (qualifier.isEmpty() ? "/" : ":") + key;
  }

  /** The qualified name in a {@link #policyPath}; empty if the path is not one of this action. */
  public static Optional<String> parsePolicyPath(String path, String action) {
    boolean isList = action.equals(LIST);
    if (!path.startsWith(MOUNTED_PREFIX)) {
      String start = policyPath(DEFAULT_MOUNT, action, "");
      return (isList ? path.equals(start) : path.startsWith(start))
          ? Optional.of(path.substring(start.length()))
          : Optional.empty();
    }
    int keyStart = isList ? path.length() : path.indexOf(':') + 1;
    String separator = "/" + action + (isList ? "" : ":");
    int mountEnd = keyStart - separator.length();
    return mountEnd >= MOUNTED_PREFIX.length() && path.startsWith(separator, mountEnd)
        ? Optional.of(path.substring(MOUNTED_PREFIX.length(), mountEnd + 1) + path.substring(keyStart))
        : Optional.empty();
  }

  /** @param mount with or without a trailing slash */
  public static String qualifiedName(String mount, String key) {
    String path = mount.endsWith("/") ? mount : mount + "/";
    return path.equals(DEFAULT_MOUNT) ? key : path + key;
  }

  /** With a trailing slash. */
  public static String mountOf(String qualifiedName) {
    int slash = qualifiedName.lastIndexOf('/');
    return slash < 0 ? DEFAULT_MOUNT : qualifiedName.substring(0, slash + 1);
  }

  /** The name within its mount. */
  public static String keyOf(String qualifiedName) {
    return qualifiedName.substring(qualifiedName.lastIndexOf('/') + 1);
  }

  /** Why a qualified name is invalid; null if it is valid. */
  public static @Nullable String nameError(String qualifiedName) {
    if (qualifiedName.equals(DEFAULT_MOUNT + keyOf(qualifiedName))) {
      return "name a key at transit/ without that prefix";
    }
    String error = Validation.mountPath(mountOf(qualifiedName));
    return error == null ? Validation.transitKeyName(keyOf(qualifiedName)) : error;
  }
}
