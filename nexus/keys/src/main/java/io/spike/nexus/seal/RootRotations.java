package io.spike.nexus.seal;

import io.spike.api.ErrorCode;
import io.spike.keeper.KeeperClient;
import io.spike.keeper.KeeperException;
import io.spike.keeper.Shamir;
import io.spike.keeper.Shard;
import io.spike.keeper.ShardReconciler;
import io.spike.keeper.ShareSet;
import io.spike.nexus.call.Failure;
import io.spike.nexus.log.Clocks;
import io.spike.nexus.log.LogWriter;
import io.spike.store.EventStore;
import io.spike.store.cluster.Cluster;
import io.spike.store.cluster.Rotation;
import io.spike.store.cluster.RotationMode;
import io.spike.store.crypto.SecretBytes;
import io.spike.store.crypto.ShareCommitments;
import io.spike.store.metadata.HolderRegistration;
import io.spike.store.proposal.Caller;
import io.spike.store.proposal.Outcome;
import io.spike.store.proposal.Refusal;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Rotates the root key, one log entry at a time. Any leader derives the next step from the log, so a leader change
 * loses nothing. Keepers are the servers that each hold one Shamir shard of it. Thread-safe.
 *
 * <p>Steps: create a new root key and share set (*RootRotationStarted*), give all Keepers their new shard alongside the
 * old one (*ShardsDistributed*), rewrap all keys in batches (*KeysRewrapped*), and discard the old root key
 * (*RootRotationClosed*). Unless overridden, the last step waits until the new recovery shards have been retrieved.
 */
public final class RootRotations {

  private static final Logger LOG = LoggerFactory.getLogger(RootRotations.class);
  /** Rows whose keys are rewrapped per log entry. */
  private static final int ROWS_PER_STEP = 64;
  private static final Duration STEP_TIMEOUT = Duration.ofSeconds(5);

  private final EventStore store;
  private final LogWriter writer;
  private final KeeperClient keepers;
  private final int threshold;
  private final InstantSource clock;
  private final Duration interval;
  private final Caller self;
  /** The root epoch whose shards were found on Keepers to which others have been added. */
  private volatile int growingEpoch;
  private final SecureRandom random = new SecureRandom();
  private final RepeatedWarning warning = new RepeatedWarning(LOG);

  /**
   * @param keepers still owned by the caller
   * @param threshold the threshold k of the share set that replaces one from before a restore
   * @param interval the age at which the leader rotates the root key; zero disables automatic rotation
   * @param self this node's SPIFFE ID
   */
  public RootRotations(EventStore store, LogWriter writer, KeeperClient keepers, int threshold, InstantSource clock,
      Duration interval, String self) {
    this.store = store;
    this.writer = writer;
    this.keepers = keepers;
    this.threshold = threshold;
    this.clock = clock;
    this.interval = interval;
    this.self = new Caller(self, "rotation of the root key", "");
  }

  /**
   * Starts a rotation; returns once the new root key is current in this node's state.
   *
   * @param dropsOldRecovery whether to discard the old key even though no recovery shards of the new one have been
   *     retrieved
   * @throws Failure if a rotation is in progress, or the Keepers cannot hold shards of two root keys
   */
  void start(Caller caller, boolean dropsOldRecovery, String requestId, Instant deadline) throws Exception {
    start(store.state().requireCluster(), caller,
        dropsOldRecovery ? RotationMode.WITHOUT_RECOVERY_SHARDS : RotationMode.ROUTINE, requestId, deadline);
  }

  /** The same, for the root key of {@code cluster} only. */
  public void start(Cluster cluster, Caller caller, RotationMode mode, String requestId, Instant deadline)
      throws Exception {
    requireNoRotation(cluster);
    if (keepers.size() < cluster.shares()) {
      throw Failure.of(ErrorCode.ENTITY_EXISTS, "the root key has " + cluster.shares() + " shards, but this node lists "
          + "fewer Keepers; list them all, or run 'spike operator rotate root --keepers " + keepers.size() + "'");
    }
    Optional<String> error = ShardReconciler.findRotationRisk(keepers, cluster.shares(), cluster.threshold());
    if (error.isPresent()) {
      throw Failure.of(ErrorCode.ENTITY_EXISTS, error.get());
    }
    start(cluster, cluster.threshold(), cluster.shares(), caller, mode, requestId, deadline);
  }

