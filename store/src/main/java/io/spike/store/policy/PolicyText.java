package io.spike.store.policy;

import com.google.protobuf.InvalidProtocolBufferException;
import io.spike.store.cluster.FeatureLevel;
import io.spike.store.crypto.DecryptionException;
import io.spike.store.transit.TransitAction;
import java.util.List;
import java.util.stream.Collectors;

/**
 * A policy's content: callers that match one pattern get these permissions on paths that match the other. Both are RE2
 * and, as in Go SPIKE, unanchored unless they contain anchors.
 *
 * @param permissions as written, at least one
 * @param excludePatterns the paths that it does not grant, in the same form as {@code pathPattern}
 */
public record PolicyText(String spiffeIdPattern, String pathPattern, List<Permission> permissions, PatternForm form,
    List<String> excludePatterns, PolicyPeriod period) {

  /** Stored among the permissions. Older nodes and verifiers reject it, whereas they would ignore the exclusions. */
  private static final int EXCLUSION_MARKER = 127;
  /** The same for a period. */
  private static final int PERIOD_MARKER = 126;

  public PolicyText(String spiffeIdPattern, String pathPattern, List<Permission> permissions, PatternForm form,
      List<String> excludePatterns) {
    this(spiffeIdPattern, pathPattern, permissions, form, excludePatterns, PolicyPeriod.ALWAYS);
  }

  public PolicyText(String spiffeIdPattern, String pathPattern, List<Permission> permissions, PatternForm form) {
    this(spiffeIdPattern, pathPattern, permissions, form, List.of());
  }

  public PolicyText withExcludePatterns(List<String> patterns) {
    return new PolicyText(spiffeIdPattern, pathPattern, permissions, form, patterns, period);
  }

  public PolicyText withPeriod(PolicyPeriod other) {
    return new PolicyText(spiffeIdPattern, pathPattern, permissions, form, excludePatterns, other);
  }

  public boolean hasExclusions() {
    return !excludePatterns.isEmpty();
  }

  /** Whether it differs from the other at most by fewer permissions, more exclusions and a shorter period. */
  public boolean isRestrictionOf(PolicyText other) {
    return form == other.form && spiffeIdPattern.equals(other.spiffeIdPattern) && pathPattern.equals(other.pathPattern)
        && permissions.stream().allMatch(other::permits) && excludePatterns.containsAll(other.excludePatterns)
        && period.isWithin(other.period);
  }

  /** What it grants to whom, for a caller who may read it. */
  public String describe() {
    return permissions.stream().map(Permission::wireName).collect(Collectors.joining(",")) + " on " + pathPattern
        + (hasExclusions() ? " except " + String.join(" and ", excludePatterns) : "") + " to " + spiffeIdPattern
        + period.describe();
  }

  /** Whether it grants this permission, ignoring caller and path. */
  public boolean permits(Permission requested) {
    return permissions.stream().anyMatch(granted -> granted.includes(requested));
  }

  /** Whether {@code spiffeIdPattern} is a {@link GroupGrantee}. */
  public boolean isForGroup() {
    return GroupGrantee.isGroup(spiffeIdPattern);
  }

  /** A plain RE2 pattern for the paths that it could grant to any caller; see {@link CallerSegments}. */
  public String widestPathPattern() {
    return CallerSegments.widen(spiffeIdPattern, pathPattern);
  }

  /** The feature level from which every node can read it. Deciders cannot check this, because the text is encrypted. */
  public int minFeatureLevel() {
    if (period.isLimited()) {
      return FeatureLevel.POLICY_PERIODS;
    }
    int ofGrantee = isForGroup() ? FeatureLevel.GROUPS : SpiffeIdPatterns.minFeatureLevel(spiffeIdPattern);
    return Math.max(Math.max(ofGrantee, CallerSegments.minFeatureLevel(spiffeIdPattern, pathPattern)),
        permissions.stream().mapToInt(Permission::minFeatureLevel)
            .reduce(hasExclusions() ? FeatureLevel.POLICY_EXCLUSIONS : FeatureLevel.FIRST, Math::max));
  }

  /** The content of the value payload: deterministic protobuf. */
  public byte[] encode() {
    var out = io.spike.store.proto.PolicyText.newBuilder().setSpiffeIdPattern(spiffeIdPattern)
        .setPathPattern(pathPattern).setForm(form.code()).addAllExcludePatterns(excludePatterns);
    permissions.forEach(permission -> out.addPermissions(permission.code()));
    if (hasExclusions()) {
      out.addPermissions(EXCLUSION_MARKER);
    }
    if (period.isLimited()) {
      out.addPermissions(PERIOD_MARKER).setPeriod(period.encode());
    }
    return out.build().toByteArray();
  }

  public static PolicyText decode(byte[] content) throws DecryptionException {
    try {
      var in = io.spike.store.proto.PolicyText.parseFrom(content);
      PolicyPeriod period = PolicyPeriod.decode(in.getPeriod());
      return new PolicyText(in.getSpiffeIdPattern(), in.getPathPattern(),
          in.getPermissionsList().stream().filter(code -> code != EXCLUSION_MARKER || in.getExcludePatternsCount() == 0)
              .filter(code -> code != PERIOD_MARKER || !period.isLimited()).map(Permission::of).toList(),
          PatternForm.of(in.getForm()),
          List.copyOf(in.getExcludePatternsList()), period);
    } catch (InvalidProtocolBufferException | IllegalArgumentException e) {
      throw new DecryptionException("malformed policy text: " + e.getMessage());
    }
  }

  /** Omits the patterns, which reveal who may do what. */
  @Override
  public String toString() {
    return "PolicyText[" + form + ", " + permissions + "]";
  }

  /** Whether it is meant to grant {@linkplain TransitAction transit actions}. {@link ReservedPaths} decides which. */
  public boolean grantsTransit() {
    return permits(Permission.EXECUTE) && ReservedPaths.namesTransit(pathPattern);
  }

  /**
   * Whether 0.2.0 granted access through this policy that this version does not; true if that is undecidable. There, one
   * alternative with the transit prefix let all others match transit paths. The path pattern must compile.
   */
  public boolean losesReservedAccess() {
    return grantsTransit() && !hasExclusions() && ReservedPaths.matchesWithheldTransitPath(this);
  }
}
