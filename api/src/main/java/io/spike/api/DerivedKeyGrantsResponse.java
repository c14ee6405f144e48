package io.spike.api;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A rule's derived keys in other secrets whose authors may still read the rule's secret and write those.
 *
 * @param grants the keys that the controller may write
 * @param err null on success
 */
@Json
public record DerivedKeyGrantsResponse(List<DerivedKeyGrant> grants, @Nullable ErrorCode err) {
  /**
   * One key.
   *
   * @param derivedKey as in the rule
   * @param version of the rule's secret when the author added the key
   */
  @Json
  public record DerivedKeyGrant(DerivedKey derivedKey, long version) {}
}
