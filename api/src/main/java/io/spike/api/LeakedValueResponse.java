package io.spike.api;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What matches a leaked value.
 *
 * @param id the incident; empty after a dry run, or if nothing matches
 * @param existing whether that incident was already open
 * @param matches the tokens, secret IDs and versions of secrets
 * @param gaps what could not be searched, and why readers may be missing
 * @param notes what else the matches leave out
 * @param preview after a dry run with matches, the items that the incident would have
 * @param next while the search is running, the {@code after} with which to repeat the request; otherwise empty
 * @param err null on success
 */
@Json
public record LeakedValueResponse(@OmitEmpty String id, @OmitEmpty boolean existing, List<LeakMatch> matches,
    @OmitEmpty List<AuditGap> gaps, @OmitEmpty List<String> notes, @OmitEmpty @Nullable IncidentResponse preview,
    @OmitEmpty String next, @Nullable ErrorCode err) {

  public LeakedValueResponse {
    matches = List.copyOf(matches);
    gaps = List.copyOf(gaps);
    notes = List.copyOf(notes);
  }

  public static LeakedValueResponse pending(String next) {
    return new LeakedValueResponse("", false, List.of(), List.of(), List.of(), null, next, null);
  }
}
