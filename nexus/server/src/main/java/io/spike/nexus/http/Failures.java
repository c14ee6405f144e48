package io.spike.nexus.http;

import io.spike.api.ErrorCause;
import io.spike.api.ErrorCode;
import io.spike.api.Reason;
import io.spike.api.wire.BadMessageException;
import io.spike.identity.PeerRefusedException;
import io.spike.identity.http.BodyTooLargeException;
import io.spike.nexus.access.DeniedException;
import io.spike.nexus.access.TenantClosedException;
import io.spike.nexus.access.TimedPolicyLookup;
import io.spike.nexus.call.Failure;
import io.spike.nexus.log.PositionException;
import io.spike.nexus.log.RefusedException;
import io.spike.nexus.tenant.Tenants;
import io.spike.raft.model.UnavailableException;
import io.spike.store.crypto.SealedException;
import io.spike.store.crypto.SecretWipedException;
import io.spike.store.history.ArchiveUnavailableException;
import io.spike.store.history.EntriesRemovedException;
import io.spike.store.log.StoreClosedException;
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

/** Maps exceptions to the failures that callers see. */
final class Failures {

  private static final Logger LOG = LoggerFactory.getLogger(Failures.class);

  private Failures() {}

  /** Logs unexpected exceptions with their cause, and hides the details from the caller. */
  static Failure of(Throwable failure) {
    return switch (failure) {
      case ExecutionException e when e.getCause() != null -> of(e.getCause());
      case CompletionException e when e.getCause() != null -> of(e.getCause());
      case Failure e -> e;
      case BadMessageException e -> Failure.badRequest(String.valueOf(e.getMessage()));
      case BodyTooLargeException e -> Failure.badRequest(String.valueOf(e.getMessage()));
      case StreamingBody.LimitException e -> Failure.badRequest(String.valueOf(e.getMessage()));
      case UnreadBodyException e when e.isShuttingDown() ->
        Failure.notReady(Reason.LAGGING, "this node is shutting down; retry on another node");
      case UnreadBodyException _ -> Failure.of(ErrorCode.DATA_READ_FAILURE, "the request body could not be read");
      case IOException e -> ioFailure(e);
      case UncheckedIOException e -> ioFailure(e);
      case PeerRefusedException e -> refusedPeer(e);
      case DeniedException e -> switch (e.disclosure()) {
        case NOTHING -> Failure.of(ErrorCode.ACCESS_UNAUTHORIZED, "permission denied");
        case INVALID_TOKEN -> Failure.INVALID_TOKEN;
        case REASON -> Failure.of(ErrorCode.ACCESS_UNAUTHORIZED, Failure.DENIAL_REASON_PREFIX + e.caller().policy())
            .because(ErrorCause.EXPLAINED_DENIAL);
      };
      case TenantClosedException e -> tenantNotServing(e.state());
      case RefusedException e -> of(e.refusal(), e.scope());
      case PositionException e -> of(e);
      case EntriesRemovedException e -> Failure.of(ErrorCode.ENTRY_REMOVED,
          e.getMessage() + "; use a later range, or the size of a checkpoint from 'spike audit checkpoint'");
      case ArchiveUnavailableException e -> archiveFailure(e);
      case SealedException _,SecretWipedException _ -> Failure.notReady(Reason.SEALED,
          "this node is sealed, or cannot load the tenant; retry on another node, and see this one's log");
      // A write may have committed before the store was closed.
      case StoreClosedException _ ->
        Failure.notReady(Reason.TIMEOUT, "this node is shutting down; retry on another node");
      case UnavailableException e -> of(e);
      case TimedPolicyLookup.UnknownTimeException e -> Failure.notReady(Reason.LAGGING, String.valueOf(e.getMessage()));
      case TimeoutException _ -> Failure.notReady(Reason.TIMEOUT, "the request timed out");
      default -> unexpected(failure);
    };
  }

  private static String limitMessage(Refusal.LimitReached e, String scope) {
    String limitName = switch (TenantSetting.of(e.limit())) {
      case MAX_SECRETS -> "secrets";
      case MAX_VERSIONS -> "secret versions";
      case MAX_BYTES -> "bytes of secret data";
      case MAX_POLICIES -> "policies";
      default -> "";
    };
    String owner = scope.isEmpty() ? "the tenant" : "scope " + scope;
    return limitName.isEmpty()
        ? owner + " limits a value to " + e.max() + " bytes, but the size of this value is " + e.use()
        : owner + " has reached its limit on " + limitName + ": the limit is " + e.max() + " and current usage is "
            + e.use();
  }

