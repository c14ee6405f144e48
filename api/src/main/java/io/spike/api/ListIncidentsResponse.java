package io.spike.api;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Incidents, with the present state of the items that earlier scans have found.
 *
 * @param incidents by tenant, oldest first
 * @param gaps the tenants whose incidents are missing
 * @param next while the result is being computed, the {@code after} with which to repeat the request; otherwise empty
 * @param err null on success
 */
@Json
public record ListIncidentsResponse(List<Incident> incidents, @OmitEmpty List<AuditGap> gaps, @OmitEmpty String next,
    @Nullable ErrorCode err) {

  public ListIncidentsResponse {
    incidents = List.copyOf(incidents);
    gaps = List.copyOf(gaps);
  }
}
