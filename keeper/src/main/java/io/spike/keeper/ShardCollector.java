package io.spike.keeper;

import io.spike.api.Backoff;
import io.spike.api.KeeperState;
import io.spike.keeper.ShardReads.ReadResult;
import io.spike.store.crypto.SecretBytes;
import io.spike.store.crypto.ShareCommitments;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reconstructs the root key from the Shamir shards that the Keeper servers hold, so that a node can unseal
 * automatically. A share set is one splitting of the key, a commitment is a stored hash that identifies one of its
 * shards, and a root epoch is a version of the key.
 *
 * <p>If the share set is known, a shard gets the index of the commitment that it matches, whichever Keeper sent it; one
 * that matches none is reported and ignored. During a root key rotation there are two share sets, and either yields a
 * key. Before any share set is recorded, a shard gets its Keeper's index, and every combination of k shards is tried
 * until the caller's check accepts one. A fetched shard is kept across rounds until its Keeper responds differently, so
 * Keepers need not be up at the same time.
 *
 * <p>Thread-safe; one round at a time. {@link #close()} zeroes the collected shards.
 */
public final class ShardCollector implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(ShardCollector.class);
  private static final Backoff BACKOFF = Backoff.of(Duration.ofMillis(500), Duration.ofSeconds(10));
  private static final int MAX_CANDIDATES = 1000;

  private final KeeperClient keepers;
  private final int threshold;
  private final Supplier<List<ShareCommitments>> shareSets;
  private final KeeperReports reports;
  /** By root epoch, then by Keeper index; the epoch is 0 before any share set is recorded. */
  private final Map<Integer, Map<Integer, SecretBytes>> collectedShards = new TreeMap<>();
  private final Semaphore wakeUps = new Semaphore(0);
  private volatile int rounds;
  private volatile @Nullable Instant nextRoundAt;

  /**
   * @param keepers the caller keeps ownership
   * @param threshold k while no share set is known
   * @param shareSets supplies the share sets that unseal the applied state, current first; called each round; empty
   *     before initialization
   */
  public ShardCollector(KeeperClient keepers, int threshold, Supplier<List<ShareCommitments>> shareSets) {
    this.keepers = keepers;
    this.threshold = threshold;
    this.shareSets = shareSets;
    this.reports = new KeeperReports(keepers, keepers.size(), LOG);
  }

  /**
   * The progress of the collection.
   *
   * @param rounds how often all Keepers were queried
   * @param nextRoundAt when they are queried next; present only while {@link #collect} backs off
   * @param keepers one per Keeper, index 1 first
   */
  public record Status(int rounds, Optional<Instant> nextRoundAt, List<KeeperReport> keepers) {}

  /** The newest state, never blocks. */
  public Status status() {
    return new Status(rounds, Optional.ofNullable(nextRoundAt), reports.all());
  }

  /**
   * Retries until {@code isRootKey} accepts a key, with exponential backoff from 0.5 s to 10 s.
   *
   * @param isRootKey tests a candidate without keeping or closing it
   * @return the accepted key, which the caller closes
   */
  public SecretBytes collect(Predicate<SecretBytes> isRootKey) throws InterruptedException {
    long retries = 0;
    while (true) {
      var key = collectOnce(isRootKey);
      if (key.isPresent()) {
        return key.get();
      }
      var pause = BACKOFF.delay(retries);
      nextRoundAt = Instant.now().plus(pause);
      boolean wokenEarly = wakeUps.tryAcquire(pause.toMillis(), TimeUnit.MILLISECONDS);
      nextRoundAt = null;
      wakeUps.drainPermits();
      retries = wokenEarly ? 0 : retries + 1;
    }
  }

  /** Ends the current backoff of {@link #collect}, because something has changed. */
  public void retryNow() {
    wakeUps.release();
  }

  /** Runs one round of {@link #collect}; empty if it yields no key. */
  public synchronized Optional<SecretBytes> collectOnce(Predicate<SecretBytes> isRootKey) throws InterruptedException {
    rounds++;
    List<ShareCommitments> known = shareSets.get();
    retainOnly(known);
    List<KeeperReport> mergedReports = List.of();
    for (ShareCommitments shareSet : known) {
      var roundReports = readAllKeepers(shareSet.rootEpoch());
      var shards = indexByCommitment(shareSet, roundReports);
      mergedReports = mergedReports.isEmpty() ? roundReports : mergeReports(mergedReports, roundReports);
      var key = combineVerifiedShards(shards, shareSet.threshold(), isRootKey);
      if (key.isPresent()) {
        return finishRound(mergedReports, key);
      }
    }
    if (!known.isEmpty()) {
      reports.replace(mergedReports);
      return Optional.empty();
    }
    var roundReports = readAllKeepers(HeldShards.NO_EPOCH);
    var shards = indexByKeeper(roundReports);
    return finishRound(roundReports, searchCombinations(shards, threshold, isRootKey));
  }

  private Optional<SecretBytes> finishRound(List<KeeperReport> roundReports, Optional<SecretBytes> key) {
    reports.replace(roundReports);
    if (key.isPresent()) {
      wipeShards();
    }
    return key;
  }

  /** A Keeper counts as holding a shard if it holds one of either share set. */
  private static List<KeeperReport> mergeReports(List<KeeperReport> current, List<KeeperReport> other) {
    var merged = new ArrayList<KeeperReport>();
    for (int i = 0; i < current.size(); i++) {
      merged.add(other.get(i).state() == KeeperState.HOLDS_SHARD ? other.get(i) : current.get(i));
    }
    return merged;
  }

  private List<KeeperReport> readAllKeepers(int epoch) throws InterruptedException {
    var readings = ShardReads.<ReadResult>runConcurrently(keepers.size(),
        index -> () -> ShardReads.read(keepers, index, epoch));
    var roundReports = new ArrayList<KeeperReport>();
    for (int index = 1; index <= readings.size(); index++) {
      roundReports.add(recordReadResult(epoch, index, readings.get(index - 1)));
    }
    return roundReports;
  }

  private KeeperReport recordReadResult(int epoch, int index, ReadResult reading) {
    return switch (reading) {
      case ReadResult.Holds(var shard) -> {
        replace(epoch, index, shard);
        yield KeeperReport.of(keepers, index, KeeperState.HOLDS_SHARD);
      }
      case ReadResult.Empty _ -> {
        replace(epoch, index, null);
        yield KeeperReport.of(keepers, index, KeeperState.EMPTY);
      }
      case ReadResult.Failed(var failure) -> KeeperReport.failed(keepers, index, failure);
    };
  }

  private void replace(int epoch, int index, @Nullable SecretBytes shard) {
    var ofEpoch = shardsOfEpoch(epoch);
    var old = shard == null ? ofEpoch.remove(index) : ofEpoch.put(index, shard);
    if (old != null) {
      old.close();
    }
  }

  private Map<Integer, SecretBytes> shardsOfEpoch(int epoch) {
    return collectedShards.computeIfAbsent(epoch, _ -> new TreeMap<>());
  }

  private List<Shard> indexByCommitment(ShareCommitments known, List<KeeperReport> roundReports) {
    var shards = new TreeMap<Integer, Shard>();
    shardsOfEpoch(known.rootEpoch()).forEach((keeper, value) -> {
      var index = known.indexOf(value);
      if (index.isPresent()) {
        shards.putIfAbsent(index.getAsInt(), new Shard(index.getAsInt(), value));
      } else if (roundReports.get(keeper - 1).state() == KeeperState.HOLDS_SHARD) {
        roundReports.set(keeper - 1,
            KeeperReport.wrongShard(keepers, keeper,
                "Keeper " + keeper + " at " + keepers.address(keeper)
                    + " holds a shard that does not belong to the share set of root epoch "
                    + Integer.toUnsignedString(known.rootEpoch())));
      }
    });
    return List.copyOf(shards.values());
  }

  private List<Shard> indexByKeeper(List<KeeperReport> roundReports) {
    var shards = new ArrayList<Shard>();
    shardsOfEpoch(HeldShards.NO_EPOCH).forEach((index, value) -> {
      if (Shamir.isScalar(value)) {
        shards.add(new Shard(index, value));
      } else if (roundReports.get(index - 1).state() == KeeperState.HOLDS_SHARD) {
        roundReports.set(index - 1, KeeperReport.wrongShard(keepers, index,
            "Keeper " + index + " at " + keepers.address(index) + " holds a malformed shard"));
      }
    });
    return shards;
  }

  private static Optional<SecretBytes> combineVerifiedShards(List<Shard> shards, int needed,
      Predicate<SecretBytes> isRootKey) {
    if (shards.size() < needed) {
      return Optional.empty();
    }
    var key = combineAndCheck(shards.subList(0, needed), isRootKey);
    if (key.isEmpty()) {
      LOG.error("{} shards match their commitments but do not reconstruct the root key", needed);
    }
    return key;
  }

  private static Optional<SecretBytes> searchCombinations(List<Shard> shards, int needed,
      Predicate<SecretBytes> isRootKey) {
    int attempts = 0;
    for (var choice = new Combinations(shards.size(), needed); choice.hasCurrent() && attempts < MAX_CANDIDATES; choice
        .advance()) {
      var key = combineAndCheck(choice.select(shards), isRootKey);
      if (key.isPresent()) {
        return key;
      }
      attempts++;
    }
    return Optional.empty();
  }

  private static Optional<SecretBytes> combineAndCheck(List<Shard> shards, Predicate<SecretBytes> isRootKey) {
    var key = Shamir.combine(shards);
    boolean accepted = false;
    try {
      accepted = isRootKey.test(key);
      return accepted ? Optional.of(key) : Optional.empty();
    } finally {
      if (!accepted) {
        key.close();
      }
    }
  }

  /** Discards shards of obsolete share sets, and those collected before any share set was known. */
  private void retainOnly(List<ShareCommitments> known) {
    collectedShards.entrySet().removeIf(ofEpoch -> {
      boolean obsolete = known.isEmpty()
          ? ofEpoch.getKey() != HeldShards.NO_EPOCH
          : known.stream().noneMatch(shareSet -> shareSet.rootEpoch() == ofEpoch.getKey());
      if (obsolete) {
        ofEpoch.getValue().values().forEach(SecretBytes::close);
      }
      return obsolete;
    });
  }

  private void wipeShards() {
    collectedShards.values().forEach(ofEpoch -> ofEpoch.values().forEach(SecretBytes::close));
    collectedShards.clear();
  }

  /** Zeroes the shards collected so far. */
  @Override
  public synchronized void close() {
    wipeShards();
  }
}
