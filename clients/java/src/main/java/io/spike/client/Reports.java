package io.spike.client;

import io.spike.api.AuditSpan;
import io.spike.api.DiffAnswer;
import io.spike.api.DiffRequest;
import io.spike.api.SimulateAnswer;
import io.spike.api.SimulateRequest;
import io.spike.api.SpanRequest;
import io.spike.api.WhyAnswer;
import io.spike.api.WhyRequest;
import io.spike.api.endpoint.AuditEndpoints;
import io.spike.api.endpoint.PolicyEndpoints;

/**
 * Reports derived from the event log: what changed, why a request was denied, and what a policy change would do.
 * Obtained from {@link SpikeClient#reports()}. Thread-safe.
 */
public final class Reports {

  private final SpikeClient client;

  Reports(SpikeClient client) {
    this.client = client;
  }

  /** Returns a page of the changes between two points in time. */
  public DiffAnswer diff(DiffRequest request) {
    return client.call(AuditEndpoints.AUDIT_DIFF, request);
  }

  /**
   * Explains why a request was denied.
   *
   * @param reference the ID of the denied request, for example from {@link SpikeException#requestId}
   */
  public WhyAnswer why(String reference) {
    return client.call(AuditEndpoints.AUDIT_WHY, new WhyRequest(reference));
  }

  /** Returns a page of the effects that policy changes would have had on recorded accesses. */
  public SimulateAnswer simulate(SimulateRequest request) {
    return client.call(PolicyEndpoints.SIMULATE_POLICIES, request);
  }

  /** Returns an unverified proof of a span of the log. Verify it with {@link io.spike.client.audit.SpanVerifier}. */
  public AuditSpan span(long first, long last) {
    return client.call(AuditEndpoints.AUDIT_SPAN, new SpanRequest(first, last, true));
  }
}
