package io.spike.client;

import io.spike.api.AuditSpan;
import io.spike.api.DiffAnswer;
import io.spike.api.DiffRequest;
import io.spike.api.Routes;
import io.spike.api.SimulateAnswer;
import io.spike.api.SimulateRequest;
import io.spike.api.SpanRequest;
import io.spike.api.WhyAnswer;
import io.spike.api.WhyRequest;
import io.spike.api.wire.AuditCodecs;
import io.spike.api.wire.ReportCodecs;
import io.spike.api.wire.SimulateCodecs;

/** Reports on the log. Thread-safe. */
public final class Reports {

  private final SpikeClient client;

  Reports(SpikeClient client) {
    this.client = client;
  }

  /** A page of what changed between two moments. */
  public DiffAnswer diff(DiffRequest request) {
    return client.post(Routes.AUDIT_DIFF, Routes.ACTION_NONE, ReportCodecs.DIFF_REQUEST.encode(request),
        ReportCodecs.DIFF_ANSWER);
  }

  /**
   * Why somebody was denied something.
   *
   * @param reference id of the request that was denied, {@link SpikeException#requestId} where a call of this client was
   */
  public WhyAnswer why(String reference) {
    return client.post(Routes.AUDIT_WHY, Routes.ACTION_NONE, ReportCodecs.WHY_REQUEST.encode(new WhyRequest(reference)),
        ReportCodecs.WHY_ANSWER);
  }

  /** A page of what changed policies would have meant for accesses on record. */
  public SimulateAnswer simulate(SimulateRequest request) {
    return client.post(Routes.POLICY_SIMULATE, Routes.ACTION_NONE, SimulateCodecs.REQUEST.encode(request),
        SimulateCodecs.ANSWER);
  }

  /** What proves a span of the log, not verified here: {@link io.spike.client.audit.SpanVerifier} does that. */
  public AuditSpan span(long first, long last) {
    return client.post(Routes.AUDIT_SPAN, Routes.ACTION_NONE,
        AuditCodecs.SPAN_REQUEST.encode(new SpanRequest(first, last, true)),
        AuditCodecs.SPAN);
  }
}