  private static Failure tenantNotServing(Tenant.State state) {
    return switch (state) {
      case SUSPENDED -> Failure.of(ErrorCode.TENANT_SUSPENDED, "the tenant is suspended");
      case SEALED -> Failure.of(ErrorCode.TENANT_SEALED, "the tenant is sealed");
      case ERASED -> Failure.of(ErrorCode.TENANT_ERASED, "the tenant was erased");
      case ACTIVE -> throw new IllegalArgumentException("the tenant is active");
    };
  }

  private static Failure of(PositionException e) {
    return switch (e.error()) {
      case LOST -> Failure.of(ErrorCode.POSITION_LOST, String.valueOf(e.getMessage()));
      case OUTSIDE -> Failure.badRequest(String.valueOf(e.getMessage()));
      case AHEAD -> Failure.notReady(Reason.LAGGING, e.getMessage());
    };
  }

  private static Failure of(UnavailableException e) {
    if (e.outcomeUnknown()) {
      return Failure.notReady(Reason.TIMEOUT,
          "the outcome of the write is unknown: it may or may not have been applied");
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
   * A request ID reused for a different request is a 409, like a failed check-and-set, which no client retries. A 400
   * would imply a malformed request.
   */
  private static Failure of(Refusal refusal, String scope) {
    return switch (refusal) {
      case Refusal.SecretUnknown _ -> Failure.notFound("there is no such secret");
      case Refusal.NothingRestored _ ->
        Failure.notFound("none of the requested versions can be undeleted: each one is not deleted, was destroyed or "
            + "does not exist");
      case Refusal.PolicyUnknown _ -> Failure.notFound("there is no such policy");
      case Refusal.TenantUnknown _ -> Tenants.NOT_FOUND;
      case Refusal.TenantSuspended _ -> tenantNotServing(Tenant.State.SUSPENDED);
      case Refusal.TenantSealed _ -> tenantNotServing(Tenant.State.SEALED);
      case Refusal.TenantErased _ -> tenantNotServing(Tenant.State.ERASED);
      case Refusal.LimitReached e -> Failure.of(ErrorCode.TENANT_LIMIT_REACHED, limitMessage(e, scope));
      case Refusal.VersionConflict(long actual) -> Failure.conflict(actual);
      case Refusal.RequestReused _ -> Failure.REQUEST_REUSED;
      case Refusal.ClusterSealed _ ->
        Failure.notReady(Reason.SEALED, "the cluster was sealed by an operator; run 'spike operator unseal'")
            .because(ErrorCause.SEALED_BY_OPERATOR);
      case Refusal.ClusterFrozen _ -> Failure.notReady(Reason.FROZEN, "the cluster is frozen for a planned move and "
          + "accepts no writes; use the new cluster, or have an operator run 'spike operator move cancel'");
      case Refusal.NotReady _ -> Failure.notReady(Reason.UNINITIALIZED, "the cluster is being initialized");
      case Refusal.Malformed _,Refusal.Expired _,Refusal.TooEarly _,Refusal.StaleAuthorization _,Refusal.StaleEpoch _,Refusal.StaleRevision _,Refusal.TenantNumberTaken _,Refusal.TenantNameTaken _,Refusal.AlreadyInitialized _,Refusal.CheckpointWrong _,Refusal.CheckpointNotDue _,Refusal.StateRootNotDue _,Refusal.NothingNew _ ->
        unexpected(new IllegalStateException("refused: " + refusal));
    };
  }

  private static Failure refusedPeer(PeerRefusedException e) {
    LOG.warn("client authentication failed: {}", e.getMessage());
    return Failure.of(ErrorCode.ACCESS_UNAUTHORIZED, "the client certificate was rejected; this node's log has the "
        + "cause");
  }

  /** The cause may name the archive's location, which tenants must not learn. */
  private static Failure archiveFailure(ArchiveUnavailableException e) {
    LOG.warn("{}", e.getMessage());
    return Failure.notReady(Reason.ARCHIVE_UNAVAILABLE, "the entries are in the audit archive, which this node cannot "
        + "read; restore access to it and retry (this node's log has the cause)");
  }

  /** A local disk or connection error: another node may succeed, and a write may have taken effect. */
  private static Failure ioFailure(Exception failure) {
    LOG.error("request failed with an I/O error", failure);
    return Failure.notReady(Reason.TIMEOUT, "I/O error on this node; retry on another node");
  }

  private static Failure unexpected(Throwable failure) {
    LOG.error("request failed", failure);
    return Failure.internal();
  }
}
