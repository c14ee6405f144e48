package io.spike.nexus.secret;

import io.spike.api.AsOf;
import io.spike.api.Reason;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Failure;
import io.spike.nexus.log.Await;
import io.spike.nexus.log.Clocks;
import io.spike.nexus.log.Reader;
import io.spike.nexus.log.RefusedException;
import io.spike.nexus.log.Writer;
import io.spike.store.EventStore;
import io.spike.store.cluster.FeatureLevel;
import io.spike.store.log.LogPosition;
import io.spike.store.metadata.MetadataCommand;
import io.spike.store.metadata.MetadataFields;
import io.spike.store.proposal.Mutation;
import io.spike.store.proposal.Outcome;
import io.spike.store.proposal.Refusal;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** One request's access to one secret in the log. Every change that {@link SecretService} makes is submitted here. */
record SecretLog(EventStore store, Reader reader, Writer writer, MetadataReader metadata, Call call, int tenant,
    String path) {

  /** Submits a proposal that expects a current version and ends with {@code guard}. */
  @FunctionalInterface
  interface Conditional<T> {
    T expecting(OptionalLong current, List<Mutation> guard) throws Exception;
  }

  /** The secret as this node has it. */
  SecretState state() {
    return metadata.latest().secret(tenant, path);
  }

  /** The secret with every write that was acknowledged anywhere. Costs a round trip. */
  SecretState confirmedState() throws Exception {
    reader.confirm(call.deadline());
    return state();
  }

  /**
   * Commits all mutations or none. After a refusal this node has the state that caused it.
   *
   * @throws Failure with a {@linkplain Failure#currentVersion current version} if a precondition does not hold
   */
  Outcome.Accepted submit(String requestId, List<Mutation> mutations) throws Exception {
    try {
      return writer.write(call, requestId, mutations,
          view -> new Writer.Authorized(tenant, call.permissions().on(view)));
    } catch (RefusedException e) {
      if (e.refusal() instanceof Refusal.VersionConflict || isReused(e)) {
        await(e.sequence());
      }
      if (e.refusal() instanceof Refusal.VersionConflict(long actual)) {
        throw Failure.conflict(actual);
      }
      throw e;
    }
  }

  /** Submits under the call's request ID and waits until this node has applied the result. */
  LogPosition commit(List<Mutation> mutations) throws Exception {
    if (mutations.isEmpty()) {
      return store.state().position();
    }
    if (mutations.getLast().command() instanceof MetadataCommand) {
      requirePreconditions();
    }
    Outcome.Accepted accepted = submit(call.requestId(), mutations);
    long last = accepted.sequence() + accepted.versions().size() - 1;
    await(last);
    return new LogPosition(accepted.clusterEpoch(), last);
  }

  void await(long sequence) throws Exception {
    Await.on(store.log().await(sequence), call.deadline());
  }

  /**
   * Submits with the caller's check-and-set value. Callers see no current version once it has expired, and so expect 0, but the log cannot
   * see expiry: in that case the expired version is expected in its place. An undelete can renew that version by changing only the metadata,
   * so the proposal also rewrites the metadata unchanged, which is the log's only way to require that it is still the same.
   */
  <T> T ifCurrent(OptionalLong cas, Conditional<T> proposal) throws Exception {
    while (true) {
      SecretState secret;
      try {
        return proposal.expecting(cas, List.of());
      } catch (Failure | RefusedException e) {
        if (!cas.equals(OptionalLong.of(0)) || !(isConflict(e) || isReused(e))) {
          throw e;
        }
        secret = stateBeforeThisRequest();
        if (secret.version(VersionSelection.CURRENT, 0).filter(SecretState.Version::expired).isEmpty()) {
          throw e;
        }
      }
      try {
        return proposal.expecting(OptionalLong.of(secret.head(VersionSelection.CURRENT)),
            List.of(replace(secret, secret.metadata())));
      } catch (Failure e) {
        if (!isConflict(e) || state().metadataSequence() == secret.metadataSequence()) {
          throw e;
        }
      }
    }
  }

  /**
   * The latest state or, if an earlier attempt of this request has committed, the state that it found, with expiry evaluated now. The log
   * recognizes a retry only if it expects the same version, which that attempt may have dropped.
   */
  SecretState stateBeforeThisRequest() throws Exception {
    // Read first, so that an attempt that commits in between is found below.
    SecretState latest = state();
    long first = firstEntry().orElse(0L);
    if (first == 0) {
      return latest;
    }
    await(first);
    return metadata.asOf(store.history().asOf(first - 1), new AsOf.When(Clocks.instant(latest.time()))).secret(tenant, path);
  }

  /** Whether {@code e} may mean that an earlier attempt of this request has committed, with a proposal built from an older state. */
  boolean mayBeRetry(Exception e) {
    return isReused(e) && firstEntry().isPresent();
  }

  /** The first entry that an earlier attempt of this request has committed, as far as this node knows. */
  Optional<Long> firstEntry() {
    return store.requests().firstEntryOf(tenant, call.principal().toString(), call.requestId());
  }

  /** Replaces a metadata record, unless it has changed since the entry at {@code sequence}. */
  static Mutation replace(String name, long sequence, MetadataFields next) {
    return Mutation.of(name, new MetadataCommand.WriteNote(sequence), next.encode());
  }

  /** Replaces this secret's metadata, unless it has changed since {@code secret} was read. */
  Mutation replace(SecretState secret, MetadataFields next) {
    return replace(MetadataFields.name(path), secret.metadataSequence(), next);
  }

  /** Older nodes would ignore the precondition of a KV write, and cannot store metadata. */
  void requirePreconditions() throws Failure {
    if (store.state().initialized().featureLevel() < FeatureLevel.EXPECTATIONS) {
      throw Failure.notReady(Reason.LAGGING, "some nodes run a version that does not support secret metadata or write "
          + "preconditions; finish the upgrade");
    }
  }

  static boolean isConflict(Exception e) {
    return e instanceof Failure failure && failure.currentVersion().isPresent();
  }

  /** Whether the log has already accepted a different proposal under the same request ID. */
  static boolean isReused(Exception e) {
    return e instanceof RefusedException refused && refused.refusal() instanceof Refusal.RequestReused;
  }
}
