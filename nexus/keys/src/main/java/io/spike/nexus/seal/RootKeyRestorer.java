package io.spike.nexus.seal;

import io.spike.api.Reason;
import io.spike.nexus.call.Failure;
import io.spike.nexus.log.Await;
import io.spike.nexus.log.LogReader;
import io.spike.nexus.log.LogWriter;
import io.spike.nexus.task.PeriodicTask;
import io.spike.nexus.task.RunningTask;
import io.spike.raft.RaftNode;
import io.spike.raft.model.RaftStatus;
import io.spike.raft.model.Role;
import io.spike.raft.model.UnavailableException;
import io.spike.store.EventStore;
import io.spike.store.cluster.Cluster;
import io.spike.store.cluster.ClusterEvent;
import io.spike.store.crypto.SecretBytes;
import io.spike.store.entry.KeySource;
import io.spike.store.proposal.Caller;
import io.spike.store.proposal.Outcome;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Restores the root key from recovery shards, the Shamir shards that operators keep in case the Keepers (the servers
 * that normally hold them) lose theirs. Any node accepts a shard; the leader, sealed or not, collects them. Each shard
 * is verified against its commitment (a stored hash) or signature, and the key against the key-check value. The restore is then
 * logged, the key is passed to nodes that lack it, and the leader sends every Keeper its shard.
 *
 * <p>Shards stay in the leader's memory only for its term; a new leader starts over and reports that. A cluster that
 * has its root key accepts no shards. Thread-safe; processes one shard at a time.
 */
