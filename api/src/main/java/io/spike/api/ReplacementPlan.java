package io.spike.api;

import java.util.List;

/**
 * Where a credential's new value may be written.
 *
 * @param credential its ID
 * @param name its name
 * @param places those in current versions
 * @param former those that no longer have it, each in a kept version that did
 * @param knownAs the name of the incident's credential that has the request's value; empty if none does
 */
@Json
public record ReplacementPlan(String credential, String name, List<PlannedPlace> places,
    @OmitEmpty List<PlannedPlace> former, @OmitEmpty String knownAs) {

  public ReplacementPlan {
    places = List.copyOf(places);
    former = List.copyOf(former);
  }
}