  /**
   * After a restore, the Keepers may differ from those that the share set was made for; the root key is then rotated to
   * a share set for the current ones.
   *
   * @return whether the share set does not fit the current Keepers
   */
  boolean reshareIfKeepersChanged(Cluster cluster) throws InterruptedException {
    boolean matchesKeepers = cluster.shares() == keepers.size() && cluster.threshold() == threshold;
    if (matchesKeepers || cluster.rotation() != null || !isRootKeyRestored(cluster) || isGrowing(cluster)) {
      return false;
    }
    if (store.log().isBelowFloor()) {
      return true;
    }
    try {
      start(cluster, threshold, keepers.size(), self, RotationMode.ROUTINE, UUID.randomUUID().toString(),
          Instant.now().plus(STEP_TIMEOUT));
    } catch (InterruptedException e) {
      throw e;
    } catch (Exception e) {
      warning.warn("cannot distribute root key shards to this cluster's Keepers yet: " + e.getMessage());
    }
    return true;
  }

  void start(Cluster cluster, int threshold, int shares, Caller caller, RotationMode mode,
      String requestId, Instant deadline) throws Exception {
    if (!cluster.epochEndSequences().isEmpty() && keepers.isSharedWithOtherHistory()) {
      throw Failure.of(ErrorCode.ENTITY_EXISTS,
          "another cluster has used these Keepers in the last 30 seconds, and a new root key would replace"
              + " its shards; stop that cluster, or give this restored one its own Keepers");
    }
    int nextEpoch = cluster.rootEpoch() + 1;
    Outcome outcome;
    try (SecretBytes key = Shamir.newKey(random);
        ShareSet shareSet = Shamir.newShareSet(key, threshold, shares, random)) {
      List<Shard> shards = shareSet.shards(key);
      try {
        List<byte[]> commitments = ShareCommitments.of(cluster.clusterId(), nextEpoch, threshold,
            shards.stream().map(Shard::value).toList()).stored();
        outcome = writer
            .submitControlEntry(() -> store.rootRotation().proposeStart(nextEpoch, key, threshold, commitments,
                shareSet.coefficients(), caller, mode, requestId), deadline);
      } finally {
        shards.forEach(Shard::close);
      }
    }
    if (outcome instanceof Outcome.Refused(Refusal refusal, long _, long _)) {
      Cluster now = store.state().requireCluster();
      throw now.rotation() == null ? new IllegalStateException("refused: " + refusal) : inProgressFailure(now);
    }
    if (store.metadata().hasReadyHolders()) {
      LOG.warn("{} started a root key rotation to epoch {}", caller.spiffeId(), formatEpoch(nextEpoch));
      return;
    }
    LOG.warn("{} started a root key rotation to epoch {}; run 'spike operator shards export' now, because the "
        + "recovery shards of epoch {} restore no later change from a continuous backup",
        caller.spiffeId(), formatEpoch(nextEpoch), formatEpoch(cluster.rootEpoch()));
  }

  /** Whether Keepers were added to some that hold this root key. {@link KeeperCountChange} then checks them first. */
  private boolean isGrowing(Cluster cluster) throws InterruptedException {
    if (keepers.size() <= cluster.shares()) {
      return false;
    }
    for (int index = 1; index <= cluster.shares() && growingEpoch != cluster.rootEpoch(); index++) {
      try (SecretBytes shard = keepers.fetchShard(index).orElse(null)) {
        if (shard != null && ShareSets.commitments(cluster, cluster.root()).indexOf(shard).isPresent()) {
          growingEpoch = cluster.rootEpoch();
        }
      } catch (KeeperException e) {
        LOG.debug("cannot tell whether a Keeper has a restored shard: {}", e.getMessage());
      }
    }
    return growingEpoch == cluster.rootEpoch();
  }

