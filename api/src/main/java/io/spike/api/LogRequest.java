package io.spike.api;

/**
 * {@code POST /v1/audit/log}, which returns a {@link LogAnswer}.
 *
 * @param from the first sequence number to scan; 0 means 1
 * @param to the last sequence number; 0 means the newest
 * @param kind an entry kind from docs/reference/verify.md; empty for all
 * @param closeCounts whether the nodes first commit their open counts of repeated reads; not for a client that follows the log
 */
@Json(required = {})
public record LogRequest(long from, long to, String kind, @OmitEmpty boolean closeCounts) {

  /** A request that leaves the counts open. */
  public LogRequest(long from, long to, String kind) {
    this(from, to, kind, false);
  }
}
