package io.spike.keeper;

import io.spike.api.KeeperState;
import io.spike.api.ShardStorage;
import io.spike.keeper.ShardReads.ReadResult;
import io.spike.store.crypto.SecretBytes;
import io.spike.store.crypto.ShareCommitments;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The leader's periodic task that gives each Keeper server its Shamir shard of the root key, reads it back and keeps
 * monitoring it. The returned shard is always checked against its commitment, a stored hash. A share set is one
 * splitting of the key, and a root epoch is a version of the key. Thread-safe; one pass at a time.
 *
 * <p>While a new share set is distributed alongside an old one, each Keeper must hold a shard of both. Keepers are
 * updated one at a time, so that enough of them always hold shards of one share set. A Keeper with a single slot, such
 * as Go SPIKE's, gets only the new shard, and only while every other Keeper holds a shard of either set.
 *
 * <p>Shards are in memory only during a pass that distributes some. Use a new instance for other share sets.
 */
public final class ShardReconciler implements AutoCloseable {

  /** How often Keepers are read back. */
  public static final Duration PERIOD = Duration.ofSeconds(10);
  /** How often while one is saving its shard, or is unreachable: it is probably restarting, and will come back without its shard. */
  private static final Duration RETRY_PERIOD = Duration.ofSeconds(2);

  private static final Logger LOG = LoggerFactory.getLogger(ShardReconciler.class);

  private final KeeperClient keepers;
  private final List<Distribution> shareSets;
  private final int count;
  private final int keptEpoch;
  private final Duration redistributeInterval;
  private final KeeperReports reports;
  private @Nullable Thread monitorThread;
  private boolean closed;

  /**
   * A share set whose shards the Keepers should hold.
   *
   * @param commitments the commitments in the applied state
   * @param shards recomputes the shards, index 1 first, which the caller closes; an empty list if the key is gone
   */
  public record Distribution(ShareCommitments commitments, Supplier<List<Shard>> shards) {}

  /**
   * @param keepers the caller keeps ownership; the newest share set uses as many as it has shards, from the first
   * @param shareSets oldest first: one, or two while the second is distributed alongside the first
   * @param keptEpoch root epoch of another share set whose shards Keepers may keep in addition to that of
   *     {@code shareSets}, 0 for none
   * @param redistributeInterval how often {@link #start} unconditionally resends every shard, as Go SPIKE does
   */
  public ShardReconciler(KeeperClient keepers, List<Distribution> shareSets, int keptEpoch,
      Duration redistributeInterval) {
    this.count = Math.min(keepers.size(), shareSets.getLast().commitments.shards().size());
    this.keepers = keepers;
    this.shareSets = List.copyOf(shareSets);
    this.keptEpoch = keptEpoch;
    this.redistributeInterval = redistributeInterval;
    this.reports = new KeeperReports(keepers, count, LOG);
  }

  /** For a single share set; Keepers keep no other shard. */
  public ShardReconciler(KeeperClient keepers, Distribution shareSet, Duration redistributeInterval) {
    this(keepers, List.of(shareSet), HeldShards.NO_EPOCH, redistributeInterval);
  }

  /**
   * Why a second share set must not be distributed alongside the first, in one clause; empty if it may. On a
   * single-slot Keeper, such as Go SPIKE's, the new shard replaces the old one. With 2k - 1 Keepers, k of them still
   * hold shards of the same set at all times.
   *
   * @param threshold k of both sets
   */
  public static Optional<String> findRotationRisk(KeeperClient keepers, int shares, int threshold)
      throws InterruptedException {
    if (shares >= 2 * threshold - 1) {
      return Optional.empty();
    }
    List<String> singleSlotKeepers = new ArrayList<>();
    for (int index = 1; index <= shares; index++) {
      if (!keepers.hasTwoSlots(index)) {
        singleSlotKeepers.add(Integer.toString(index));
      }
    }
    return singleSlotKeepers.isEmpty()
        ? Optional.empty()
        : Optional.of("Keepers " + String.join(", ", singleSlotKeepers)
            + " are unreachable or cannot hold two shards at once; with a threshold of " + threshold + " of "
            + shares + " shards, a rotation could lose the root key");
  }

  /**
   * Continues the wrong-shard counts of an earlier reconciler for the same Keepers, so that they survive the steps of a
   * rotation.
   */
  public void carryOverCounts(ShardReconciler before) {
    reports.carryOverCounts(before.reports);
  }

