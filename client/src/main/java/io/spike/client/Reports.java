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

/** Reports on the log. Thread-safe. */
public final class Reports {

  private final SpikeClient client;

  Reports(SpikeClient client) {
    this.client = client;
  }

  /** A page of what changed between two moments. */
  public DiffAnswer diff(DiffRequest request) {
    return client.call(AuditEndpoints.AUDIT_DIFF, request);
  }

  /**
   * Why somebody was denied something.
   *
   * @param reference id of the request that was denied, {@link SpikeException#requestId} where a call of this client was
   */
  public WhyAnswer why(String reference) {
    return client.call(AuditEndpoints.AUDIT_WHY, new WhyRequest(reference));
  }

  /** A page of what changed policies would have meant for accesses on record. */
  public SimulateAnswer simulate(SimulateRequest request) {
    return client.call(PolicyEndpoints.SIMULATE_POLICIES, request);
  }

  /** What proves a span of the log, not verified here: {@link io.spike.client.audit.SpanVerifier} does that. */
  public AuditSpan span(long first, long last) {
    return client.call(AuditEndpoints.AUDIT_SPAN, new SpanRequest(first, last, true));
  }
}
