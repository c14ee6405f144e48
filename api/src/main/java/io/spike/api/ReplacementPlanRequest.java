package io.spike.api;

/**
 * Requests the plan for replacing a credential of an incident.
 *
 * @param id the incident's ID
 * @param credential the credential's ID; empty for all that a rule has rotated and that still have copies
 * @param value the new value, to check that the subject does not know it; optional, and not stored
 * @param after {@code next} of the previous response
 */
@Json(required = "id")
@OmitEmpty
public record ReplacementPlanRequest(String id, String credential, String value, String after) {

  @Override
  public String toString() {
    return "ReplacementPlanRequest[redacted]";
  }
}
