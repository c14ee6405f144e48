package io.spike.nexus.holder;

import io.spike.api.AddHolderRequest;
import io.spike.api.ApproveHoldersRequest;
import io.spike.api.ConfirmHolderRequest;
import io.spike.api.ErrorCode;
import io.spike.api.HolderChallengeRequest;
import io.spike.api.HolderChallengeResponse;
import io.spike.api.HolderThresholdRequest;
import io.spike.api.HoldersResponse;
import io.spike.api.RemoveHoldersRequest;
import io.spike.nexus.backup.OpenPgpKeys;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Failure;
import io.spike.nexus.call.Result;
import io.spike.nexus.log.LogReader;
import io.spike.nexus.log.LogWriter;
import io.spike.nexus.log.RecordUpdater;
import io.spike.nexus.log.RecordUpdater.Cause;
import io.spike.nexus.log.RecordUpdater.Plan;
import io.spike.nexus.seal.RootRotations;
import io.spike.store.EventStore;
import io.spike.store.IssuedShards;
import io.spike.store.cluster.Cluster;
import io.spike.store.cluster.FeatureLevel;
import io.spike.store.metadata.HolderKey;
import io.spike.store.metadata.HolderRegistration;
import io.spike.store.metadata.ShardHolder;
import io.spike.store.metadata.StoredRecord;
import java.time.InstantSource;
import java.util.List;
import java.util.TreeSet;

/** Registers, confirms and removes the holders of recovery shards. {@link HolderTask} acts on the result. Thread-safe. */
public final class Holders {

  private static final int SYSTEM = 0;

  private final EventStore store;
  private final LogReader reader;
  private final LogWriter writer;
  private final RecordUpdater updater;
  private final HolderTask task;
  private final InstantSource clock;

  @FunctionalInterface
  private interface Edit {
    HolderRegistration apply(HolderRegistration current, long revision) throws Failure;
  }

  public Holders(EventStore store, LogReader reader, LogWriter writer, HolderTask task, InstantSource clock) {
    this.store = store;
    this.reader = reader;
    this.writer = writer;
    this.updater = new RecordUpdater(store, writer);
    this.task = task;
    this.clock = clock;
  }

  public Result<HoldersResponse> list(Call call) throws Exception {
    return reader.read(call, _ -> task.report().toResponse());
  }

  public Result<HolderChallengeResponse> challenge(Call call, HolderChallengeRequest request) throws Exception {
    return reader.read(call, _ -> new HolderChallengeResponse(Challenges
        .create(HolderRules.require(HolderRegistration.of(store.metadata().holders()), request.name()),
            clock.instant())));
  }

  public Result<HoldersResponse> add(Call call, AddHolderRequest request) throws Exception {
    reader.catchUp(call.deadline());
    HolderKey registered = HolderRegistration.of(store.metadata().holders()).find(request.name()).map(ShardHolder::key)
        .orElse(null);
    HolderKey key;
    try {
      key = OpenPgpKeys.read(request.publicKey(), clock.instant(), registered);
    } catch (IllegalArgumentException e) {
      throw Failure.badRequest(String.valueOf(e.getMessage()));
    }
    if (OpenPgpKeys.isCurve448(key)) {
      writer.awaitFeatureLevel(FeatureLevel.CURVE448_HOLDERS, call.deadline());
    }
    return change(call, "add " + request.name() + " " + key.fingerprint(), (current, _) -> {
      if (!task.hasTarget()) {
        throw Failure
            .badRequest("holders' shards are kept beside the backups; set SPIKE_NEXUS_BACKUP_TARGET on every node");
      }
      return HolderRules.add(current.holders().isEmpty() ? current.withApproval(cluster()) : current, request, key);
    });
  }

  public Result<HoldersResponse> remove(Call call, RemoveHoldersRequest request) throws Exception {
    return change(call, "remove " + String.join(" ", new TreeSet<>(request.names())), (current, _) -> {
      // A retry does not find the holders that its first attempt removed.
      boolean isRetry = request.names().stream().allMatch(name -> current.find(name).isEmpty())
          && store.requestProposals().find(SYSTEM, call.principal().toString(), call.requestId()).isPresent();
      return isRetry ? current : HolderRules.remove(current, request);
    });
  }

  public Result<HoldersResponse> setThreshold(Call call, HolderThresholdRequest request) throws Exception {
    return change(call, "threshold " + request.threshold(),
        (current, _) -> HolderRules.setThreshold(current, request.threshold()));
  }

  public Result<HoldersResponse> confirm(Call call, ConfirmHolderRequest request) throws Exception {
    return change(call, "confirm " + Challenges.holderOf(request.proof()),
        (current, _) -> current.with(Challenges.verify(current, request.proof(), clock.instant())));
  }

  public Result<HoldersResponse> approve(Call call, ApproveHoldersRequest request) throws Exception {
    return change(call, "approve", (current, revision) -> {
      if (!current.needsApproval(cluster())) {
        return current;
      }
      if (revision != request.revision()) {
        throw Failure.of(ErrorCode.ENTITY_EXISTS, "the holders have changed meanwhile; review them again");
      }
      // The backup cannot show who got shards of its root key afterwards.
      return (RootRotations.isRootKeyRestored(cluster()) ? current.withWithdrawal() : current).withApproval(cluster());
    });
  }

  /** @param reason for the audit record; used only if the edit accepts the request */
  private Result<HoldersResponse> change(Call call, String reason, Edit edit) throws Exception {
    reader.catchUp(call.deadline());
    call.permissions().authorize(store.state());
    if (store.log().origin().isRehearsal()) {
      throw Failure.badRequest("this cluster is a rehearsal, which stores no shards; use the original cluster");
    }
    return updater.update(Cause.request(call), () -> {
      StoredRecord<HolderRegistration> stored = store.metadata().holders();
      HolderRegistration current = HolderRegistration.of(stored);
      HolderRegistration next = withdrawExportedShards(current, edit.apply(current, stored.sequence()));
      return next.equals(current)
          ? Plan.unchanged(next)
          : new Plan<>(next, List.of(stored.replace(next, reason)), RecordUpdater.authorizedBy(call, SYSTEM));
    }).map(_ -> task.report().toResponse());
  }

  /** Holders replace the plain shards, which one person has seen and may have kept. */
  private HolderRegistration withdrawExportedShards(HolderRegistration current, HolderRegistration next) {
    Cluster cluster = cluster();
    return !current.hasEnoughHolders() && next.hasEnoughHolders()
        && IssuedShards.since(store.log(), cluster.root()).exported().contains(cluster.rootEpoch())
            ? next.withWithdrawal()
            : next;
  }

  private Cluster cluster() {
    return store.state().requireCluster();
  }
}
