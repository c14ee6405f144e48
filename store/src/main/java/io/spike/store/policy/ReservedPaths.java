package io.spike.store.policy;

import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import io.spike.api.secret.TransitPaths;
import io.spike.store.cluster.FeatureLevel;
import io.spike.store.tenant.TenantPath;
import io.spike.store.transit.TransitAction;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The paths that represent operations instead of secrets. To grant one, a policy must match it and pass its rule:
 *
 * <ul>
 * <li>Go SPIKE's three paths keep its rule (its ADR-0033): the path pattern matches the whole path, and the identity
 * pattern the whole ID. A wildcard is enough, so {@code {{name}}} is excluded: a namespace can be named spike.
 * <li>Whoever writes policies can give itself any access, so that also needs a pattern that spells out {@link #ACL}.
 * <li>A transit path needs an alternative that spells out the transit prefix, so that no wildcard for secrets allows
 * decryption. This restricts only {@code execute}, because a secret can have the same path. At another mount than
 * {@code transit/}, the prefix includes the at sign, so that a new mount widens no policy.
 * <li>A secret ID gives another identity, so the whole pattern must begin with {@link #SECRET_IDS}.
 * </ul>
 *
 * <p>The last two allow {@code {{name}}}, because captured text cannot supply their prefixes.
 *
 * <p>A policy with exclusions grants neither Go SPIKE's paths nor a tenant's settings: listing all secrets, writing a
 * policy or setting a lifetime would reach what it excludes.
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
  private static final Set<Permission> ONLY_FOR_SECRETS = Set.of(Permission.GET, Permission.DELETE,
      Permission.UNDELETE);
  private static final Set<String> WILDCARD_PATTERNS = Set.of(".*", "^.*", ".*$");

  private ReservedPaths() {}

  /** Whether a full or relative path, or every path with this prefix, stands for secret IDs. */
  public static boolean isSecretIds(String path) {
    return path.startsWith(SECRET_IDS) || (path.contains(SECRET_IDS)
        && TenantPath.find(path).filter(inTenant -> inTenant.path().startsWith(SECRET_IDS)).isPresent());
  }

  /** Whether {@code path} is one of Go SPIKE's three, exactly. */
  public static boolean contains(String path) {
    return ALL.contains(path);
  }

  private static boolean isTenantSettings(String fullPath) {
    return fullPath.endsWith(SECRETS) && TenantPath.find(fullPath).filter(at -> at.path().equals(SECRETS)).isPresent();
  }

  /** A pattern for the paths that no policy with exclusions grants, in the form of such a policy of this tenant. */
  static String withheldByExclusions(String tenant, PatternForm form) {
    return tenant.isEmpty()
        ? "^(" + ACL + "|" + CIPHER + "|(tenants/[^/]+/)?" + SECRETS + ")$"
        : Literals.exactly((form == PatternForm.FULL ? "tenants/" + tenant + "/" : "") + SECRETS);
  }

  /** The rules, applied to one policy. Immutable. */
  static final class Grants {

    private final PolicyText text;
    private final Set<String> operations;
    private final boolean writesPolicies;
    private final boolean hasSecretIds;
    private final PrefixGrant transit;
    private final PrefixGrant mountedTransit;

    Grants(PolicyText text, PolicyPattern path, int featureLevel) {
      this.text = text;
      String pathPattern = text.widestPathPattern();
      operations = text.hasExclusions() || CallerSegments.isUsedBy(text.spiffeIdPattern(), text.pathPattern())
          ? Set.of()
          : ALL.stream().filter(reserved -> path.matches(reserved) && matchesEntirely(pathPattern, reserved)
              && isAnchoredOrWildcard(text.spiffeIdPattern())).collect(Collectors.toUnmodifiableSet());
      writesPolicies = operations.contains(ACL) && (featureLevel < FeatureLevel.EXPLICIT_POLICIES
          || matchesEntirely(LiteralAlternatives.withoutWildcards(PatternTree.of(pathPattern)).toPattern(), ACL));
      hasSecretIds = isSecretIds(path.prefix());
      transit = PrefixGrant.of(text, TransitPaths.PREFIX);
      mountedTransit = PrefixGrant.of(text, TransitPaths.MOUNTED_PREFIX);
    }

    /**
     * The rule that withholds a path which the policy matches; null if none does.
     *
     * @param matched the path in the form of the policy's pattern
     */
    Explanation.@Nullable Mismatch findMismatch(String fullPath, String matched, Permission permission) {
      if (text.hasExclusions() && (ALL.contains(fullPath) || isTenantSettings(fullPath))) {
        return Explanation.Mismatch.RESERVED;
      }
      if (ONLY_FOR_SECRETS.contains(permission) && (ALL.contains(fullPath) || isSecretIds(fullPath))
          && !text.permits(permission.parent())) {
        return Explanation.Mismatch.PERMISSION;
      }
      if (isSecretIds(fullPath) ? !hasSecretIds : ALL.contains(fullPath) && !operations.contains(fullPath)) {
        return Explanation.Mismatch.PRECISION;
      }
      if (!writesPolicies && permission.parent() == Permission.WRITE && fullPath.equals(ACL)) {
        return Explanation.Mismatch.POLICY_WRITES;
      }
      if (permission != Permission.EXECUTE || TransitAction.ofFullPath(fullPath).isEmpty()) {
        return null;
      }
      if (TenantPath.find(fullPath).orElseThrow().path().startsWith(TransitPaths.MOUNTED_PREFIX)) {
        return mountedTransit.allows(matched) ? null : Explanation.Mismatch.TRANSIT_MOUNT;
      }
      return transit.allows(matched) ? null : Explanation.Mismatch.TRANSIT;
    }

    /** Whether the rules provably withhold nothing from this policy that they leave to the other. */
    boolean covers(Grants other) {
      return operations.containsAll(other.operations) && (hasSecretIds || !other.hasSecretIds)
          && (writesPolicies || !other.writesPolicies || !other.text.permits(Permission.WRITE))
          && transit.covers(other.transit) && mountedTransit.covers(other.mountedTransit);
    }

    /** Those of Go SPIKE's paths that it may act on. */
    Set<String> operations() {
      return operations;
    }
  }

  /**
   * The part of a path pattern that spells out a transit prefix.
   *
   * @param alternatives null unless only some alternatives do
   */
  private record PrefixGrant(boolean exists, @Nullable Pattern alternatives) {

    static PrefixGrant of(PolicyText text, String prefix) {
      Optional<PatternTree> found = transitAlternatives(text, prefix);
      return new PrefixGrant(found.isPresent(),
          found.filter(tree -> !tree.equals(PatternTree.of(text.widestPathPattern())))
              .map(tree -> Pattern.compile(tree.toPattern())).orElse(null));
    }

    /** For a path that the whole pattern matches. */
    boolean allows(String matched) {
      return exists && (alternatives == null || alternatives.matcher(matched).find());
    }

    boolean covers(PrefixGrant other) {
      return !other.exists || (exists && (alternatives == null
          || (other.alternatives != null && alternatives.pattern().equals(other.alternatives.pattern()))));
    }
  }

  static boolean namesTransit(String pathPattern) {
    return pathPattern.replace("\\/", "/").contains(TransitAction.PREFIX);
  }

  private static Optional<PatternTree> transitAlternatives(PolicyText text, String prefix) {
    return namesTransit(text.pathPattern())
        ? LiteralAlternatives.containing(prefix, PatternTree.of(text.widestPathPattern()))
        : Optional.empty();
  }

  /** Whether the pattern matches an action on some possible key at {@code transit/} without granting it; true if undecidable. */
  static boolean matchesWithheldTransitPath(PolicyText text) {
    String pattern = text.widestPathPattern();
    PatternTree granting = transitAlternatives(text, TransitPaths.PREFIX).orElse(PatternTree.Scan.NO_CHARACTER);
    String actions = Arrays.stream(TransitAction.values()).map(action -> action.path("\\w([\\w.-]*\\w)?"))
        .collect(Collectors.joining("|", text.form() == PatternForm.FULL ? "^(tenants/[a-z0-9-]+/)?(" : "^(", ")$"));
    try {
      return !granting.equals(PatternTree.of(pattern)) && new PatternAutomaton(pattern, "")
          .matchesMoreThan(new PatternAutomaton(pattern, granting, ""), new PatternAutomaton(actions, ""));
    } catch (PatternAutomaton.UnsupportedPatternException _) {
      return true;
    }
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
