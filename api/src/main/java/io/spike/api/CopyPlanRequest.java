package io.spike.api;

import java.util.List;
import java.util.OptionalLong;

/**
 * The copies to plan.
 *
 * @param copies 1 to 100
 * @param move whether each source is deleted afterwards
 * @param valuesOnly whether the destinations keep their metadata, as they always do if a copy names a version or keys
 */
@Json(required = {"copies"})
public record CopyPlanRequest(List<Copy> copies, @OmitEmpty boolean move, @OmitEmpty boolean valuesOnly) {

  public static final int MAX_COPIES = 100;

  /**
   * One copy.
   *
   * @param version the source's version; 0 for the current one
   * @param cas the version that the destination must have, 0 for none; absent for any
   * @param keys the keys to copy into a destination that keeps its others; empty for the whole secret
   */
  @Json(required = {"source", "destination"})
  public record Copy(String source, String destination, @OmitEmpty long version, @OmitEmpty OptionalLong cas,
      @OmitEmpty List<String> keys) {}
}
