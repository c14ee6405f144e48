package io.spike.nexus.secret;

import io.spike.api.ErrorCause;
import io.spike.api.ErrorCode;
import io.spike.api.Headers;
import io.spike.api.secret.DeletionId;
import io.spike.nexus.access.TenantClosedException;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Failure;
import io.spike.nexus.log.Await;
import io.spike.nexus.log.LogReader;
import io.spike.nexus.log.LogWriter;
import io.spike.nexus.log.RefusedException;
import io.spike.store.EventStore;
import io.spike.store.entry.Subject;
import io.spike.store.log.LogPosition;
import io.spike.store.metadata.RecordKind;
import io.spike.store.proposal.Mutation;
import io.spike.store.proposal.Outcome;
import io.spike.store.proposal.RecordedRequest;
import io.spike.store.proposal.Refusal;
import io.spike.store.proposal.Revision;
import io.spike.store.tenant.TenantPath;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Plans a {@link SecretWrite} on this node's state and submits it with the revisions (last log sequence numbers) of the
 * records that it was derived from, for optimistic concurrency. If the log has newer ones, the write is planned again.
 * A retry of a committed request gets the recorded outcome. Thread-safe.
 */
final class WriteExecutor {

  private final EventStore store;
  private final LogReader reader;
  private final LogWriter writer;
  private final MetadataReader metadata;
  private final RotationGuard guard;
  private final RotationSteps rotationSteps;

  /**
   * One request.
   *
   * @param location its path is empty for the tenant's defaults
   * @param digest identifies the request, apart from its caller and ID
   * @param context builds the input for planning
   */
  @SuppressWarnings("ArrayRecordComponent") // never compared
  record Request(Call call, int tenant, TenantPath location, SecretWrite write, byte[] digest,
      Function<SecretState, WriteContext> context) {

    /** Inside the tenant. */
    String path() {
      return location.path();
    }
  }

  /**
   * The result of a request, which this node may not have applied yet.
   *
   * @param stateBefore the state on which it was last examined
   * @param accepted null if it changed nothing
   */
  record CommittedWrite(SecretState stateBefore, Outcome.@Nullable Accepted accepted, LogPosition position) {

    CommittedWrite(SecretState stateBefore, Outcome.Accepted accepted) {
      this(stateBefore, accepted,
          new LogPosition(accepted.clusterEpoch(), accepted.sequence() + accepted.versions().size() - 1));
    }
  }

  WriteExecutor(EventStore store, LogReader reader, LogWriter writer, MetadataReader metadata) {
    this.store = store;
    this.reader = reader;
    this.writer = writer;
    this.metadata = metadata;
    this.guard = new RotationGuard(metadata);
    this.rotationSteps = new RotationSteps(store, metadata, guard);
  }

  CommittedWrite execute(Request request, String requestId) throws Exception {
    Call call = request.call();
    boolean caughtUp = !request.write().isOptimistic();
    if (caughtUp) {
      catchUp(call);
    }
    while (true) {
      SecretState secret = request.write().readsVersions()
          ? metadata.latest().secret(request.tenant(), request.path())
          : metadata.latest().secretWithoutVersions(request.tenant(), request.path());
      // After the state was read, so that an earlier attempt cannot be mistaken for another caller's change. An optimistic
      // attempt skips the lookup, which the log repeats anyway.
      Optional<Outcome.Accepted> earlierAttempt = caughtUp ? recordedOutcome(request, requestId) : Optional.empty();
      if (earlierAttempt.isPresent()) {
        call.audit().setRecordedByEntry();
        return new CommittedWrite(secret, earlierAttempt.get());
      }
      request.write().authorize(call, secret, store.state());
      WritePlan plan;
      try {
        if (call.isUnlessManaged() && !secret.managedKeys(request.location().fullPath()).isEmpty()) {
          throw Failure.of(ErrorCode.ENTITY_EXISTS, "a rotation rule manages keys of this secret; to change it anyway, "
              + "omit " + Headers.UNLESS_MANAGED).because(ErrorCause.MANAGED_KEYS);
        }
        plan = request.write().plan(request.context().apply(secret));
      } catch (Failure e) {
        if (caughtUp) {
          throw e;
        }
        catchUp(call);
        caughtUp = true;
        continue;
      }
      try (plan) {
        if (plan.mutations().isEmpty()) {
          return new CommittedWrite(secret, null, store.state().position());
        }
        guard.check(request, secret, plan);
        new BindingGuard(store).check(request.write(), request.context().apply(secret));
        Outcome.Accepted accepted = submit(request, requestId, secret, plan);
        if (accepted.duplicate() && !caughtUp) {
          // The log recognizes a retry before it checks the precondition, so the caller's access may have ended.
          catchUp(call);
        }
        return new CommittedWrite(secret, accepted);
      } catch (RefusedException e) {
        if (!isConflict(e.refusal())) {
          throw e;
        }
        // The refusal was decided after this request arrived, so it serves as a quorum round.
        Await.on(store.log().await(e.sequence()), call.deadline());
        call.permissions().authorize(store.state());
        caughtUp = true;
        if (e.refusal() instanceof Refusal.RequestReused && recordedOutcome(request, requestId).isEmpty()) {
          // The log remembers the ID, but no longer its fingerprint.
          throw Failure.REQUEST_REUSED;
        }
      }
    }
  }

