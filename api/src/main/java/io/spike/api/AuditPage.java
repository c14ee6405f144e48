package io.spike.api;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Answer to {@link AuditQuery}.
 *
 * @param records newest first; empty where they are counted
 * @param groups how many answers there were of each kind on this page, for the caller to add up; empty where nothing is counted
 * @param next what the next page begins after, empty for the last; a page may be empty and not the last
 * @param first sequence of the entry where the bounds begin: the larger of {@link AuditQuery#from()} and the last one before
 *        {@link AuditQuery#since()}; 1 without bounds, 0 where answers are counted
 * @param last where they end: the smaller of {@link AuditQuery#to()} and the first one behind {@link AuditQuery#until}; the newest without
 *        bounds, 0 where answers are counted. Records can lie behind it, since answers reach the log after they are given
 * @param err null on success
 * @param gaps what the result leaves out; empty if it is complete
 */
@Json
public record AuditPage(List<AuditRecord> records, @OmitEmpty List<Group> groups, String next, long first, long last,
    @Nullable ErrorCode err, @OmitEmpty List<AuditGap> gaps) {

  /** Copies the lists. */
  public AuditPage {
    records = List.copyOf(records);
    groups = List.copyOf(groups);
    gaps = List.copyOf(gaps);
  }

  /** A complete result. */
  public AuditPage(List<AuditRecord> records, List<Group> groups, String next, long first,
      long last, @Nullable ErrorCode err) {
    this(records, groups, next, first, last, err, List.of());
  }

  /** How many answers have something in common. */
  @Json
  public record Group(String key, long count) {}
}
