package io.spike.api;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The response to a {@link LogRequest}: a page of entries.
 *
 * @param entries ascending, at most {@link Limits#MAX_LOG_ENTRIES}; empty if there are none, and on errors
 * @param next the first sequence number not scanned, where the next page begins
 * @param newest the sequence number of the log's newest entry
 * @param err null on success
 * @param gaps for {@code closeCounts}, names the nodes that did not commit theirs
 */
@Json
public record LogAnswer(List<LogEntry> entries, long next, long newest, @Nullable ErrorCode err,
    @OmitEmpty List<AuditGap> gaps) {

  public LogAnswer {
    entries = List.copyOf(entries);
    gaps = List.copyOf(gaps);
  }

  /** A page without gaps. */
  public LogAnswer(List<LogEntry> entries, long next, long newest, @Nullable ErrorCode err) {
    this(entries, next, newest, err, List.of());
  }
}