  /** The latest report of each Keeper, index 1 first; never blocks. */
  public List<KeeperReport> status() {
    return reports.all();
  }

  /**
   * One clause for each Keeper that returned a wrong shard to this reconciler or its predecessor, even if repaired
   * since; never blocks.
   */
  public List<String> describeWrongShards() {
    return reports.describeWrongShards();
  }

  /** Whether a Keeper with a sealer had not saved its shards at the last check; never blocks. */
  public boolean hasUnsavedShards() {
    return reports.all().stream().map(report -> report.storage().state())
        .anyMatch(storage -> storage == ShardStorage.PENDING || storage.isFailure());
  }

  /** Unconditionally sends every Keeper its shard and reads it back; true if all hold theirs. */
  public synchronized boolean distribute() throws InterruptedException {
    return sendShards(this::sendShard);
  }

  /** Whether all Keepers hold their shards at once, which they do not if two addresses lead to one Keeper. */
  public synchronized boolean verify() throws InterruptedException {
    return forEachKeeper(this::check);
  }

  /** Reads every Keeper's shard and resends those that are missing or wrong; true if all hold theirs. */
  public synchronized boolean checkAndRepair() throws InterruptedException {
    forEachKeeper(this::check);
    boolean repair = reports.all().stream().anyMatch(ShardReconciler::needsShard);
    if (!repair) {
      return reports.allHoldShards();
    }
    return sendShards((index, shardsBySet) -> {
      var lastReport = reports.all().get(index - 1);
      return needsShard(lastReport) ? sendShard(index, shardsBySet) : lastReport;
    });
  }

  private boolean sendShards(ShardSender sender) throws InterruptedException {
    List<List<Shard>> shardsBySet = new ArrayList<>();
    try {
      shareSets.forEach(distribution -> shardsBySet.add(distribution.shards.get()));
      return forEachKeeper(index -> sender.send(index, shardsBySet));
    } finally {
      shardsBySet.forEach(shards -> shards.forEach(Shard::close));
    }
  }

  /**
   * Starts a thread that checks and repairs now and every {@link #PERIOD}, and periodically resends all shards, until
   * closed. A second call does nothing.
   */
  public void start() {
    start(PERIOD, RETRY_PERIOD);
  }

  void start(Duration period, Duration retryPeriod) {
    synchronized (reports) {
      if (monitorThread == null && !closed) {
        monitorThread = Thread.ofVirtual().name("keeper-care").start(() -> run(period, retryPeriod));
      }
    }
  }

  private void run(Duration period, Duration retryPeriod) {
    long lastDistributionNanos = System.nanoTime();
    try {
      while (!Thread.currentThread().isInterrupted()) {
        boolean due = System.nanoTime() - lastDistributionNanos >= redistributeInterval.toNanos();
        if (due) {
          lastDistributionNanos = System.nanoTime();
        }
        reconcileOnce(due);
        boolean changing = reports.all().stream().anyMatch(
            report -> report.state() == KeeperState.UNREACHABLE || report.storage().state() == ShardStorage.PENDING);
        Thread.sleep(changing ? retryPeriod : period);
      }
    } catch (InterruptedException _) {
      LOG.debug("this node stopped monitoring the Keepers");
    }
  }

  private void reconcileOnce(boolean redistribute) throws InterruptedException {
    try {
      if (redistribute) {
        distribute();
      }
      checkAndRepair();
    } catch (RuntimeException e) {
      // The next round starts from scratch; leaving the Keepers unmonitored would be worse.
      LOG.error("Keeper shard reconciliation failed", e);
    }
  }

  private boolean forEachKeeper(KeeperAction action) throws InterruptedException {
    reports.replace(shareSets.size() == 1
        ? ShardReads.<KeeperReport>runConcurrently(count, index -> (Callable<KeeperReport>) () -> action.apply(index))
        : ShardReads.<KeeperReport>runSequentially(count,
            index -> (Callable<KeeperReport>) () -> action.apply(index)));
    return reports.allHoldShards();
  }

  /** The worst state among the Keeper's shards. */
  private KeeperReport check(int index) throws InterruptedException {
    KeeperReport worst = KeeperReport.of(keepers, index, KeeperState.HOLDS_SHARD);
    for (Distribution distribution : expectedDistributions(index)) {
      KeeperReport report = check(index, distribution.commitments);
      if (report.state() != KeeperState.HOLDS_SHARD) {
        worst = report;
      }
    }
    return worst;
  }

