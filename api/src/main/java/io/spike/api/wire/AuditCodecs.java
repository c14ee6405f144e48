package io.spike.api.wire;

import io.spike.api.AuditBundle;
import io.spike.api.ConsistencyProof;
import io.spike.api.ConsistencyRequest;
import io.spike.api.AuditFindings;
import io.spike.api.AuditHistory;
import io.spike.api.AuditSpan;
import io.spike.api.ProveRequest;
import io.spike.api.SpanRequest;

/**
 * The codecs of the audit routes; see {@code openapi.yaml}.
 *
 * <p>A proof of log entries (a bundle, span, findings file or history) is evidence, so it is read strictly: unknown
 * fields, repeated fields and fields in another case are rejected, because a person and a program could otherwise read
 * different values from it.
 */
public final class AuditCodecs {

  public static final Codec<ProveRequest> PROVE_REQUEST = Codecs.of(ProveRequest.class);
  public static final Codec<ConsistencyRequest> CONSISTENCY_REQUEST = Codecs.of(ConsistencyRequest.class);
  public static final Codec<ConsistencyProof> CONSISTENCY_PROOF = Codecs.of(ConsistencyProof.class);
  public static final Codec<AuditBundle> BUNDLE = Codecs.of(AuditBundle.class);
  public static final Codec<SpanRequest> SPAN_REQUEST = Codecs.of(SpanRequest.class);
  public static final Codec<AuditSpan> SPAN = Codecs.of(AuditSpan.class);
  public static final Codec<AuditFindings> FINDINGS = Codecs.of(AuditFindings.class);
  public static final Codec<AuditHistory> HISTORY = Codecs.of(AuditHistory.class);

  private AuditCodecs() {}
}
