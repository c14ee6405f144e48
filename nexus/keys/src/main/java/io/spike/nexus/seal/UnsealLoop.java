package io.spike.nexus.seal;

import io.spike.api.Backoff;
import io.spike.api.KeeperState;
import io.spike.api.ShardStorage;
import io.spike.keeper.KeeperNames;
import io.spike.keeper.KeeperReport;
import io.spike.keeper.ShardCollector;
import io.spike.nexus.log.LogReader;
import io.spike.nexus.task.PeriodicTask;
import io.spike.nexus.task.RunningTask;
import io.spike.store.EventStore;
import io.spike.store.cluster.Cluster;
import io.spike.store.crypto.SecretBytes;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Unseals this node automatically: whenever it lacks the cluster's root key, reconstructs it from the Keepers, servers
 * that each hold one Shamir shard. It first catches up with the leader, because the state identifies the valid key and
 * shards, and shows whether an operator sealed the cluster, in which case it fetches nothing.
 *
 * <p>Runs from construction to {@link #close()}. Backs off from 0.2 to 5 s on failure; {@link #sealedReason()} gives the
 * cause.
 */
public final class UnsealLoop implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(UnsealLoop.class);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(100);
  private static final Backoff BACKOFF = Backoff.of(Duration.ofMillis(200), Duration.ofSeconds(5)).withJitter(0.5, 1);
  private static final Duration CATCH_UP_TIMEOUT = Duration.ofSeconds(2);

  private final EventStore store;
  private final LogReader reader;
  private final ShardCollector collector;
  private final RunningTask running;
  private volatile String sealedReason = "";
  private volatile boolean retryRequested;
  /** Whether the latest attempt queried the Keepers in vain, so that the next one is due within seconds. */
  private volatile boolean polling;
  private long retries;

  /** Starts immediately; {@code collector} is still owned by the caller. */
  public UnsealLoop(EventStore store, LogReader reader, ShardCollector collector) {
    this.store = store;
    this.reader = reader;
    this.collector = collector;
    this.running = PeriodicTask.of("unseal", POLL_INTERVAL, this::tick).start();
  }

  /** Why the node is still sealed, one clause; empty when it is not, or nothing was tried yet. */
  public Optional<String> sealedReason() {
    return sealedReason.isEmpty() || store.sealManager().isUnsealed() ? Optional.empty() : Optional.of(sealedReason);
  }

  /** The Keepers' states while this loop keeps querying them; otherwise empty, since its last view may be long outdated. */
  public Optional<List<KeeperReport>> keepers() {
    return polling && shouldUnseal() ? Optional.of(collector.status().keepers()) : Optional.empty();
  }

  /** Ends the current pause because something has changed. */
  public void retryNow() {
    retryRequested = true;
    running.wake();
  }

  private Duration tick() throws InterruptedException {
    if (retryRequested) {
      retryRequested = false;
      retries = 0;
    }
    if (!shouldUnseal() || tryUnseal()) {
      retries = 0;
      polling = false;
      return POLL_INTERVAL;
    }
    return BACKOFF.delay(retries++);
  }

  /** An operator's seal holds until an unseal is in the log. */
  private boolean shouldUnseal() {
    Cluster cluster = store.state().cluster();
    return cluster != null && !cluster.sealed() && !store.sealManager().isUnsealed();
  }

  private boolean tryUnseal() throws InterruptedException {
    long appliedBefore = store.state().raftPosition().index();
    try {
      reader.catchUp(Instant.now().plus(CATCH_UP_TIMEOUT));
      if (!shouldUnseal()) {
        return true;
      }
      Optional<SecretBytes> key = collector.collectOnce(store.keys()::isRootKey);
      if (key.isEmpty()) {
        polling = true;
        setSealedReason(describeMissingShards());
        return false;
      }
      long start = System.nanoTime();
      if (store.sealManager().unseal(key.get())) {
        sealedReason = "";
        LOG.info("unsealed at position {} in {} ms", store.state().position(),
            TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start));
        return true;
      }
      setSealedReason("the root key has just changed");
    } catch (InterruptedException e) {
      throw e;
    } catch (RuntimeException e) {
      LOG.error("unsealing failed", e);
      setSealedReason("unsealing failed: " + e.getMessage());
    } catch (Exception e) {
      polling = false;
      setSealedReason("cannot confirm the cluster state: " + e.getMessage());
      if (store.state().raftPosition().index() != appliedBefore) {
        // The node is catching up, and a backoff would outlast that.
        retries = 0;
      }
    }
    return false;
  }

  private String describeMissingShards() {
    List<KeeperReport> keepers = collector.status().keepers();
    long keepersWithShard = count(keepers, KeeperState.HOLDS_SHARD);
    long keepersWithoutShard = count(keepers, KeeperState.EMPTY) + count(keepers, KeeperState.WRONG_SHARD);
    int needed = store.state().requireCluster().threshold();
    String wrongShardDetails = keepers.stream().filter(report -> report.state() == KeeperState.WRONG_SHARD)
        .map(report -> "; " + report.detail()).collect(Collectors.joining());
    String remedy = keepers.size() - keepersWithoutShard >= needed
        ? "start the unreachable Keepers, or run 'spike operator shards submit' with the recovery shards"
        : "unless another node is still unsealed, run 'spike operator shards submit' with the recovery shards";
    List<KeeperReport> unreadable = keepers.stream()
        .filter(report -> report.storage().state() == ShardStorage.UNREADABLE).toList();
    if (!unreadable.isEmpty() && keepers.size() - keepersWithoutShard + unreadable.size() >= needed) {
      List<String> names = KeeperNames.of(keepers.stream().map(KeeperReport::address).toList());
      remedy = "repair the sealer of the Keepers that cannot decrypt their saved shard ("
          + unreadable.stream().map(report -> names.get(report.index() - 1)).collect(Collectors.joining(", "))
          + "), or run 'spike operator shards submit' with the recovery shards";
    }
    return keepersWithShard + " of " + keepers.size() + " Keepers hold a shard and " + needed
        + (needed == 1 ? " is" : " are") + " needed" + wrongShardDetails + "; " + remedy;
  }

  private static long count(List<KeeperReport> keepers, KeeperState state) {
    return keepers.stream().filter(report -> report.state() == state).count();
  }

  private void setSealedReason(String reason) {
    if (!reason.equals(sealedReason)) {
      LOG.warn("still sealed: {}", reason);
    }
    sealedReason = reason;
  }

  @Override
  public void close() {
    running.stop();
  }
}
