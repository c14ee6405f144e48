package io.spike.nexus.seal;

import io.spike.api.ErrorCode;
import io.spike.api.KeeperCountRequest;
import io.spike.api.RotateAnswer;
import io.spike.api.ShardStorage;
import io.spike.api.cluster.NodeSurvey;
import io.spike.api.cluster.ServerReport;
import io.spike.keeper.KeeperException;
import io.spike.keeper.Shard;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Failure;
import io.spike.nexus.call.Result;
import io.spike.nexus.cluster.RootKeyReport;
import io.spike.nexus.log.LogReader;
import io.spike.store.EventStore;
import io.spike.store.RootRotation;
import io.spike.store.cluster.Cluster;
import io.spike.store.cluster.RotationMode;
import io.spike.store.crypto.SecretBytes;
import io.spike.store.proposal.Caller;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Changes the number of Keepers, or their threshold, by a root key rotation. Thread-safe. */
public record KeeperCountChange(EventStore store, LogReader reader, ServerSurvey survey,
    RootRotations rotations) {

  /** Null if the request is valid. */
  public static @Nullable String validationError(KeeperCountRequest request) {
    if (request.keepers() < 1 || request.keepers() > Shard.MAX_INDEX) {
      return "the number of Keepers must be from 1 to " + Shard.MAX_INDEX;
    }
    // With a threshold of 1, every Keeper would hold the root key itself.
    long min = Math.min(2, request.keepers());
    return request.threshold() < min || request.threshold() > request.keepers()
        ? "the threshold must be from " + min + " to the number of Keepers, " + request.keepers()
        : null;
  }

  /** Changes nothing if the root key already has these shards, so that the request can be repeated. */
  public Result<RotateAnswer> apply(Call call, KeeperCountRequest request) throws Exception {
    reader.catchUp(call.deadline());
    Caller caller = call.permissions().authorize(store.state());
    Cluster before = store.state().requireCluster();
    int count = (int) request.keepers();
    if (before.shares() != count || before.threshold() != request.threshold()) {
      RootRotations.requireNoRotation(before);
      Optional<String> problem = findProblem(survey.run(), count);
      if (problem.isPresent()) {
        throw refusal(problem.get());
      }
      for (int index = before.shares() + 1; index <= count; index++) {
        requireUnused(before, index);
      }
      rotations.start(before, (int) request.threshold(), count, caller, RotationMode.ROUTINE, call.requestId(),
          call.deadline());
      call.audit().setRecordedByEntry();
    }
    Cluster after = store.state().requireCluster();
    return new Result<>(
        new RotateAnswer(after.rootEpoch(), RootKeyReport.describeRotation(after, store.metadata().hasReadyHolders()),
            null),
        store.state().position());
  }

  /** A Keeper that reports can also hold the shards of two root keys, which the old set needs until the new one is complete. */
  static Optional<String> findProblem(List<NodeSurvey> surveys, int count) {
    Set<List<String>> lists = new HashSet<>();
    for (NodeSurvey each : surveys) {
      String node = each.node().name();
      if (!each.node().failure().isEmpty()) {
        return Optional.of(each.node().failure());
      }
      if (each.keepers().size() < count) {
        return Optional.of(node + " lists only " + each.keepers().size() + " of the " + count + " Keepers; append the "
            + "others to its SPIKE_NEXUS_KEEPER_PEERS, remove any SPIKE_NEXUS_SHAMIR_SHARES, and restart it");
      }
      List<String> instances = new ArrayList<>();
      for (ServerReport keeper : each.keepers().subList(0, count)) {
        if (!keeper.failure().isEmpty()) {
          return Optional.of(node + " reports that " + keeper.failure());
        }
        if (instances.contains(keeper.instance())) {
          return Optional
              .of(keeper.name() + " is the same server as Keeper " + (instances.indexOf(keeper.instance()) + 1)
                  + "; correct SPIKE_NEXUS_KEEPER_PEERS on " + node);
        }
        instances.add(keeper.instance());
      }
      if (lists.add(instances) && lists.size() > 1) {
        return Optional.of(node + " lists other Keepers than " + surveys.getFirst().node().name()
            + ", or lists them in another order; give all nodes the same SPIKE_NEXUS_KEEPER_PEERS");
      }
    }
    return Optional.empty();
  }

  /** The new shard would replace that of another cluster. A Keeper that this cluster has used before is fine. */
  private void requireUnused(Cluster cluster, int index) throws Failure, InterruptedException {
    try (SecretBytes shard = survey.keepers().fetchShard(index).orElse(null)) {
      if (shard == null
          ? survey.keepers().storage(index).state() == ShardStorage.UNREADABLE
          : RootRotation.epochsOf(store.log()).stream()
              .noneMatch(epoch -> ShareSets.commitments(cluster, epoch).indexOf(shard).isPresent())) {
        throw refusal(
            "Keeper " + index + " at " + survey.keepers().address(index) + " has a shard that is not known to "
                + "be this cluster's; if no cluster needs it, delete the Keeper's shard file and restart it");
      }
    } catch (KeeperException e) {
      throw refusal(String.valueOf(e.getMessage()));
    }
  }

  private static Failure refusal(String cause) {
    return Failure.of(ErrorCode.ENTITY_EXISTS, "the Keepers were not changed: " + cause);
  }
}
