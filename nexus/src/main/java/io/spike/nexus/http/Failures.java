package io.spike.nexus.http;

import io.spike.api.ErrorCode;
import io.spike.api.Reason;
import io.spike.api.wire.BadMessageException;
import io.spike.identity.PeerRefusedException;
import io.spike.identity.http.BodyTooLargeException;
import io.spike.nexus.access.DeniedException;
import io.spike.nexus.access.TenantClosedException;
import io.spike.nexus.call.Failure;
import io.spike.nexus.log.PositionException;
import io.spike.nexus.log.RefusedException;
import io.spike.nexus.tenant.Tenants;
import io.spike.raft.model.UnavailableException;
import io.spike.store.SealedException;
import io.spike.store.proposal.Refusal;
import io.spike.store.tenant.Tenant;
import io.spike.store.tenant.TenantSetting;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The one mapping from what went wrong to what the caller is told. */
final class Failures {

  private static final Logger LOG = LoggerFactory.getLogger(Failures.class);

  private Failures() {}

  /** Logs what nobody expected, with its cause, and tells the caller nothing about it. */
  static Failure of(Throwable failure) {
    return switch (failure) {
      case ExecutionException e when e.getCause() != null -> of(e.getCause());
      case CompletionException e when e.getCause() != null -> of(e.getCause());
      case Failure e -> e;
      case BadMessageException e -> Failure.badRequest(String.valueOf(e.getMessage()));
      case BodyTooLargeException e -> Failure.badRequest(String.valueOf(e.getMessage()));
      case StreamingBody.LimitException e -> Failure.badRequest(String.valueOf(e.getMessage()));
      case UnreadBodyException _ -> Failure.of(ErrorCode.DATA_READ_FAILURE, "the request body could not be read");
      case IOException e -> outOfReach(e);
      case UncheckedIOException e -> outOfReach(e);
      case PeerRefusedException e -> refusedPeer(e);
      case DeniedException e when e.isInvalidToken() -> Failure.INVALID_TOKEN;
      case DeniedException _ -> Failure.of(ErrorCode.ACCESS_UNAUTHORIZED, "this identity may not do that");
      case TenantClosedException e -> closed(e.state());
      case RefusedException e -> of(e.refusal(), e.part());
      case PositionException e -> of(e);
      case SealedException _ -> Failure.notReady(Reason.SEALED, "this node is sealed");
      case UnavailableException e -> of(e);
      case TimeoutException _ -> Failure.notReady(Reason.TIMEOUT, "the deadline passed");
      default -> unexpected(failure);
    };
  }

  private static String sentence(Refusal.LimitReached e, String part) {
    String what = switch (TenantSetting.of(e.limit())) {
      case MAX_SECRETS -> "secrets";
      case MAX_VERSIONS -> "versions of secrets";
      case MAX_BYTES -> "bytes of values";
      case MAX_POLICIES -> "policies";
      default -> "";
    };
    String whose = part.isEmpty() ? "this tenant's" : "part " + part + "'s";
    return what.isEmpty()
        ? whose + " limit of bytes in a value is " + e.most() + ", and this one has " + e.use()
        : whose + " limit of " + what + " is " + e.most() + ", and it has " + e.use();
  }

  private static Failure closed(Tenant.State state) {
    return switch (state) {
      case SUSPENDED -> Failure.of(ErrorCode.TENANT_SUSPENDED, "the tenant is suspended");
      case SEALED -> Failure.of(ErrorCode.TENANT_SEALED, "the tenant is sealed");
      case ERASED -> Failure.of(ErrorCode.TENANT_ERASED, "the tenant was erased");
      case ACTIVE -> throw new IllegalArgumentException("an active tenant serves");
    };
  }

  private static Failure of(PositionException e) {
    return switch (e.why()) {
      case LOST -> Failure.of(ErrorCode.POSITION_LOST, String.valueOf(e.getMessage()));
      case OUTSIDE -> Failure.badRequest(String.valueOf(e.getMessage()));
      case AHEAD -> Failure.notReady(Reason.LAGGING, e.getMessage());
    };
  }

  private static Failure of(UnavailableException e) {
    if (e.outcomeUnknown()) {
      return Failure.notReady(Reason.TIMEOUT, "whether the write took effect is not known");
    }
    return switch (e.reason()) {
      case NO_LEADER, NOT_LEADER, NO_MAJORITY -> Failure.notReady(Reason.NO_LEADER, e.getMessage()
          + "; the cluster may have lost quorum: run 'spike status' and start the unreachable nodes");
      case OVERLOADED -> Failure.notReady(Reason.OVERLOADED, e.getMessage());
      case LAGGING, CLOSED -> Failure.notReady(Reason.LAGGING, e.getMessage());
      case UNKNOWN_OUTCOME -> Failure.notReady(Reason.TIMEOUT, e.getMessage());
      case TOO_LARGE -> Failure.badRequest(String.valueOf(e.getMessage()));
    };
  }

  /**
   * A request id that was used for something else is a conflict of the caller with itself: 409 like a failed
   * check-and-set, final for every client. 400 would say that the request could not be understood.
   */
  private static Failure of(Refusal refusal, String part) {
    return switch (refusal) {
      case Refusal.SecretUnknown _ -> Failure.notFound("there is no such secret");
      case Refusal.NothingRestored _ ->
        Failure.notFound("none of the versions is there to bring back");
      case Refusal.PolicyUnknown _ -> Failure.notFound("there is no such policy");
      case Refusal.TenantUnknown _ -> Tenants.UNKNOWN;
      case Refusal.TenantSuspended _ -> closed(Tenant.State.SUSPENDED);
      case Refusal.TenantSealed _ -> closed(Tenant.State.SEALED);
      case Refusal.TenantErased _ -> closed(Tenant.State.ERASED);
      case Refusal.LimitReached e -> Failure.of(ErrorCode.TENANT_LIMIT_REACHED, sentence(e, part));
      case Refusal.VersionConflict(long actual) -> Failure.conflict(actual);
      case Refusal.RequestReused _ ->
        Failure.of(ErrorCode.ENTITY_EXISTS, "the request id was used for another request");
      case Refusal.ClusterSealed _ -> Failure.notReady(Reason.SEALED, "an operator sealed the cluster");
      case Refusal.NotReady _ -> Failure.notReady(Reason.UNINITIALIZED, "the cluster is being initialized");
      case Refusal.Malformed _,Refusal.Expired _,Refusal.TooEarly _,Refusal.StaleAuthorization _,Refusal.StaleEpoch _,Refusal.TenantNumberTaken _,Refusal.TenantNameTaken _,Refusal.AlreadyInitialized _,Refusal.CheckpointWrong _,Refusal.CheckpointNotDue _,Refusal.StateRootNotDue _,Refusal.NothingNew _ ->
        unexpected(new IllegalStateException("refused: " + refusal));
    };
  }

  private static Failure refusedPeer(PeerRefusedException e) {
    LOG.warn("refused a caller: {}", e.getMessage());
    return Failure.of(ErrorCode.ACCESS_UNAUTHORIZED, "the certificate is not accepted");
  }

  /** A disk or a connection of this node's: another may be able to answer, and a write may have taken effect. */
  private static Failure outOfReach(Exception failure) {
    LOG.error("a request failed for what this node could not read or write", failure);
    return Failure.notReady(Reason.TIMEOUT, "this node could not read or write something that the answer needs");
  }

  private static Failure unexpected(Throwable failure) {
    LOG.error("a request failed", failure);
    return Failure.internal();
  }
}
