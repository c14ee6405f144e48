package io.spike.nexus.backup;

import io.spike.store.backup.Backup;
import io.spike.store.backup.BackupFile;
import io.spike.store.backup.Increment;
import io.spike.store.backup.RootKeySource;
import io.spike.store.cluster.Cluster;
import io.spike.store.cluster.RootEpoch;
import io.spike.store.files.DamagedException;
import io.spike.store.log.LogStore;
import io.spike.store.proto.AppliedBatch;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.LongConsumer;
import java.util.function.UnaryOperator;

/** Loads a full backup from the target into an empty temporary store, and applies the increments after it. Use once. */
public final class ChainReplay {

  private static final int BUFFER_BYTES = 256 * 1024;

  private final Increments increments;
  private final LogStore log;
  private final RootKeySource keys;
  private final List<String> problems = new ArrayList<>();
  private Optional<RootEpoch> missingKey = Optional.empty();
  private String previous = "";
  private long sequence;
  private int replayedCount;

  @FunctionalInterface
  private interface Verification {
    Increment result() throws DamagedException;
  }

  public ChainReplay(Increments increments, LogStore empty, RootKeySource keys) {
    this.increments = increments;
    this.log = empty;
    this.keys = keys;
  }

  /**
   * @param observer wraps the download
   * @throws DamagedException unless the backup is intact, signed, and what its name says; the message names it
   */
  public Backup load(BackupName base, UnaryOperator<InputStream> observer) throws IOException, InterruptedException {
    previous = base.file();
    try (InputStream in = new BufferedInputStream(observer.apply(increments.target().get(base.file())), BUFFER_BYTES)) {
      Backup backup = BackupFile.read(in, (_, chunk) -> log.load(chunk));
      String history = log.shortHistoryId().orElseThrow();
      if (!backup.signed()) {
        throw new DamagedException("it is not signed", null);
      }
      if (!backup.position().equals(base.position()) || !BackupCatalog.nameOf(backup.cluster()).equals(base.cluster())
          || !List.of(history, BackupName.unnamedHistory(base.position().clusterEpoch())).contains(base.history())) {
        throw new DamagedException("it has the content of history " + history + " at " + backup.position(), null);
      }
      sequence = backup.position().sequence();
      return backup;
    } catch (DamagedException e) {
      throw new DamagedException(base.file() + ": " + e.getMessage(), e);
    }
  }

  /**
   * Goes as far towards {@code upTo} as the objects allow, and ends with the batch that has that entry. Another leader's
   * increment may stand in for a damaged one.
   *
   * @param names in log order
   * @param progress receives the number of entries of each step
   * @throws DamagedException if a signed increment gives another state than it did in the cluster
   */
  public void replay(Collection<IncrementName> names, long upTo, LongConsumer progress)
      throws IOException, InterruptedException {
    increments.download(select(names, upTo), (name, object) -> advance(name,
        () -> Increment.read(name.file(), object, log.state().requireCluster()), upTo, progress));
  }

  /**
   * Like {@link #replay}, but downloads further ahead and verifies signatures on all processors. On a node, that would
   * delay requests.
   */
  public void replayWithPrefetch(Collection<IncrementName> names, long upTo, LongConsumer progress)
      throws IOException, InterruptedException {
    // No entry changes the cluster's ID or its log key.
    Cluster cluster = log.state().requireCluster();
    increments.prefetch(select(names, upTo), Runtime.getRuntime().maxMemory(),
        (file, object) -> verifyNow(file, object, cluster),
        (name, verification) -> advance(name, verification, upTo, progress));
  }

  private List<IncrementName> select(Collection<IncrementName> names, long upTo) {
    return names.stream().filter(name -> name.last() > sequence() && name.first() <= upTo).toList();
  }

  /** Damage is reported only if the replay reaches the object. */
  private static Verification verifyNow(String file, byte[] object, Cluster cluster) {
    try {
      Increment increment = Increment.read(file, object, cluster);
      return () -> increment;
    } catch (DamagedException e) {
      return () -> {
        throw e;
      };
    }
  }

  /** Returns whether to go on. */
  private boolean advance(IncrementName name, Verification verification, long upTo, LongConsumer progress)
      throws IOException {
    long before = sequence();
    if (name.first() > before + 1) {
      problems.add("entries " + (before + 1) + " to " + (name.first() - 1) + " are missing between " + previous
          + " and " + name.file());
      return false;
    }
    apply(name, read(name, verification), upTo);
    if (sequence > before) {
      replayedCount++;
    }
    progress.accept(sequence() - before);
    return missingKey.isEmpty() && sequence < upTo;
  }

  private List<AppliedBatch> read(IncrementName name, Verification verification) {
    try {
      Increment increment = verification.result();
      Optional<List<AppliedBatch>> batches = increment.batches(keys);
      missingKey = increment.requiredRootKey().filter(_ -> batches.isEmpty());
      return batches.orElse(List.of());
    } catch (DamagedException e) {
      problems.add(name.file() + ": " + e.getMessage());
      return List.of();
    }
  }

  private void apply(IncrementName name, List<AppliedBatch> batches, long upTo) throws IOException {
    try {
      for (AppliedBatch batch : batches) {
        if (batch.getLast() > sequence() && sequence() < upTo) {
          log.replay(batch);
          previous = name.file();
          sequence = batch.getLast();
        }
      }
    } catch (DamagedException e) {
      throw new DamagedException(name.file() + ": " + e.getMessage(), e);
    }
  }

  /** The last entry that was reproduced correctly; 0 until the backup is loaded. */
  public long sequence() {
    return sequence;
  }

  /** The number of increments that have added entries. */
  public int replayedCount() {
    return replayedCount;
  }

  /** One clause for each object that is missing or unusable. */
  public List<String> problems() {
    return List.copyOf(problems);
  }

  /** The root key for lack of which the replay has stopped. */
  public Optional<RootEpoch> missingKey() {
    return missingKey;
  }
}
