package io.spike.nexus.issuer;

import io.spike.nexus.call.Call;
import io.spike.nexus.call.Failure;
import io.spike.nexus.log.Await;
import io.spike.nexus.log.LogWriter;
import io.spike.nexus.log.RefusedException;
import io.spike.store.EventStore;
import io.spike.store.crypto.DecryptionException;
import io.spike.store.issuer.IssuerHead;
import io.spike.store.metadata.MetadataCommand;
import io.spike.store.metadata.StoredSecretId;
import io.spike.store.proposal.Mutation;
import io.spike.store.proposal.Outcome;
import io.spike.store.proposal.Refusal;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Reads and changes the stored secret IDs. Each change replaces one bucket by check-and-set, which orders the changes
 * of all nodes, and leaves out the secret IDs that are no longer valid. Thread-safe.
 */
final class SecretIdTable {

  private static final int LOCKS = 256;

  private final EventStore store;
  private final LogWriter writer;
  private final InstantSource clock;
  /** Only saves proposals: concurrent writers of one bucket would each conflict with all others. */
  private final List<Lock> locks = Stream.<Lock>generate(() -> new ReentrantLock(true)).limit(LOCKS).toList();

  /** Changes the valid secret IDs of a bucket. */
  @FunctionalInterface
  interface Edit {
    /** Returns false if there is nothing to write. Called again after a conflict. */
    boolean applyTo(List<StoredSecretId> bucket) throws Failure;
  }

  /** Thrown if the role's issuer has changed, and with it possibly who may write and which secret IDs are valid. */
  static final class IssuerChangedException extends Exception {
    private static final long serialVersionUID = 1L;

    IssuerChangedException() {
      super(null, null, false, false);
    }
  }

  SecretIdTable(EventStore store, LogWriter writer, InstantSource clock) {
    this.store = store;
    this.writer = writer;
    this.clock = clock;
  }

  /** The valid secret ID with this hash. */
  Optional<StoredSecretId> find(AppRole role, byte[] hash) {
    return read(role, sequence(role, StoredSecretId.bucketOf(hash))).stream().filter(each -> each.hasHash(hash))
        .findFirst();
  }

  /** All valid secret IDs. */
  Stream<StoredSecretId> all(AppRole role) {
    return IntStream.range(0, StoredSecretId.BUCKETS).boxed()
        .flatMap(bucket -> read(role, sequence(role, bucket)).stream());
  }

  private long sequence(AppRole role, int bucket) {
    return store.metadata().sequence(role.tenant(), role.recordName(bucket));
  }

  private List<StoredSecretId> read(AppRole role, long sequence) {
    if (sequence == 0) {
      return List.of();
    }
    Instant now = clock.instant();
    try {
      return StoredSecretId.decode(store.metadata().readContent(sequence)).stream()
          .filter(each -> role.isValid(each.details(), now)).toList();
    } catch (DecryptionException e) {
      throw new IllegalStateException("metadata in entry " + sequence + ": " + e.getMessage(), e);
    }
  }

  /**
   * Edits the bucket of this hash, and waits until this node has the result.
   *
   * @param reason for the log entry
   * @return false if the edit changed nothing
   */
  boolean change(Call call, AppRole role, byte[] hash, String reason, LogWriter.WriteAuthorizer authorizer, Edit edit)
      throws Exception {
    int bucket = StoredSecretId.bucketOf(hash);
    Lock lock = locks.get(Math.floorMod(role.recordName(bucket).hashCode(), LOCKS));
    if (!lock.tryLock(Duration.between(Instant.now(), call.deadline()).toNanos(), TimeUnit.NANOSECONDS)) {
      throw new TimeoutException("timed out waiting for other changes of secret IDs");
    }
    try {
      while (true) {
        long sequence = sequence(role, bucket);
        List<StoredSecretId> secretIds = new ArrayList<>(read(role, sequence));
        if (!edit.applyTo(secretIds)) {
          return false;
        }
        if (tryWrite(call, role, authorizer, Mutation.withReason(reason, role.recordName(bucket),
            new MetadataCommand.WriteMetadata(sequence), StoredSecretId.encode(secretIds)))) {
          return true;
        }
      }
    } finally {
      lock.unlock();
    }
  }

  /** Returns false if another node has changed the bucket. */
  private boolean tryWrite(Call call, AppRole role, LogWriter.WriteAuthorizer authorizer, Mutation mutation)
      throws Exception {
    try {
      // Not the client's request ID: by repeating one, it could have the write skipped and keep its uses.
      Outcome.Accepted written = writer.write(UUID.randomUUID().toString(), List.of(mutation), call.deadline(),
          view -> {
            LogWriter.Authorized authorized = authorizer.authorize(view);
            IssuerHead head = store.issuers().head(role.tenant(), role.issuer().definition().name());
            if (head.lastSequence() != role.issuer().definition().version()) {
              throw new IssuerChangedException();
            }
            return authorized;
          });
      Await.on(store.log().await(written.sequence()), call.deadline());
      return true;
    } catch (RefusedException e) {
      if (!(e.refusal() instanceof Refusal.VersionConflict)) {
        throw e;
      }
      Await.on(store.log().await(e.sequence()), call.deadline());
      return false;
    }
  }
}
