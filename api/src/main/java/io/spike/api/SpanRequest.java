package io.spike.api;

/**
 * {@code POST /v1/audit/span}, answered by an {@link AuditSpan}.
 *
 * @param first sequence of the first entry, from 1
 * @param last sequence of the last one, at most {@link Limits#MAX_LOG_ENTRIES} entries in all
 * @param support whether the response may have {@link AuditSpan#support()}, which older clients reject
 */
@Json
public record SpanRequest(@JsonField(min = 1) long first, long last, @OmitEmpty boolean support) {

  /** Without support. */
  public SpanRequest(long first, long last) {
    this(first, last, false);
  }
}
