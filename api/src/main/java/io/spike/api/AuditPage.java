package io.spike.api;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The response to an {@link AuditQuery}.
 *
 * @param records newest first; empty for a counting query
 * @param groups this page's counts, for the caller to sum; empty unless counting
 * @param next the cursor for the next page, empty for the last; a page may be empty without being the last
 * @param first the sequence number at which the query's range begins: the larger of {@link AuditQuery#from()} and the
 *     last entry before {@link AuditQuery#since()}; 1 if unbounded, 0 when counting
 * @param last where it ends: the smaller of {@link AuditQuery#to()} and the first entry after {@link AuditQuery#until};
 *     the newest if unbounded, 0 when counting. Records can be in later entries, because access records reach the log
 *     after the response
 * @param err null on success
 * @param gaps what the result leaves out; empty if it is complete
 * @param notes what to know about counts that are only partly in the time range or group
 * @param login the query's login filter; empty if it has none, and from nodes of earlier versions, which ignore it
 */
@Json
public record AuditPage(List<AuditRecord> records, @OmitEmpty List<Group> groups, String next, long first, long last,
    @Nullable ErrorCode err, @OmitEmpty List<AuditGap> gaps, @OmitEmpty String login,
    @OmitEmpty List<String> notes) {

  public AuditPage {
    records = List.copyOf(records);
    groups = List.copyOf(groups);
    gaps = List.copyOf(gaps);
    notes = List.copyOf(notes);
  }

  /** A page without notes. */
  public AuditPage(List<AuditRecord> records, List<Group> groups, String next, long first, long last,
      @Nullable ErrorCode err, List<AuditGap> gaps, String login) {
    this(records, groups, next, first, last, err, gaps, login, List.of());
  }

  /** The number of records with one grouping key. */
  @Json
  public record Group(String key, long count) {}
}
