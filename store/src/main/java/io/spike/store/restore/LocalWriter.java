package io.spike.store.restore;

import io.spike.store.EventStore;
import io.spike.store.UndoneKeyChanges;
import io.spike.store.backup.BackupFile;
import io.spike.store.crypto.SecretBytes;
import io.spike.store.entry.Header;
import io.spike.store.entry.KeySource;
import io.spike.store.log.BatchFrame;
import io.spike.store.log.Replica;
import io.spike.store.log.RestoreMode;
import io.spike.store.metadata.EntryLifetime;
import io.spike.store.proposal.Caller;
import io.spike.store.proposal.Mutation;
import io.spike.store.proposal.Outcome;
import java.io.IOException;
import java.io.InputStream;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.UUID;

/** Applies ordinary proposals to a temporary store, which has no Raft log. Not thread-safe. */
public record LocalWriter(EventStore store, InstantSource clock) {

  /** No certificate vouches for whoever holds the shards, so the actor is in a reserved domain. */
  private static final String ACTOR = "spiffe://spike.invalid/backup-restore";

  /** The change was not written; the message is one clause. */
  public static final class NotWrittenException extends Exception {
    private static final long serialVersionUID = 1;

    public NotWrittenException(String message) {
      super(message);
    }
  }

  /** Nanoseconds since 1970, never before the last entry. */
  public long now() {
    return Math.max(ChronoUnit.NANOS.between(Instant.EPOCH, clock.instant()), store.state().logTime());
  }

  /** Restores into the empty store and starts an epoch, so that no position of the old one gets a second meaning. */
  public void restore(InputStream file, RestoreMode mode) throws IOException {
    BackupFile.read(file, (chunk, _) -> applyOrFail(mode.mark(chunk).encode()));
  }

  /** Also lifts an operator's seal, as the recovery shards would in a cluster. Closes the key. */
  public boolean unseal(SecretBytes rootKey) throws IOException {
    try (rootKey) {
      if (store.state().requireCluster().sealed()) {
        applyOrFail(store.controlProposals().unseal(rootKey, caller("restore"), KeySource.RECOVERY_SHARDS, ""));
      }
      return store.sealManager().unseal(rootKey.duplicate());
    }
  }

  /** Puts back a seal that {@link #unseal} has lifted. */
  public void seal() throws IOException {
    applyOrFail(store.controlProposals().seal(caller("restore")));
  }

  public void requireFeatureLevel(int level) throws NotWrittenException {
    if (store.state().requireCluster().featureLevel() < level) {
      throw new NotWrittenException("needs feature level " + level);
    }
  }

  /** @param original the discarded entry that this repeats */
  public void write(int tenant, Header original, Mutation mutation) throws IOException, NotWrittenException {
    requireFeatureLevel(mutation.command().minFeatureLevel());
    apply(store.requestProposals().encrypt(tenant, callerRepeating(original), UUID.randomUUID().toString(),
        now() + EntryLifetime.PROPOSAL_VALIDITY_NANOS, store.state(), List.of(mutation)));
  }

  static Caller callerRepeating(Header original) {
    return caller("restore: repeats " + UndoneKeyChanges.when(original));
  }

  private static Caller caller(String reason) {
    return new Caller(ACTOR, reason, "");
  }

  void apply(byte[] proposal) throws IOException, NotWrittenException {
    Replica.RaftPosition next = new Replica.RaftPosition(1, store.replica().appliedPosition().index() + 1);
    byte[] reply = store.replica().apply(next, BatchFrame.encode(now(), List.of(proposal)));
    if (Outcome.decode(BatchFrame.decodeOutcomes(reply).getFirst()) instanceof Outcome.Refused refused) {
      throw new NotWrittenException("the log refuses it: " + refused.refusal().getClass().getSimpleName());
    }
  }

  private void applyOrFail(byte[] proposal) throws IOException {
    try {
      apply(proposal);
    } catch (NotWrittenException e) {
      throw new IOException(e.getMessage(), e);
    }
  }
}
