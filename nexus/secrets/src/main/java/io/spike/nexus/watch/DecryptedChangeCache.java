package io.spike.nexus.watch;

import io.spike.api.Change;
import io.spike.api.Position;
import io.spike.nexus.log.Clocks;
import io.spike.nexus.secret.MetadataReader;
import io.spike.store.EventStore;
import io.spike.store.crypto.SealedException;
import io.spike.store.entry.Entry;
import io.spike.store.entry.Event;
import io.spike.store.entry.Header;
import io.spike.store.entry.Subject;
import io.spike.store.metadata.RecordKind;
import io.spike.store.policy.PolicyEvent;
import io.spike.store.policy.PolicySet;
import io.spike.store.projection.DecryptedDescriptor;
import io.spike.store.secret.SecretEvent;
import io.spike.store.tenant.TenantEvent;
import io.spike.store.tenant.TenantPath;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decrypts log entries into the change events that watches send, and caches recent ones so that each is decrypted once
 * for all watchers. Thread-safe.
 */
final class DecryptedChangeCache {

  private static final Logger LOG = LoggerFactory.getLogger(DecryptedChangeCache.class);
  private static final int CACHE_SIZE = 1 << 12;

  private final EventStore store;
  private final MetadataReader metadata;
  private final AtomicReferenceArray<@Nullable DecryptedEntry> cache = new AtomicReferenceArray<>(CACHE_SIZE);

  /**
   * A decrypted entry.
   *
   * @param keysMissing whether it concerns a secret or policy of a tenant whose keys this node lacks; the other fields are
   *     then unknown
   * @param change the change to a secret or policy; empty for other entries
   * @param endedPolicy the policy that this entry replaced or deleted, as a set of one; empty for none
   * @param changesTenant whether it may change a tenant's availability
   */
  record DecryptedEntry(long sequence, long time, int tenant, boolean keysMissing, Optional<Change> change,
      Optional<PolicySet> endedPolicy,
      boolean changesTenant) {}

  DecryptedChangeCache(EventStore store, MetadataReader metadata) {
    this.metadata = metadata;
    this.store = store;
  }

  /** The entry at {@code sequence}, or the next one if it was packed. Throws {@link SealedException} while the store is sealed. */
  DecryptedEntry get(long sequence) {
    int slot = (int) (sequence % CACHE_SIZE);
    DecryptedEntry cached = cache.get(slot);
    if (cached == null || cached.sequence != sequence) {
      cached = decrypt(store.log().entryAtOrAfter(sequence));
      if (!cached.keysMissing) {
        cache.set(slot, cached);
      }
    }
    if (!store.sealManager().isUnsealed()) {
      clear();
      throw new SealedException("the store is sealed");
    }
    return cached;
  }

  /** Clears the cache: names must not outlive the keys. */
  private void clear() {
    for (int i = 0; i < CACHE_SIZE; i++) {
      cache.set(i, null);
    }
  }

  private DecryptedEntry decrypt(Entry entry) {
    Header header = entry.header();
    Subject subject = header.kind().subject();
    if (subject != Subject.SECRET && subject != Subject.POLICY && subject != Subject.NOTE) {
      boolean changesTenant = entry.event() instanceof TenantEvent.TenantChanged
          || entry.event() instanceof TenantEvent.TenantErased;
      if (changesTenant) {
        clear();
      }
      return new DecryptedEntry(header.sequence(), header.logTime(), header.tenant(), false, Optional.empty(),
          store.policies().policiesRevokedBy(entry), changesTenant);
    }
    if (store.keys().isTenantLoaded(header.tenant())) {
      try {
        Optional<Change> change = change(entry);
        DecryptedEntry decrypted = new DecryptedEntry(header.sequence(), header.logTime(), header.tenant(), false,
            change,
            store.policies().policiesRevokedBy(entry), false);
        if (store.keys().isTenantLoaded(header.tenant())) {
          return decrypted;
        }
      } catch (SealedException _) {
        // The tenant was sealed or erased meanwhile.
      }
    }
    return new DecryptedEntry(header.sequence(), header.logTime(), header.tenant(), true, Optional.empty(),
        Optional.empty(),
        false);
  }

  private Optional<Change> change(Entry entry) {
    Header header = entry.header();
    try {
      String tenant = store.tenants().name(header.tenant())
          .orElseThrow(() -> new IllegalStateException("the entry has no name"));
      // Other metadata records belong to tokens, or hold a tenant's defaults.
      return store.history().descriptor(header.sequence()).map(DecryptedDescriptor::path)
          .flatMap(
              name -> header.kind().subject() == Subject.NOTE
                  ? RecordKind.SECRET_METADATA.keyOf(name)
                  : Optional.of(name))
          .filter(_ -> header.kind().subject() != Subject.NOTE || !metadata.isPreconditionOnly(header))
          .map(name -> change(header, entry.event(), tenant, name));
    } catch (IllegalStateException e) {
      LOG.warn("cannot notify watchers of entry {}: {}", header.sequence(), e.getMessage());
      return Optional.empty();
    }
  }

  private static Change change(Header header, Event event, String tenant, String name) {
    boolean secret = header.kind().subject() != Subject.POLICY;
    return new Change(new Position(header.clusterEpoch(), header.sequence()), Clocks.instant(header.logTime()),
        header.kind().subject() == Subject.NOTE ? Change.METADATA_CHANGED : header.kind().label(),
        secret ? new TenantPath(tenant, name).fullPath() : "", secret ? "" : tenant, secret ? "" : name,
        versions(header, event));
  }

  private static List<Long> versions(Header header, Event event) {
    return switch (event) {
      case SecretEvent.SecretDeleted e -> e.versions();
      case SecretEvent.SecretUndeleted e -> e.versions();
      case SecretEvent.ValuesRemoved e -> e.versions();
      case PolicyEvent.PolicyDeleted e -> List.of(e.version());
      default -> header.version() == 0 ? List.of() : List.of(header.version());
    };
  }
}
