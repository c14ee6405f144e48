package io.spike.nexus.seal;

import io.spike.api.ErrorCode;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Failure;
import io.spike.nexus.call.Result;
import io.spike.nexus.cluster.RootKeyReport;
import io.spike.nexus.log.LogReader;
import io.spike.store.EventStore;
import io.spike.store.cluster.Cluster;
import io.spike.store.log.LogState;
import io.spike.store.proposal.Caller;
import org.jspecify.annotations.Nullable;

/**
 * Rotates the root key, a tenant's data key or its cipher key on an operator's request. An epoch is a key's generation
 * number. Each call returns once the new key is current; the remaining work continues in the background. Thread-safe.
 */
public final class KeyRotations {

  private final EventStore store;
  private final LogReader reader;
  private final RootRotations rootRotations;
  private final TenantRotations tenantRotations;

  public KeyRotations(EventStore store, LogReader reader, RootRotations rootRotations,
      TenantRotations tenantRotations) {
    this.store = store;
    this.reader = reader;
    this.rootRotations = rootRotations;
    this.tenantRotations = tenantRotations;
  }

  /** Returns the new epoch; {@code tenant} is empty for the system tenant. */
  public Result<Long> rotateTenantKey(Call call, String tenant) throws Exception {
    reader.catchUp(call.deadline());
    long epoch = tenantRotations.start(call, tenant);
    call.audit().setRecordedByEntry();
    return new Result<>(epoch, store.state().position());
  }

  /** Returns the new epoch; {@code tenant} is empty for the system tenant. */
  public Result<Long> rotateCipherKey(Call call, String tenant) throws Exception {
    reader.catchUp(call.deadline());
    long epoch = tenantRotations.rotateCipher(call, tenant);
    call.audit().setRecordedByEntry();
    return new Result<>(epoch, store.state().position());
  }

  /**
   * The root key's state after the call.
   *
   * @param progress what the rotation is waiting for, as a clause; null if it is complete
   */
  public record RootKeyState(long epoch, @Nullable String progress) {}

  /**
   * Rotates the root key, or completes the rotation in progress.
   *
   * @param dropsOldRecovery whether to discard the old key even though no recovery shards of the new one have been
   *     retrieved
   */
  public Result<RootKeyState> rotateRootKey(Call call, boolean dropsOldRecovery) throws Exception {
    reader.catchUp(call.deadline());
    LogState before = store.state();
    Caller caller = call.permissions().authorize(before);
    if (!isAlreadyCommitted(call, caller, dropsOldRecovery)) {
      try {
        rotateRoot(call, caller, dropsOldRecovery, before.requireCluster());
      } catch (Failure | IllegalStateException e) {
        // A concurrent attempt of the same request may have won.
        if (!isAlreadyCommitted(call, caller, dropsOldRecovery)) {
          throw e;
        }
      }
    }
    call.audit().setRecordedByEntry();
    LogState after = store.state();
    Cluster cluster = after.requireCluster();
    return new Result<>(
        new RootKeyState(Integer.toUnsignedLong(cluster.rootEpoch()),
            RootKeyReport.describeRotation(cluster, store.metadata().hasReadyHolders())),
        after.position());
  }

  private boolean isAlreadyCommitted(Call call, Caller caller, boolean dropsOldRecovery) throws Failure {
    return switch (store.rootRotation().priorRequest(caller, call.requestId(), dropsOldRecovery)) {
      case NONE -> false;
      case SAME_REQUEST -> true;
      case DIFFERENT_REQUEST ->
        throw Failure.of(ErrorCode.ENTITY_EXISTS, "the request ID was already used for a different request; use a new "
            + "ID");
    };
  }

  private void rotateRoot(Call call, Caller caller, boolean dropsOldRecovery, Cluster before) throws Exception {
    if (dropsOldRecovery && before.rotation() != null) {
      rootRotations.closeWithoutRecovery(caller, call.requestId(), call.deadline());
    } else {
      rootRotations.start(caller, dropsOldRecovery, call.requestId(), call.deadline());
    }
  }
}
