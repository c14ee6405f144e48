package io.spike.store.policy;

import com.google.protobuf.InvalidProtocolBufferException;
import io.spike.store.cluster.FeatureLevel;
import io.spike.store.crypto.DecryptionException;
import io.spike.store.transit.TransitAction;
import java.util.List;

/**
 * A policy's content: callers that match one pattern get these permissions on paths that match the other. Both are RE2
 * and, as in Go SPIKE, unanchored unless they contain anchors.
 *
 * @param permissions as written, at least one
 */
public record PolicyText(String spiffeIdPattern, String pathPattern, List<Permission> permissions, PatternForm form) {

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
    return Math.max(isForGroup() ? FeatureLevel.GROUPS : SpiffeIdPatterns.minFeatureLevel(spiffeIdPattern),
        permissions.contains(Permission.METADATA)
            ? FeatureLevel.METADATA_PERMISSION
            : permissions.contains(Permission.PUT) ? FeatureLevel.PUT_PERMISSION : FeatureLevel.FIRST);
  }

  /** The content of the value payload: deterministic protobuf. */
  public byte[] encode() {
    var out = io.spike.store.proto.PolicyText.newBuilder().setSpiffeIdPattern(spiffeIdPattern)
        .setPathPattern(pathPattern).setForm(form.code());
    permissions.forEach(permission -> out.addPermissions(permission.code()));
    return out.build().toByteArray();
  }

  public static PolicyText decode(byte[] content) throws DecryptionException {
    try {
      var in = io.spike.store.proto.PolicyText.parseFrom(content);
      return new PolicyText(in.getSpiffeIdPattern(), in.getPathPattern(),
          in.getPermissionsList().stream().map(Permission::of).toList(), PatternForm.of(in.getForm()));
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
    return grantsTransit() && ReservedPaths.matchesWithheldTransitPath(this);
  }
}