  /** Whether the current root key comes from a backup, so that its shards were made for another cluster's Keepers. */
  public static boolean isRootKeyRestored(Cluster cluster) {
    return !cluster.epochEndSequences().isEmpty()
        && cluster.root().startSequence() <= cluster.epochEndSequences().getLast();
  }

  static void requireNoRotation(Cluster cluster) throws Failure {
    if (cluster.rotation() != null) {
      throw inProgressFailure(cluster);
    }
  }

  private static Failure inProgressFailure(Cluster cluster) {
    return Failure.of(ErrorCode.ENTITY_EXISTS, "a root key rotation to epoch " + formatEpoch(cluster.rootEpoch())
        + " is already in progress; check its progress with 'spike status'");
  }

  /**
   * Completes the rotation in progress even though the new recovery shards have not been retrieved.
   *
   * @throws Failure if its other steps are not finished
   */
  void closeWithoutRecovery(Caller caller, String requestId, Instant deadline) throws Exception {
    Cluster cluster = store.state().requireCluster();
    Rotation rotation = cluster.rotation();
    if (rotation == null || !rotation.shardsDistributed() || rotation.remainingKeyRows() > 0) {
      throw Failure.of(ErrorCode.ENTITY_EXISTS, "the root key rotation to epoch " + formatEpoch(cluster.rootEpoch())
          + " has not finished yet; check its progress with 'spike status'");
    }
    Outcome outcome = writer.submitControlEntry(() -> store.rootRotation().proposeClose(caller, true, requestId),
        deadline);
    if (outcome instanceof Outcome.Refused(Refusal refusal, long _, long _)
        && !(refusal instanceof Refusal.NothingNew)) {
      throw new IllegalStateException("refused: " + refusal);
    }
    LOG.warn("{} closed root epoch {} without saving recovery shards of epoch {}", caller.spiffeId(),
        formatEpoch(rotation.previousEpoch().number()), formatEpoch(cluster.rootEpoch()));
  }

  /**
   * Takes the leader's next step, if any, once all Keepers hold their new shard; also starts a rotation that is due.
   */
  void step(Cluster cluster) throws InterruptedException {
    try {
      Rotation rotation = cluster.rotation();
      if (rotation == null) {
        startWhenDue();
      } else if (rotation.remainingKeyRows() > 0) {
        writer.submitControlEntry(() -> store.rootRotation().proposeRewrap(self, ROWS_PER_STEP).orElseThrow(),
            Instant.now().plus(STEP_TIMEOUT));
      } else if (rotation.skipsRecoveryShards() || cluster.recoveryShardsEpoch() == cluster.rootEpoch()) {
        Outcome outcome = writer.submitControlEntry(
            () -> store.rootRotation().proposeClose(self, false, UUID.randomUUID().toString()),
            Instant.now().plus(STEP_TIMEOUT));
        if (outcome instanceof Outcome.Accepted) {
          LOG.warn("root epoch {} is closed: its recovery shards are no longer valid",
              formatEpoch(rotation.previousEpoch().number()));
        }
      }
    } catch (InterruptedException e) {
      throw e;
    } catch (Exception e) {
      warning.warn("a root key rotation step failed and will be retried: " + e.getMessage());
    }
  }

  private void startWhenDue() throws Exception {
    if (!interval.isZero()
        && Clocks.nanos(clock) - store.rootRotation().currentKeyCreationTime() >= interval.toNanos()
        && !HolderRegistration.of(store.metadata().holders())
            .postponesScheduledRotation(store.state().requireCluster())) {
      start(self, false, UUID.randomUUID().toString(), Instant.now().plus(STEP_TIMEOUT));
    }
  }

  private static String formatEpoch(int rootEpoch) {
    return Integer.toUnsignedString(rootEpoch);
  }
}
