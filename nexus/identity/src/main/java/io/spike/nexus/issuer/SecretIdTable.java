package io.spike.nexus.issuer;

import io.spike.api.Issuer;
import io.spike.nexus.access.TenantClosedException;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Failure;
import io.spike.nexus.log.Clocks;
import io.spike.nexus.log.LogWriter;
import io.spike.nexus.log.RecordUpdater;
import io.spike.nexus.log.RecordUpdater.Cause;
import io.spike.nexus.log.RecordUpdater.Plan;
import io.spike.store.EventStore;
import io.spike.store.metadata.EntryLifetime;
import io.spike.store.metadata.RecordKind;
import io.spike.store.metadata.SecretIdCreation;
import io.spike.store.metadata.StoredRecord;
import io.spike.store.metadata.StoredSecretId;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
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
  private static final Duration SHORT_TTL = Duration.ofDays(1);

  private final EventStore store;
  private final RecordUpdater updater;
  private final IssuerRegistry issuers;
  private final InstantSource clock;
  /** Only saves proposals: concurrent writers of one bucket would each conflict with all others. */
  private final List<Lock> locks = Stream.<Lock>generate(() -> new ReentrantLock(true)).limit(LOCKS).toList();

  /** Changes the valid secret IDs of a bucket. */
  @FunctionalInterface
  interface Edit {
    /** Returns false if there is nothing to write. Called again after a conflict. */
    boolean applyTo(AppRole current, List<StoredSecretId> bucket) throws Failure;
  }

  SecretIdTable(EventStore store, LogWriter writer, IssuerRegistry issuers, InstantSource clock) {
    this.issuers = issuers;
    this.store = store;
    this.updater = new RecordUpdater(store, writer);
    this.clock = clock;
  }

  /** The valid secret ID with this hash. */
  Optional<StoredSecretId> find(AppRole role, byte[] hash) {
    return bucket(role, StoredSecretId.bucketOf(hash)).stream().filter(each -> each.hasHash(hash))
        .findFirst();
  }

  /** All valid secret IDs. */
  Stream<StoredSecretId> all(AppRole role) {
    return IntStream.range(0, StoredSecretId.BUCKETS).boxed()
        .flatMap(bucket -> bucket(role, bucket).stream());
  }

  /** The valid secret IDs of one bucket. */
  List<StoredSecretId> bucket(AppRole role, int bucket) {
    return valid(role, read(role, bucket));
  }

  private StoredRecord<List<StoredSecretId>> read(AppRole role, int bucket) {
    return store.metadata().read(role.tenant(), RecordKind.SECRET_IDS, role.bucketKey(bucket));
  }

  private List<StoredSecretId> valid(AppRole role, StoredRecord<List<StoredSecretId>> bucket) {
    Instant now = clock.instant();
    return bucket.value().orElse(List.of()).stream().filter(each -> role.isValid(each.details(), now)).toList();
  }

  /**
   * Edits the bucket of this hash, and waits until this node has the result.
   *
   * @param reason for the log entry
   * @return false if the edit changed nothing, or the role has been removed or replaced
   */
  boolean change(Call call, AppRole role, byte[] hash, String reason, LogWriter.WriteAuthorizer authorizer, Edit edit)
      throws Exception {
    int bucket = StoredSecretId.bucketOf(hash);
    Lock lock = locks.get(Math.floorMod(role.bucketKey(bucket).hashCode(), LOCKS));
    if (!lock.tryLock(Duration.between(Instant.now(), call.deadline()).toNanos(), TimeUnit.NANOSECONDS)) {
      throw new TimeoutException("timed out waiting for other changes of secret IDs");
    }
    try {
      return updater.update(Cause.sideEffect(call), () -> {
        AppRole current = reload(role).orElse(null);
        if (current == null) {
          return Plan.unchanged(false);
        }
        StoredRecord<List<StoredSecretId>> stored = read(current, bucket);
        List<StoredSecretId> secretIds = new ArrayList<>(valid(current, stored));
        return edit.applyTo(current, secretIds)
            ? new Plan<>(true, List.of(stored.replace(secretIds, reason, lifetimeAfter(stored, secretIds))),
                whileUnchanged(current, authorizer))
            : Plan.unchanged(false);
      }).value();
    } finally {
      lock.unlock();
    }
  }

  /** Removing a temporary entry erases the content before it, so none may directly follow a long-lived secret ID. */
  private EntryLifetime lifetimeAfter(StoredRecord<List<StoredSecretId>> old, List<StoredSecretId> next) {
    return lifetimeOf(old.value().orElse(List.of())).isTemporary() ? lifetimeOf(next) : EntryLifetime.PERMANENT;
  }

  /** A restore to an earlier position must find the long-lived secret IDs of that time, so their buckets are permanent. */
  private EntryLifetime lifetimeOf(List<StoredSecretId> bucket) {
    Instant now = clock.instant();
    Instant end = now;
    boolean isUnbounded = false;
    for (StoredSecretId each : bucket) {
      Instant expiresAt = each.details().expiresAt();
      if (expiresAt != null && !expiresAt.isAfter(each.details().createdAt().plus(SHORT_TTL))) {
        end = expiresAt.isAfter(end) ? expiresAt : end;
      } else if (each.details().usesLeft() > 0) {
        isUnbounded = true;
      } else {
        return EntryLifetime.PERMANENT;
      }
    }
    return isUnbounded
        ? EntryLifetime.UNTIL_REPLACED
        : new EntryLifetime(Clocks.nanos(end), Duration.between(now, end).toNanos());
  }

  /** Call it before a creation. */
  void recordCreator(Call call, AppRole role, LogWriter.WriteAuthorizer authorizer) throws Exception {
    String key = SecretIdCreation.key(role.issuer().definition().name(), role.role().name(),
        call.principal().toString(), call.principal().login());
    Instant now = clock.instant();
    updater.update(Cause.sideEffect(call), () -> {
      StoredRecord<SecretIdCreation> last = store.metadata().read(role.tenant(), RecordKind.SECRET_ID_CREATOR, key);
      return last.value().filter(creation -> creation.covers(now)).isPresent()
          ? Plan.unchanged(false)
          : new Plan<>(true, List.of(last.replace(new SecretIdCreation(now), "creates secret IDs")), authorizer);
    });
  }

  private Optional<AppRole> reload(AppRole role) throws TenantClosedException {
    Issuer issuer = role.issuer().definition();
    return issuers.find(issuer.tenant(), issuer.name()).flatMap(found -> found
        .findRole(each -> each.id() == role.role().id()).map(binding -> new AppRole(role.tenant(), found, binding)));
  }

  /** A change of the issuer may change who can write, and which secret IDs are valid. */
  private LogWriter.WriteAuthorizer whileUnchanged(AppRole role, LogWriter.WriteAuthorizer authorizer) {
    Issuer issuer = role.issuer().definition();
    return view -> {
      LogWriter.Authorized authorized = authorizer.authorize(view);
      if (store.issuers().head(role.tenant(), issuer.name()).lastSequence() != issuer.version()) {
        throw new RecordUpdater.OutdatedPlanException();
      }
      return authorized;
    };
  }
}
