package io.spike.store;

import io.spike.store.backup.Backup;
import io.spike.store.backup.BackupFile;
import io.spike.store.backup.Increment;
import io.spike.store.checkpoint.Checkpoint;
import io.spike.store.checkpoint.SignedCheckpoint;
import io.spike.store.cluster.Cluster;
import io.spike.store.cluster.HolderShardLabel;
import io.spike.store.cluster.RootEpoch;
import io.spike.store.compaction.CheckpointSchedule;
import io.spike.store.crypto.DecryptionException;
import io.spike.store.crypto.Ed25519;
import io.spike.store.crypto.SealedException;
import io.spike.store.crypto.SecretBytes;
import io.spike.store.files.DamagedException;
import io.spike.store.log.BatchFrame;
import io.spike.store.log.EventLogReplay;
import io.spike.store.log.LogCopy;
import io.spike.store.log.LogState;
import io.spike.store.log.LogStore;
import io.spike.store.log.Replica;
import io.spike.store.log.Replica.RaftPosition;
import io.spike.store.projection.KeyRing;
import io.spike.store.projection.UnsealedState;
import io.spike.store.proposal.Outcome;
import io.spike.store.proto.AppliedBatch;
import io.spike.store.rocks.Database;
import io.spike.store.rocks.Family;
import io.spike.store.rocks.RowKeys;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes and verifies backups of an unsealed store. Thread-safe.
 *
 * <p>Methods that need a key throw {@link SealedException} while the store is sealed.
 */
public final class Backups {

  private static final Logger LOG = LoggerFactory.getLogger(Backups.class);
  private static final int CHECKPOINT_ATTEMPTS = 10;
  private static final Duration RETRY_DELAY = Duration.ofMillis(20);

  private final LogStore log;
  private final CompromisedKeys compromised;
  private final Supplier<UnsealedState> unsealed;
  private volatile CheckpointRecorder recorder = _ -> true;

  /** Commits a checkpoint to the log. */
  @FunctionalInterface
  public interface CheckpointRecorder {

    /** Returns false if another checkpoint came first. */
    boolean record(long size) throws Exception;
  }

  /** The backup would reveal the new root key to whoever has the compromised one. */
  public static final class RootKeyExposedException extends IOException {

    private static final long serialVersionUID = 1;

    private RootKeyExposedException() {
      super("no backup is written until the compromised root key is replaced, because that key would open it; "
          + "complete the rotation as 'spike status' shows");
    }
  }

  Backups(LogStore log, Supplier<UnsealedState> unsealed, CompromisedKeys compromised) {
    this.compromised = compromised;
    this.log = log;
    this.unsealed = unsealed;
  }

  /**
   * Writes a signed copy of the current log; does not close {@code file}. Writes continue meanwhile, but removed values
   * stay in the store's files.
   *
   * @throws IllegalStateException if it took longer than the store could wait
   */
  public Backup write(OutputStream file) throws IOException, InterruptedException {
    UnsealedState unsealedState = unsealed.get();
    byte[] publicKey = log.state().requireCluster().logPublicKey();
    try (SecretBytes key = unsealedState.keys().logKey(); LogCopy copy = copyAtCheckpoint()) {
      if (compromised.isRootKeyBeingReplaced(copy.state().requireCluster())) {
        throw new RootKeyExposedException();
      }
      return BackupFile.write(copy, Optional.of(new BackupFile.Signer() {
        @Override
        public SignedCheckpoint sign(Checkpoint checkpoint) {
          return SignedCheckpoint.sign(checkpoint, publicKey, key);
        }

        @Override
        public byte[] sign(byte[] text) {
          return Ed25519.sign(key, text);
        }
      }), file);
    } catch (DecryptionException e) {
      throw new IllegalStateException("cannot unwrap the log key: " + e.getMessage(), e);
    }
  }

  /** Signs batches that this store's published state includes, as the increment of this name. */
  public byte[] writeIncrement(String name, List<AppliedBatch> batches) {
    KeyRing keys = unsealed.get().keys();
    Cluster cluster = log.state().requireCluster();
    try (SecretBytes key = keys.logKey()) {
      return Increment.write(name, batches, cluster, keys.roots().of(cluster.rootEpoch()), key);
    } catch (DecryptionException e) {
      throw new IllegalStateException("cannot unwrap the log key: " + e.getMessage(), e);
    }
  }

  public void setCheckpointRecorder(CheckpointRecorder next) {
    recorder = next;
  }

