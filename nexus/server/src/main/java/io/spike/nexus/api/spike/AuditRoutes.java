package io.spike.nexus.api.spike;

import static io.spike.nexus.api.spike.SpikeRoute.route;

import io.spike.api.AuditGap;
import io.spike.api.ConsistencyRequest;
import io.spike.api.Limits;
import io.spike.api.LogAnswer;
import io.spike.api.LogRequest;
import io.spike.api.SpanRequest;
import io.spike.api.endpoint.AuditEndpoints;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Result;
import io.spike.nexus.inspect.query.AuditTrail;
import io.spike.nexus.inspect.query.LogEntryLister;
import io.spike.nexus.proof.LogProofs;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * HTTP routes for reading event log entries, the log's signed Merkle tree head (checkpoint), and inclusion and
 * consistency proofs. Sealed nodes also serve most of them.
 */
public final class AuditRoutes {

  private AuditRoutes() {}

  public static List<SpikeRoute<?>> of(LogEntryLister entries, AuditTrail trail, LogProofs proofs) {
    return List.of(
        route(AuditEndpoints.AUDIT_LOG, (call, request) -> log(entries, trail, call, request))
            .validatedBy(AuditRoutes::validationError)
            .servedEvenIfNotReady(),
        route(AuditEndpoints.AUDIT_CHECKPOINT, (call, _) -> proofs.checkpoint(call)).servedEvenIfNotReady(),
        route(AuditEndpoints.AUDIT_KEY, (_, _) -> proofs.logPublicKey().map(key -> key + "\n")).servedEvenIfNotReady(),
        route(AuditEndpoints.AUDIT_PROVE, (call, request) -> proofs.prove(call, request.sequence()))
            .validatedBy(request -> request.sequence() < 1 ? "sequence must be 1 or greater" : null)
            .servedEvenIfNotReady(),
        route(AuditEndpoints.AUDIT_SPAN,
            (call, request) -> proofs.proveSpan(call, request.first(), request.last(), request.support()))
            .validatedBy(AuditRoutes::validationError),
        route(AuditEndpoints.AUDIT_CONSISTENCY,
            (call, request) -> proofs.proveConsistency(call, request.size(), request.to()))
            .validatedBy(AuditRoutes::validationError)
            .servedEvenIfNotReady());
  }

  private static @Nullable String validationError(ConsistencyRequest request) {
    if (request.size() < 1) {
      return "size must be 1 or greater";
    }
    return request.to() == 0 || request.to() >= request.size() ? null : "to must be at least size";
  }

  private static @Nullable String validationError(LogRequest request) {
    if (request.from() < 0 || request.to() < 0) {
      return (request.from() < 0 ? "from" : "to") + " must not be negative";
    }
    return request.kind().isEmpty() || LogEntryLister.KINDS.contains(request.kind())
        ? null
        : "kind must be one of " + String.join(", ", LogEntryLister.KINDS);
  }

  private static Result<LogAnswer> log(LogEntryLister entries, AuditTrail trail, Call call, LogRequest request)
      throws Exception {
    List<AuditGap> gaps = request.closeCounts() ? trail.commitOpenCounts(call.deadline()) : List.of();
    return entries.page(call, request.from(), request.to(), request.kind())
        .map(page -> new LogAnswer(page.entries(), page.next(), page.lastSequence(), null, gaps));
  }

  private static @Nullable String validationError(SpanRequest request) {
    return request.first() < 1 || request.last() < request.first()
        || request.last() - request.first() >= Limits.MAX_LOG_ENTRIES
            ? "first and last must be sequence numbers of 1 or greater that span at most " + Limits.MAX_LOG_ENTRIES
                + " entries"
            : null;
  }
}