  private static boolean isConflict(Refusal refusal) {
    return refusal instanceof Refusal.StaleRevision || refusal instanceof Refusal.VersionConflict
        || refusal instanceof Refusal.RequestReused;
  }

  /** Authorizes again, so that a caller whose access has ended learns nothing from the newer state. */
  private void catchUp(Call call) throws Exception {
    reader.catchUp(call.deadline());
    call.permissions().authorize(store.state());
  }

  /** Throws if the ID belongs to a different request. */
  private Optional<Outcome.Accepted> recordedOutcome(Request request, String requestId) throws Exception {
    Optional<RecordedRequest> earlierAttempt = store.requestProposals().find(request.tenant(),
        request.call().principal().toString(),
        requestId);
    if (earlierAttempt.isEmpty()) {
      return Optional.empty();
    }
    Await.on(store.log().await(earlierAttempt.get().outcome().sequence()), request.call().deadline());
    if (!earlierAttempt.get().matchesRequestHash(request.digest())) {
      throw Failure.REQUEST_REUSED;
    }
    return Optional.of(earlierAttempt.get().outcome());
  }

  private Outcome.Accepted submit(Request request, String requestId, SecretState secret, WritePlan plan)
      throws Exception {
    Call call = request.call();
    return writer.write(call, requestId, withPrecondition(request, secret, plan),
        view -> new LogWriter.Authorized(request.tenant(), call.permissions().authorize(view)));
  }

  private List<Mutation> withPrecondition(Request request, SecretState secret, WritePlan plan)
      throws TenantClosedException, Failure {
    int tenant = request.tenant();
    List<Revision> revisions = new ArrayList<>();
    revisions.add(store.requestProposals().revision(tenant, Subject.NOTE, RecordKind.TENANT_DEFAULTS.name(),
        secret.defaultsSequence()));
    revisions
        .add(store.requestProposals().revision(tenant, Subject.NOTE, RecordKind.SECRET_METADATA.name(request.path()),
            secret.metadataSequence()));
    if (plan.dependsOnVersions()) {
      revisions.add(store.requestProposals().revision(tenant, Subject.SECRET, request.path(),
          secret.stored() == null ? 0 : secret.stored().lastSequence()));
    }
    Optional<Call.MountCheck> mountCheck = request.call().mountCheck();
    if (mountCheck.isPresent()) {
      // Read before the check, so that the log refuses the proposal after any change that the check has not seen.
      String mounts = RecordKind.MOUNTS.name();
      revisions.add(
          store.requestProposals().revision(tenant, Subject.NOTE, mounts, store.metadata().sequence(tenant, mounts)));
      mountCheck.get().run();
    }
    // Read before the writer validates the token, so that a revocation that this node has not seen refuses the proposal.
    revisions.addAll(request.call().principal().credential().validity().revisions());
    List<Mutation> mutations = new ArrayList<>(plan.mutations());
    Mutation first = mutations.getFirst();
    String reason = request.write() instanceof VersionChange change && change.action() == VersionChange.Action.DELETE
        ? DeletionId.fromRequestId(request.call().requestId()).map(DeletionId::reason).orElse("")
        : "";
    mutations.set(0,
        new Mutation.Planned(first.path(), first.command(), first.content(), request.digest(), revisions, reason,
            rotationSteps.classify(request, request.context().apply(secret), plan)));
    return mutations;
  }
}
