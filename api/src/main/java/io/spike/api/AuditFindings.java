package io.spike.api;

import java.util.List;

/**
 * What a question about who did what was answered, with the whole span of the log that could tell of it: so nothing can be left out
 * without a trace.
 *
 * @param format {@link #FORMAT_2}, or {@link #FORMAT}
 * @param query the filter as flags; verifiers recompute {@code found} from it
 * @param found the records of the span that answer it, newest first
 */
@Json(strict = "a file of findings")
public record AuditFindings(String format, String query, List<Found> found, AuditSpan span) {

  /** What older versions wrote: no tenant names, and quotes in the query are not escaped. */
  public static final String FORMAT = "spike-audit-findings/1";
  /** What is written now. */
  public static final String FORMAT_2 = "spike-audit-findings/2";

  /** Copies the list. */
  public AuditFindings {
    found = List.copyOf(found);
  }

  /**
   * A record.
   *
   * @param sequence of its entry
   * @param ordinal its place among the answers that this tells of, from 0; 0 where it is the entry itself
   */
  @Json(strict = "a file of findings")
  public record Found(@JsonField(absent = "-1") long sequence, @JsonField(absent = "-1") long ordinal) {}
}