public final class RootKeyRestorer implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(RootKeyRestorer.class);
  private static final Duration TICK = Duration.ofMillis(200);
  private static final Duration RETRY_DELAY = Duration.ofMillis(100);
  /** A node that returns later gets the shards from the Keepers. */
  private static final Duration TRANSFER_TIMEOUT = Duration.ofMinutes(1);

  private final EventStore store;
  private final RaftNode raft;
  private final LogReader reader;
  private final LogWriter writer;
  private final RootKeyTransfer keyTransfer;
  private final RestoreShardCount shardCount;
  private final TenantKeyShards tenantKeyShards;
  private final RunningTask running;
  /** By share set: holders have their own, and two root keys are valid during a rotation. */
  private final Map<String, ShardCollection> collections = new HashMap<>();
  private volatile String progress = "";
  private long collectionTerm;
  /**
   * The latest cluster entry when the first shard arrived; shards from before an unseal do not count after the next
   * seal.
   */
  private long clusterEntryAtFirstShard;
  private boolean restored;
  /** A {@link System#nanoTime} value. */
  private long transferUntil = System.nanoTime();

  /** Starts immediately; {@code tenantKeyShards} is still owned by the caller. */
  public RootKeyRestorer(EventStore store, RaftNode raft, LogReader reader, LogWriter writer,
      TenantKeyShards tenantKeyShards) {
    this.store = store;
    this.raft = raft;
    this.reader = reader;
    this.writer = writer;
    this.keyTransfer = new RootKeyTransfer(store, raft);
    this.tenantKeyShards = tenantKeyShards;
    this.shardCount = new RestoreShardCount(raft);
    this.running = PeriodicTask.every("restore", TICK, this::tick).start();
  }

  /** This node's collection progress, as a clause; empty if it holds no shard. Never blocks. */
  public Optional<String> progress() {
    String text = progress;
    return text.isEmpty() ? Optional.empty() : Optional.of(text);
  }

  /**
   * Forwards a shard to the leader.
   *
   * @param tenant the tenant whose tenant-held key it belongs to; 0 for the root key
   * @param shard still owned by the caller
   * @param label that of a holder's shard; otherwise empty
   */
  ShardReceipt submit(int tenant, Caller caller, int index, SecretBytes shard, String label, Instant deadline)
      throws Exception {
    while (true) {
      ShardReceipt receipt = trySubmit(tenant, caller, index, shard, label, deadline);
      if (receipt.status() != ShardReceipt.Status.NOT_LEADER) {
        return receipt;
      }
      if (!Instant.now().plus(RETRY_DELAY).isBefore(deadline)) {
        throw Failure.notReady(Reason.NO_LEADER, "no leader accepted the shard; submit it again");
      }
      Thread.sleep(RETRY_DELAY);
    }
  }

  private ShardReceipt trySubmit(int tenant, Caller caller, int index, SecretBytes shard, String label,
      Instant deadline)
      throws Exception {
    RaftStatus status = raft.status();
    String leader = status.leader();
    if (leader == null || leader.equals(status.self())) {
      return collect(tenant, caller, index, shard, label, deadline);
    }
    Duration timeLeft = Duration.between(Instant.now(), deadline);
    if (timeLeft.isNegative() || timeLeft.isZero()) {
      return ShardReceipt.of(ShardReceipt.Status.NOT_LEADER, "");
    }
    byte[] task = new KeyPeerRequest.SubmitShard(tenant, index, shard, caller, timeLeft.toMillis(), label).encode();
    try {
      return ShardReceipt.decode(Await.on(raft.runTask(leader, task, timeLeft), deadline));
    } catch (UnavailableException e) {
      // Retrying is safe: a shard may be submitted twice.
      LOG.info("leader {} did not accept a shard: {}", leader, e.getMessage());
      return ShardReceipt.of(ShardReceipt.Status.NOT_LEADER, "");
    } finally {
      Arrays.fill(task, (byte) 0);
    }
  }

  /** Handles a request from a peer. */
  public byte[] handlePeerRequest(byte[] bytes) {
    KeyPeerRequest task;
    try {
      task = KeyPeerRequest.decode(bytes);
    } finally {
      Arrays.fill(bytes, (byte) 0);
    }
    return switch (task) {
      case KeyPeerRequest.InstallKey t -> keyTransfer.receive(t);
      case KeyPeerRequest.ShardsHeld t -> shardCount.receive(t);
      case KeyPeerRequest.GetTenantKey t -> tenantKeyShards.keyForPeer(t.tenant());
      case KeyPeerRequest.SubmitShard t -> {
        try (SecretBytes shard = t.shard()) {
          yield collect(t.tenant(), t.caller(), t.index(), shard, t.label(),
              Instant.now().plusMillis(t.timeoutMillis())).encode();
        } catch (UnavailableException e) {
          LOG.info("a shard was not accepted: {}", e.getMessage());
          yield ShardReceipt.of(ShardReceipt.Status.NOT_LEADER, "").encode();
        } catch (Exception e) {
          throw new IllegalStateException("cannot process the shard: " + e.getMessage(), e);
        }
      }
    };
  }

  private ShardReceipt collect(int tenant, Caller caller, int index, SecretBytes shard, String label, Instant deadline)
      throws Exception {
    return tenant == 0
        ? collect(caller, index, shard, label, deadline)
        : tenantKeyShards.collect(tenant, caller, index, shard, deadline);
  }

  private synchronized ShardReceipt collect(Caller caller, int index, SecretBytes shard, String label, Instant deadline)
      throws Exception {
    RaftStatus status = raft.status();
    if (status.role() != Role.LEADER || !status.readyLeader()) {
      return ShardReceipt.of(ShardReceipt.Status.NOT_LEADER, "");
    }
    reader.catchUpNow(deadline);
    Cluster cluster = store.state().cluster();
    if (cluster == null || !cluster.shardsDistributed()) {
      return ShardReceipt.of(ShardReceipt.Status.NOT_READY,
          "the cluster is not initialized; restore the backup first, and then submit its shards");
    }
    ShardMatch match = ShardMatch.of(store, cluster, index, shard, label);
    if (match instanceof ShardMatch.Invalid(String error)) {
      LOG.warn("{} submitted an invalid recovery shard: {}", caller.spiffeId(), error);
      return ShardReceipt.of(ShardReceipt.Status.REFUSED, error);
    }
    ShardMatch.Valid shareSet = (ShardMatch.Valid) match;
    if (store.sealManager().isUnsealed() && !cluster.sealed()) {
      return restored || isJustRestored(cluster)
          ? new ShardReceipt(ShardReceipt.Status.ACCEPTED, shareSet.threshold(), 0, true, "")
          : ShardReceipt.ALREADY_UNSEALED;
    }
    ShardCollection current = collectionFor(shareSet, status.term(), cluster);
    boolean isFirstShard = progress.isEmpty();
    boolean added = current.add(index, shard, caller.spiffeId());
    LOG.info("{} submitted recovery shard {}: {} more needed", caller.spiffeId(), index, current.remainingCount());
    if (current.remainingCount() > 0) {
      progress = "restoring: " + current.collectedCount() + " recovery shards submitted, " + current.remainingCount()
          + " more needed";
      boolean startsOver = shardCount.publish(collectionTerm, current.collectedCount()) && isFirstShard;
      String message = !added
          ? "shard " + index + " was already submitted"
          : startsOver
              ? "the leader changed, so the restore started over; submit the earlier shards again"
              : collections.size() > 1
                  ? "shards of different share sets were submitted; each set counts separately"
                  : "";
      return new ShardReceipt(ShardReceipt.Status.ACCEPTED, current.collectedCount(), current.remainingCount(), false,
          message);
    }
    if (!restore(current, caller, deadline)) {
      return ShardReceipt.of(ShardReceipt.Status.REFUSED,
          "these shards do not reconstruct the root key, so one is forged; start again with other shards");
    }
    discardShards();
    return new ShardReceipt(ShardReceipt.Status.ACCEPTED, shareSet.threshold(), 0, true, "");
  }

  /** The last shard is sent again if its response was lost, and may then reach the next leader. */
  private boolean isJustRestored(Cluster cluster) {
    return store.log().requireEntry(cluster.lastSequence()).event()
        .equals(new ClusterEvent.Unsealed(KeySource.RECOVERY_SHARDS));
  }

  /** Returns false if the shards give another key. */
  private boolean restore(ShardCollection complete, Caller caller, Instant deadline) throws Exception {
    try (SecretBytes key = complete.reconstructKey()) {
      if (!store.keys().isRootKey(key)) {
        // Whoever once had the log key can sign a false shard, which must not block the genuine ones.
        discardShards();
        return false;
      }
      Outcome outcome = writer.submitControlEntry(
          () -> store.controlProposals().unseal(key, caller, KeySource.RECOVERY_SHARDS, complete.submitters()),
          deadline);
      if (outcome instanceof Outcome.Refused refused) {
        throw new IllegalStateException("the restore was rejected: " + refused.refusal());
      }
      if (!store.sealManager().unseal(key.duplicate())) {
        throw Failure.notReady(Reason.SEALED, "an operator sealed the cluster again during the restore");
      }
    }
    LOG.warn("the root key was restored from {}", complete.submitters());
    restored = true;
    transferUntil = System.nanoTime() + TRANSFER_TIMEOUT.toNanos();
    return true;
  }

  /** Collected shards survive an unseal that committed but whose response was lost; a new seal discards them. */
  private ShardCollection collectionFor(ShardMatch.Valid shareSet, long currentTerm, Cluster cluster) {
    if (collectionTerm != currentTerm || clusterEntryAtFirstShard != cluster.lastSequence() && cluster.sealed()) {
      discardShards();
      collectionTerm = currentTerm;
      clusterEntryAtFirstShard = cluster.lastSequence();
    }
    return collections.computeIfAbsent(shareSet.shareSet(), _ -> new ShardCollection(shareSet.threshold()));
  }

  private void discardShards() {
    progress = "";
    collections.values().forEach(ShardCollection::close);
    collections.clear();
  }

  private void tick() throws InterruptedException {
    discardStaleShards();
    if (isTransferring() && keyTransfer.sendToAll()) {
      finishTransfer();
    }
  }

  private synchronized void discardStaleShards() {
    if (store.sealManager().isUnsealed()) {
      shardCount.reset();
      discardShards();
    }
    RaftStatus status = raft.status();
    if (!collections.isEmpty() && (status.role() != Role.LEADER || status.term() != collectionTerm)) {
      LOG.warn("this node lost leadership; the restore in progress must start over on the next leader");
      discardShards();
    }
  }

  private synchronized boolean isTransferring() {
    return System.nanoTime() - transferUntil < 0;
  }

  private synchronized void finishTransfer() {
    transferUntil = System.nanoTime();
  }

  /** Wipes the collected shards. */
  @Override
  public void close() {
    running.stop();
    synchronized (this) {
      discardShards();
    }
  }
}
