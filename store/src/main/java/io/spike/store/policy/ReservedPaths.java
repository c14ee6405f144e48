package io.spike.store.policy;

import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import io.spike.store.tenant.TenantPath;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The paths that represent operations instead of secrets, and Go SPIKE's rule (its ADR-0033) for access to them: the
 * policy's path pattern must match the whole path, and its identity pattern the whole ID.
 */
public final class ReservedPaths {

  /** Writing, reading and listing policies. */
  public static final String ACL = "spike/system/acl";
  /** Listing secrets. */
  public static final String SECRETS = "spike/system/secret";
  /** Using the cipher. */
  public static final String CIPHER = "spike/system/cipher/exec";

  /**
   * Starts the path, inside a tenant, that stands for the secret IDs of an AppRole role. No SPIFFE ID has a colon, so it
   * is outside the scope of every folder's administrator.
   */
  public static final String SECRET_IDS = "secret-id:";

  private static final List<String> ALL = List.of(ACL, SECRETS, CIPHER);
  private static final Set<String> WILDCARD_PATTERNS = Set.of(".*", "^.*", ".*$");

  private ReservedPaths() {}

  /** Whether a full or relative path, or every path with this prefix, stands for secret IDs. */
  public static boolean isSecretIds(String path) {
    return path.startsWith(SECRET_IDS) || (path.contains(SECRET_IDS)
        && TenantPath.find(path).filter(inTenant -> inTenant.path().startsWith(SECRET_IDS)).isPresent());
  }

  /** Whether {@code path} is one of them, exactly. */
  public static boolean contains(String path) {
    return ALL.contains(path);
  }

  /** The reserved paths that a policy with these patterns may act on. */
  static Set<String> accessibleBy(PolicyPattern path, String spiffeIdPattern, String pathPattern) {
    return ALL.stream().filter(reserved -> path.matches(reserved) && matchesEntirely(pathPattern, reserved)
        && isAnchoredOrWildcard(spiffeIdPattern)).collect(Collectors.toUnmodifiableSet());
  }

  /**
   * Why a new policy is rejected: its patterns are not precise enough for the first reserved path that it matches. Null
   * if it is acceptable. Both patterns must compile.
   */
  public static @Nullable String validationError(String spiffeIdPattern, String pathPattern) {
    Pattern path = Pattern.compile(pathPattern);
    for (String reserved : ALL) {
      if (path.matcher(reserved).find()) {
        return !matchesEntirely(pathPattern, reserved)
            ? "pathPattern matches a substring of the reserved path " + reserved
                + "; anchor the pattern or use the full path"
            : !isAnchoredOrWildcard(spiffeIdPattern)
                ? "spiffeidPattern must start with ^ and end with $ when pathPattern matches the reserved path "
                    + reserved + "; this applies to every alternative"
                : null;
      }
    }
    return null;
  }

  private static boolean isAnchoredOrWildcard(String spiffeIdPattern) {
    if (GroupGrantee.isGroup(spiffeIdPattern)) {
      return true;
    }
    PatternTree tree = PatternTree.of(spiffeIdPattern);
    return (tree.isAnchored(false) && tree.isAnchored(true)) || WILDCARD_PATTERNS.contains(spiffeIdPattern);
  }

  private static boolean matchesEntirely(String pattern, String text) {
    try {
      return Pattern.compile("^(?:" + pattern + ")$").matcher(text).find();
    } catch (PatternSyntaxException _) {
      return false;
    }
  }
}
