package io.spike.nexus.inspect.exposure;

import io.spike.nexus.inspect.exposure.SecretLookup.VersionAt;
import io.spike.store.EventStore;
import io.spike.store.entry.Entry;
import io.spike.store.entry.Header;
import io.spike.store.index.AuditFilter;
import io.spike.store.index.IndexReader;
import io.spike.store.index.IndexedRecord;
import io.spike.store.projection.DecryptedDescriptor;
import io.spike.store.secret.Secret;
import io.spike.store.secret.SecretEvent;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Recognizes a move without its values: one identity reads a version, writes another secret, and deletes that version.
 * For one query; not thread-safe.
 */
final class MoveFinder {

  private static final long MAX_MOVE_NANOS = TimeUnit.MINUTES.toNanos(1);
  private static final int MAX_RECORDS = 10_000;

  private final EventStore store;
  private final IndexReader indexReader;
  private final @Nullable Integer tenant;
  private final Map<Long, Map<Long, Header>> deletesBySecret = new HashMap<>();

  /** Finds destinations in one tenant or, for null, in all. */
  MoveFinder(EventStore store, IndexReader indexReader, @Nullable Integer tenant) {
    this.store = store;
    this.indexReader = indexReader;
    this.tenant = tenant;
  }

  /** The entry that wrote the probable destination, which is later than that of {@code source}. */
  Optional<Long> findDestination(VersionAt source) {
    Header delete = deletesBySecret.computeIfAbsent(source.secret().firstSequence(), _ -> deletes(source.secret()))
        .get(source.number());
    if (delete == null) {
      return Optional.empty();
    }
    String mover = store.history().descriptor(delete.sequence()).map(DecryptedDescriptor::actor).orElse("");
    if (indexReader.usesOf(source.path()).stream().noneMatch(use -> use.identity().equals(mover)
        && use.newestRecord().isRead() && use.newestRecord().access().version() == source.number())) {
      return Optional.empty();
    }
    List<IndexedRecord> lastWrite = new ArrayList<>();
    indexReader.scan(AuditFilter.SUCCESSFUL.inTenant(tenant).byActor(mover).withOperation("secret put")
        .since(delete.logTime() - MAX_MOVE_NANOS).until(delete.logTime() + 1), null, MAX_RECORDS, record -> {
          // A record that names a node is an access record, and not the entry of a write.
          if (record.node().isEmpty() && record.position().sequence() < delete.sequence()) {
            lastWrite.add(record);
          }
          return lastWrite.isEmpty();
        });
    return lastWrite.stream().filter(write -> !write.access().path().equals(source.path()))
        .map(write -> write.position().sequence()).filter(sequence -> sequence > source.sequence()).findFirst();
  }

  /** The first delete of each version that was the highest of those deleted, since only that one is moved. */
  private Map<Long, Header> deletes(Secret secret) {
    Map<Long, Header> deletes = new HashMap<>();
    long at = secret.lastSequence();
    for (int i = 0; i < MAX_RECORDS && at != 0; i++) {
      Entry entry = store.log().requireEntry(at);
      if (entry.event() instanceof SecretEvent.SecretDeleted(List<Long> versions) && !versions.isEmpty()) {
        deletes.put(versions.getLast(), entry.header());
      }
      at = entry.header().previousSequence();
    }
    return deletes;
  }
}
