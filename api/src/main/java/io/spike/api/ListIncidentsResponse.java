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
 * @param items for a request with a path, the items about that secret
 * @param unscanned for a request with a path, the IDs of the incidents that could cover it but have no stored items yet
 */
@Json
public record ListIncidentsResponse(List<Incident> incidents, @OmitEmpty List<AuditGap> gaps, @OmitEmpty String next,
    @Nullable ErrorCode err, @OmitEmpty List<SecretItem> items, @OmitEmpty List<String> unscanned) {

  public ListIncidentsResponse {
    incidents = List.copyOf(incidents);
    gaps = List.copyOf(gaps);
    items = List.copyOf(items);
    unscanned = List.copyOf(unscanned);
  }

  public ListIncidentsResponse(List<Incident> incidents, List<AuditGap> gaps, String next, @Nullable ErrorCode err) {
    this(incidents, gaps, next, err, List.of(), List.of());
  }

  /**
   * An item about the requested secret.
   *
   * @param incident the ID of its incident
   * @param subject that incident's subject
   * @param item with its present state
   */
  @Json
  public record SecretItem(String incident, String subject, IncidentItem item) {}
}
