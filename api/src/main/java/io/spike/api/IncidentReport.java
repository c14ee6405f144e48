package io.spike.api;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The data in the signed page of an incident. The format is specified in docs/reference/verify.md, section "Incident reports".
 *
 * @param format {@link #FORMAT}
 * @param incident its subject, period and state
 * @param items what was exposed, and how each was resolved
 * @param notes what the items leave out
 * @param scanned the position of the state that it shows
 * @param created when the cluster signed it
 * @param proofs of the entries of the opening, of each decision and of each closing
 * @param credentials as in {@link IncidentResponse}
 */
@Json
public record IncidentReport(String format, @Nullable Incident incident, List<IncidentItem> items, List<String> notes,
    Position scanned, Instant created, List<AuditBundle> proofs, @OmitEmpty List<IncidentItem> credentials) {

  public static final String FORMAT = "spike-incident-report/1";

  /** The page's line with this data starts so, and ends with {@link #DATA_END}. */
  public static final String DATA_START = "<script type=\"application/json\" id=\"data\">";
  public static final String DATA_END = "</script>";

  public IncidentReport {
    items = List.copyOf(items);
    notes = List.copyOf(notes);
    proofs = List.copyOf(proofs);
    credentials = List.copyOf(credentials);
  }

  public IncidentChecklist checklist() {
    return new IncidentChecklist(items, credentials);
  }
}
