package io.spike.api;

import java.util.List;

/**
 * Requests the edits that replace a credential of an incident. Request them without {@code reviewed} first, and show them.
 *
 * @param id the incident's ID
 * @param credential the credential's ID
 * @param value the new value, or a URL that has it where a stored URL has the old one; not stored
 * @param rotated whether the new value is the one that a rotation rule has published
 * @param places the doubtful places to write, and the rule to follow, as {@code PATH}, {@code PATH#KEY} or {@code PATH#KEY:NAME}
 * @param reviewed the places to write, as an earlier plan showed them; one that has changed since is skipped
 * @param after {@code next} of the previous response
 */
@Json(required = {"id", "credential"})
@OmitEmpty
public record RewritePlanRequest(String id, String credential, String value, boolean rotated, List<String> places,
    List<PlannedPlace> reviewed, String after) {

  public RewritePlanRequest {
    places = List.copyOf(places);
    reviewed = List.copyOf(reviewed);
  }

  @Override
  public String toString() {
    return "RewritePlanRequest[redacted]";
  }
}