  /** The share sets whose shards this Keeper can hold at the same time. */
  private List<Distribution> expectedDistributions(int index) throws InterruptedException {
    return shareSets.size() > 1 && (isAdded(index) || !keepers.hasTwoSlots(index))
        ? List.of(shareSets.getLast())
        : shareSets;
  }

  private boolean isAdded(int index) {
    return index > shareSets.getFirst().commitments.shards().size();
  }

  private KeeperReport check(int index, ShareCommitments shareSet) throws InterruptedException {
    return switch (ShardReads.read(keepers, index, shareSet.rootEpoch())) {
      case ReadResult.Holds(var shard) -> {
        try (shard) {
          yield evaluate(index, shareSet, shard);
        }
      }
      case ReadResult.Empty _ -> KeeperReport.of(keepers, index, KeeperState.EMPTY);
      case ReadResult.Failed(var failure) -> KeeperReport.failed(keepers, index, failure);
    };
  }

  private KeeperReport sendShard(int index, List<List<Shard>> shardsBySet) throws InterruptedException {
    if (!canReplaceShard(index)) {
      return check(index);
    }
    try {
      for (Distribution distribution : expectedDistributions(index)) {
        List<Shard> shards = shardsBySet.get(shareSets.indexOf(distribution));
        if (!shards.isEmpty()) {
          keepers.contribute(index, shards.get(index - 1).value(), distribution.commitments.rootEpoch(),
              epochToKeep(distribution));
        }
      }
    } catch (KeeperException e) {
      return KeeperReport.failed(keepers, index, e);
    }
    return check(index);
  }

  /**
   * With one slot, the new shard replaces the old one. That is unsafe while another Keeper holds neither: 2k - 1
   * Keepers with a shard guarantee k of one share set, but fewer do not.
   */
  private boolean canReplaceShard(int index) throws InterruptedException {
    if (isAdded(index) || expectedDistributions(index).size() == shareSets.size()) {
      return true;
    }
    switch (check(index, shareSets.getFirst().commitments).state()) {
      case EMPTY, WRONG_SHARD -> {
        return true;
      }
      case HOLDS_SHARD -> {
      }
      default -> {
        // Its shard is unknown.
        return false;
      }
    }
    for (int other = 1; other <= count; other++) {
      if (other != index && !holdsShardOf(other, shareSets.getFirst()) && !holdsShardOf(other, shareSets.getLast())) {
        return false;
      }
    }
    return true;
  }

  private boolean holdsShardOf(int index, Distribution distribution) throws InterruptedException {
    return check(index, distribution.commitments).state() == KeeperState.HOLDS_SHARD;
  }

  private int epochToKeep(Distribution distribution) {
    return shareSets.stream().filter(other -> other != distribution).map(other -> other.commitments.rootEpoch())
        .findFirst()
        .orElse(keptEpoch);
  }

  private KeeperReport evaluate(int index, ShareCommitments shareSet, SecretBytes shard) {
    var match = shareSet.indexOf(shard);
    if (match.isPresent() && match.getAsInt() == index) {
      return KeeperReport.of(keepers, index, KeeperState.HOLDS_SHARD);
    }
    String name = "Keeper " + index + " at " + keepers.address(index);
    return KeeperReport.wrongShard(keepers, index, match.isPresent()
        ? name + " holds shard " + match.getAsInt() + " instead of its own"
        : name + " holds a shard from a different share set");
  }

  private static boolean needsShard(KeeperReport report) {
    return report.state() == KeeperState.EMPTY || report.state() == KeeperState.WRONG_SHARD;
  }

  /** Stops monitoring; the Keepers keep their shards. Does not wait for a pass in progress. */
  @Override
  public void close() {
    synchronized (reports) {
      closed = true;
      if (monitorThread != null) {
        monitorThread.interrupt();
      }
    }
  }

  @FunctionalInterface
  private interface KeeperAction {
    KeeperReport apply(int index) throws InterruptedException;
  }

  @FunctionalInterface
  private interface ShardSender {
    KeeperReport send(int index, List<List<Shard>> shardsBySet) throws InterruptedException;
  }
}