  /** Compaction keeps a backup's checkpoint provable only if the log has it too. The backup matters more, though. */
  private LogCopy copyAtCheckpoint() throws IOException, InterruptedException {
    if (!new CheckpointSchedule(log).isDeferring()) {
      return copy();
    }
    for (int attempt = 1;; attempt++) {
      LogCopy copy = copy();
      try {
        if (recorder.record(copy.state().sequence())) {
          return copy;
        }
        if (attempt == CHECKPOINT_ATTEMPTS) {
          throw new IOException("other checkpoints came first");
        }
      } catch (InterruptedException | SealedException e) {
        copy.close();
        throw e;
      } catch (Exception e) {
        // Keeps this copy, because its checkpoint may still be committed.
        LOG.warn(
            "cannot confirm the backup's checkpoint, so it may lose its consistency proof when its audit entries are "
                + "removed; the backup itself is valid: {}",
            e.toString());
        return copy;
      }
      copy.close();
    }
  }

  /** Retries while the only database snapshot is in use, as it is for a few seconds when replicas compare rows. */
  private LogCopy copy() throws InterruptedException {
    while (true) {
      Optional<LogCopy> copy = log.copy();
      if (copy.isPresent()) {
        return copy.get();
      }
      Thread.sleep(RETRY_DELAY);
    }
  }

  /**
   * Test-restores a backup of this cluster into a scratch store. Verifies that it is complete and signed, that
   * replaying its entries yields its state, and that the root key decrypts its keys and names.
   *
   * @param scratch a directory that does not exist yet; the caller deletes it
   * @throws DamagedException if a check fails; the message is one clause
   */
  public Backup testRestore(InputStream file, Path scratch) throws IOException {
    Path directory = scratch.resolve("store");
    Backup backup = restoreAndDecrypt(file, directory);
    // The replay reads no payloads, and needs their space.
    try (Database rows = Database.open(directory)) {
      rows.discardFiles(Family.PAYLOADS, RowKeys.entry(0), RowKeys.entry(backup.position().sequence()));
    }
    try (LogStore restored = LogStore.open(directory)) {
      if (!EventLogReplay.reproducesState(restored, scratch.resolve("replay"))) {
        throw new DamagedException("replaying the backup's entries does not produce its stored state", null);
      }
    }
    return backup;
  }

  private Backup restoreAndDecrypt(InputStream file, Path directory) throws IOException {
    try (EventStore scratchStore = EventStore.open(directory)) {
      Backup backup = restore(scratchStore.replica(), file);
      LogState state = scratchStore.state();
      if (!backup.signed() || state.cluster() == null) {
        throw new DamagedException("the backup is not signed, or cannot be restored into an empty log", null);
      }
      if (!state.requireCluster().sealed() && !canDecrypt(scratchStore)) {
        throw new DamagedException("the backup cannot be decrypted with this cluster's root key", null);
      }
      return backup;
    }
  }

  /** Whether the root key decrypts all that it does in this store, which may itself skip a faulty proposer's entries. */
  private boolean canDecrypt(EventStore restored) {
    UnsealedState live = unsealed.get();
    if (!restored.sealManager().unseal(live.keys().root().key().duplicate())) {
      return false;
    }
    restored.sealManager().requireUnsealed().loadAll();
    if (restored.sealManager().skippedEntries() > live.skippedEntries().count()) {
      live.loadAll();
    }
    return restored.sealManager().skippedEntries() <= live.skippedEntries().count();
  }

  /** Restores into an empty log as an empty cluster's Raft log would, but without replication. */
  public static Backup restore(Replica emptyReplica, InputStream file) throws IOException {
    long[] index = {emptyReplica.appliedPosition().index()};
    return BackupFile.read(file, (chunk, proposal) -> {
      byte[] reply = emptyReplica.apply(new RaftPosition(1, ++index[0]), BatchFrame.encode(0, List.of(proposal)));
      if (Outcome.decode(BatchFrame.decodeOutcomes(reply).getFirst()) instanceof Outcome.Refused refused) {
        throw new DamagedException("chunk " + chunk.number() + " was rejected: " + refused.refusal(), null);
      }
    });
  }

  /** Returns the signed {@link HolderShardLabel} of a shard, which the caller keeps. */
  public String labelHolderShard(String shareSet, RootEpoch root, int index, SecretBytes shard) {
    try (SecretBytes logKey = unsealed.get().keys().logKey()) {
      return shareSet + "." + HexFormat.of().formatHex(
          Ed25519.sign(logKey,
              HolderShardLabel.signedText(shareSet, log.state().requireCluster(), root, index, shard)));
    } catch (DecryptionException e) {
      throw new IllegalStateException("cannot unwrap the log key: " + e.getMessage(), e);
    }
  }
}
