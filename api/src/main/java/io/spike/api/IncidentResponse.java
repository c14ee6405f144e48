package io.spike.api;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The result of scanning an incident.
 *
 * @param incident null while the scan is running
 * @param items in the order in which to resolve them
 * @param notes what the items leave out, and what could not be stored
 * @param scanned the position of the state that the result shows
 * @param next while the scan is running, the {@code after} with which to repeat the request; otherwise empty
 * @param err null on success
 * @param progress while the scan is reading the stored values
 * @param credentials one for each value in the items' secrets; only for an administrator who may read them
 * @param sections the to-do list, in the order in which to work through it
 * @param discardable whether it is open, and nothing prevents discarding it as a mistake
 */
@Json
public record IncidentResponse(@OmitEmpty @Nullable Incident incident, List<IncidentItem> items,
    @OmitEmpty List<String> notes, @OmitEmpty @Nullable Position scanned, @OmitEmpty String next,
    @Nullable ErrorCode err, @OmitEmpty @Nullable ScanProgress progress, @OmitEmpty List<IncidentItem> credentials,
    @OmitEmpty List<IncidentSection> sections, @OmitEmpty boolean discardable) {

  public IncidentResponse {
    items = List.copyOf(items);
    notes = List.copyOf(notes);
    credentials = List.copyOf(credentials);
    sections = List.copyOf(sections);
  }

  public IncidentResponse(@Nullable Incident incident, List<IncidentItem> items, List<String> notes,
      @Nullable Position scanned, String next, @Nullable ErrorCode err, @Nullable ScanProgress progress) {
    this(incident, items, notes, scanned, next, err, progress, List.of(), List.of(), false);
  }

  public static IncidentResponse pending(String next) {
    return pending(next, null);
  }

  public static IncidentResponse pending(String next, @Nullable ScanProgress progress) {
    return new IncidentResponse(null, List.of(), List.of(), null, next, null, progress);
  }
}
