package io.spike.nexus.api.spike;

import static io.spike.nexus.api.spike.SpikeRoute.bare;
import static io.spike.nexus.api.spike.SpikeRoute.get;
import static io.spike.nexus.api.spike.SpikeRoute.json;
import static io.spike.nexus.api.spike.SpikeRoute.post;

import io.spike.api.AuditBundle;
import io.spike.api.AuditSpan;
import io.spike.api.Limits;
import io.spike.api.SpanRequest;
import io.spike.api.ConsistencyProof;
import io.spike.api.ConsistencyRequest;
import io.spike.api.LogAnswer;
import io.spike.api.LogRequest;
import io.spike.api.ProveRequest;
import io.spike.api.Routes;
import io.spike.api.wire.AuditCodecs;
import io.spike.api.wire.LogCodecs;
import io.spike.nexus.access.Operation;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Result;
import io.spike.nexus.http.HttpResponse;
import io.spike.nexus.inspect.Entries;
import io.spike.nexus.proof.LogProofs;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Ours: entries of the log, its signed head, and proofs; sealed nodes answer too. */
final class AuditRoutes {

  private final Entries entries;
  private final LogProofs proofs;

  private AuditRoutes(Entries entries, LogProofs proofs) {
    this.entries = entries;
    this.proofs = proofs;
  }

  static List<SpikeRoute> of(Entries entries, LogProofs proofs) {
    AuditRoutes routes = new AuditRoutes(entries, proofs);
    return List.of(
        post(Routes.AUDIT_LOG,
            json(Operation.LOG_READ, LogCodecs.REQUEST::decode, _ -> Routes.AUDIT_LOG, routes::log, Responses::empty)
                .checked(AuditRoutes::fault).inEveryState()),
        get(Routes.AUDIT_CHECKPOINT,
            bare(Operation.CHECKPOINT_READ, Routes.AUDIT_CHECKPOINT, (_, _) -> routes.checkpoint())),
        get(Routes.AUDIT_KEY, bare(Operation.CHECKPOINT_READ, Routes.AUDIT_KEY, (_, _) -> routes.key())),
        post(Routes.AUDIT_PROVE,
            json(Operation.ENTRY_PROVE, AuditCodecs.PROVE_REQUEST::decode, _ -> Routes.AUDIT_PROVE, routes::prove,
                Responses::empty).checked(request -> request.sequence() < 1 ? "sequence must be 1 or greater" : null)
                .inEveryState()),
        post(Routes.AUDIT_SPAN,
            json(Operation.ENTRY_PROVE, AuditCodecs.SPAN_REQUEST::decode, _ -> Routes.AUDIT_SPAN, routes::span,
                Responses::empty).checked(AuditRoutes::fault)),
        post(Routes.AUDIT_CONSISTENCY,
            json(Operation.ENTRY_PROVE, AuditCodecs.CONSISTENCY_REQUEST::decode, _ -> Routes.AUDIT_CONSISTENCY,
                routes::consistency, Responses::empty)
                .checked(AuditRoutes::fault).inEveryState()));
  }

  private static @Nullable String fault(ConsistencyRequest request) {
    if (request.size() < 1) {
      return "size must be 1 or greater";
    }
    return request.to() == 0 || request.to() >= request.size() ? null : "to must not be below size";
  }

  private static @Nullable String fault(LogRequest request) {
    if (request.from() < 0 || request.to() < 0) {
      return (request.from() < 0 ? "from" : "to") + " must not be negative";
    }
    return request.kind().isEmpty() || Entries.KINDS.contains(request.kind())
        ? null
        : "kind must be one of " + String.join(", ", Entries.KINDS);
  }

  private HttpResponse log(Call call, LogRequest request) throws Exception {
    Result<Entries.Page> page = entries.page(call, request.from(), request.to(), request.kind());
    return Responses.json(LogCodecs.ANSWER.encode(
        new LogAnswer(page.value().entries(), page.value().next(), page.value().newest(), null)), page.position());
  }

  private HttpResponse checkpoint() throws Exception {
    Result<String> checkpoint = proofs.checkpoint();
    return Responses.text(checkpoint.value(), checkpoint.position());
  }

  private HttpResponse key() throws Exception {
    Result<String> key = proofs.key();
    return Responses.text(key.value() + "\n", key.position());
  }

  private HttpResponse prove(Call call, ProveRequest request) throws Exception {
    Result<AuditBundle> bundle = proofs.prove(call, request.sequence());
    return Responses.json(AuditCodecs.BUNDLE.encode(bundle.value()), bundle.position());
  }

  private static @Nullable String fault(SpanRequest request) {
    return request.first() < 1 || request.last() < request.first()
        || request.last() - request.first() >= Limits.MAX_LOG_ENTRIES
            ? "first and last must be sequences from 1 on, " + Limits.MAX_LOG_ENTRIES + " entries at most"
            : null;
  }

  private HttpResponse span(Call call, SpanRequest request) throws Exception {
    Result<AuditSpan> span = proofs.span(call, request.first(), request.last(), request.support());
    return Responses.json(AuditCodecs.SPAN.encode(span.value()), span.position());
  }

  private HttpResponse consistency(Call call, ConsistencyRequest request) throws Exception {
    Result<ConsistencyProof> proof = proofs.consistency(call, request.size(), request.to());
    return Responses.json(AuditCodecs.CONSISTENCY_PROOF.encode(proof.value()), proof.position());
  }
}
