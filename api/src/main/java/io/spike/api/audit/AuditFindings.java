package io.spike.api.audit;

import io.spike.api.AuditSpan;
import io.spike.api.Json;
import io.spike.api.JsonField;
import java.util.List;

/**
 * The result of an audit query with the whole span of the log that it covers, so that any omission is detectable.
 *
 * @param format {@link #FORMAT_3}, {@link #FORMAT_2} or {@link #FORMAT}
 * @param query the filter as flags; verifiers recompute {@code found} from it
 * @param found the matching records in the span, newest first
 */
@Json(strict = "a file of findings")
public record AuditFindings(String format, String query, List<Found> found, AuditSpan span) {

  /** The format of older versions: no tenant names, and quotes in the query are not escaped. */
  public static final String FORMAT = "spike-audit-findings/1";
  /** Counts the system tenant's records of a request toward another tenant only for operations on secrets. */
  public static final String FORMAT_2 = "spike-audit-findings/2";
  /** Does so for every operation. Written only if that changes the result. */
  public static final String FORMAT_3 = "spike-audit-findings/3";

  public AuditFindings {
    found = List.copyOf(found);
  }

  /**
   * The location of a record.
   *
   * @param sequence its entry's sequence number
   * @param ordinal its index among the entry's access records, from 0; 0 for the entry itself
   */
  @Json(strict = "a file of findings")
  public record Found(@JsonField(absent = "-1") long sequence, @JsonField(absent = "-1") long ordinal) {}
}
