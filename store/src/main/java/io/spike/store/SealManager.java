package io.spike.store;

import io.spike.store.cluster.Cluster;
import io.spike.store.cluster.ClusterEvent;
import io.spike.store.cluster.RootEpoch;
import io.spike.store.crypto.DecryptionException;
import io.spike.store.crypto.RootKey;
import io.spike.store.crypto.RootKeys;
import io.spike.store.crypto.SealedException;
import io.spike.store.crypto.SecretBytes;
import io.spike.store.crypto.TenantKeys;
import io.spike.store.crypto.WrappedKey;
import io.spike.store.entry.PayloadType;
import io.spike.store.log.LogState;
import io.spike.store.log.LogStore;
import io.spike.store.log.StoreClosedException;
import io.spike.store.log.StoredEntry;
import io.spike.store.projection.KeyRing;
import io.spike.store.projection.TenantHeldKeys;
import io.spike.store.projection.UnsealedState;
import io.spike.store.tenant.TenantEvent;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Seals and unseals this node's store. Unsealing decrypts the system tenant's keys with the root key and builds the
 * in-memory state that needs them (such as policies) while the log keeps applying. Secret paths and other tenants are added on first
 * use. The apply thread keeps that state current until sealing wipes it. Thread-safe.
 */
public final class SealManager implements LogStore.ApplyListener {

  private static final Logger LOG = LoggerFactory.getLogger(SealManager.class);
  private static final int SYSTEM = 0;
  /** Apply is paused for the final catch-up only once the lag is within this many entries. */
  private static final int MAX_FINAL_LAG = 1000;

  private final LogStore log;
  private final TenantHeldKeys tenantHeldKeys = new TenantHeldKeys();
  private volatile @Nullable UnsealedState unsealed;
  /** Holds the root key while an unsealed store's whole state is replaced. Apply thread only. */
  private @Nullable SecretBytes savedRootKey;

  SealManager(LogStore log) {
    this.log = log;
  }

  /** Whether the root key is in memory. */
  public boolean isUnsealed() {
    return unsealed != null;
  }

  /** Number of entries that this node skips because it cannot decrypt them: at most 1000, 0 while sealed. */
  public int skippedEntries() {
    UnsealedState current = unsealed;
    return current == null ? 0 : current.skippedEntries().count();
  }

  /** Number of tenants whose keys this node has not needed since it was unsealed; 0 while sealed. */
  public int deferredTenantCount() {
    UnsealedState current = unsealed;
    return current == null ? 0 : current.keys().deferredTenantCount();
  }

  /** The in-memory state of an unsealed node; null while sealed. */
  @Nullable
  UnsealedState unsealedOrNull() {
    return unsealed;
  }

  /** The in-memory state of an unsealed node; throws {@link SealedException} while sealed. */
  UnsealedState requireUnsealed() {
    UnsealedState current = unsealed;
    if (current == null) {
      throw new SealedException("the store is sealed");
    }
    return current;
  }

  /** A tenant's decrypted keys; throws {@link SealedException} if they are not available. */
  static TenantKeys requireKeys(UnsealedState current, int tenant) {
    return requireKeys(current.keys(), tenant);
  }

  static TenantKeys requireKeys(KeyRing ring, int tenant) {
    return ring.of(tenant)
        .orElseThrow(() -> new SealedException("the keys of tenant " + tenant + " are not loaded"));
  }

  /**
   * Loads the system tenant while the log keeps applying. Does nothing if already unsealed.
   *
   * @param rootKey ownership passes to the store, which closes it if it is wrong
   * @return false if {@code rootKey} matches the key-check value of no open epoch in the applied state, an operator
   *     sealed the cluster, or a key was rotated meanwhile, in which case a retry may succeed
   * @throws IllegalStateException if the cluster is not initialized or the store is corrupt
   */
  public synchronized boolean unseal(SecretBytes rootKey) {
    LogState start = log.state();
    Optional<RootKeys> unlockedKeys;
    try (rootKey) {
      Cluster cluster = start.requireCluster();
      unlockedKeys = cluster.sealed() ? Optional.empty() : rootKeys(cluster, rootKey);
    }
    if (unlockedKeys.isEmpty()) {
      return false;
    }
    if (unsealed != null) {
      unlockedKeys.get().close();
      return true;
    }
    UnsealedState newState = new UnsealedState(log, unlockedKeys.get(), tenantHeldKeys);
    try {
      newState.rebuild(start);
      if (newState.keys().of(SYSTEM).isEmpty()) {
        throw new IllegalStateException("cannot unwrap the keys of the system tenant");
      }
      while (log.state().sequence() - newState.position() > MAX_FINAL_LAG) {
        catchUp(newState);
      }
      // The log may have been sealed meanwhile; its latest state wins.
      boolean allowed = log.withApplyPaused(() -> {
        if (log.state().requireCluster().sealed() || haveKeysChangedSince(start)) {
          return false;
        }
        catchUp(newState);
        unsealed = newState;
        return true;
      });
      if (!allowed) {
        newState.close();
      }
      return allowed;
    } catch (RuntimeException e) {
      newState.close();
      if (haveKeysChangedSince(start)) {
        // The key of an entry read here may have been removed since. The next attempt starts from the current state.
        return false;
      }
      throw e;
    }
  }

  /**
   * Which of these SPIFFE IDs are blocked, without unsealing the store.
   *
   * @param rootKey stays owned by the caller
   * @throws IllegalStateException if the root key is wrong
   */
  public List<String> findBlocked(SecretBytes rootKey, List<String> ids) {
    LogState state = log.state();
    RootKeys roots = rootKeys(state.requireCluster(), rootKey)
        .orElseThrow(() -> new IllegalStateException("the key is not this cluster's root key"));
    try (TenantHeldKeys none = new TenantHeldKeys(); UnsealedState temporary = new UnsealedState(log, roots, none)) {
      temporary.rebuild(state);
      return ids.stream().filter(id -> StoredIdBlocks.findBlock(temporary, id, state.sequence()).isPresent()).toList();
    }
  }

  /** Catches up to the newest entry at the time of the call. */
  private void catchUp(UnsealedState newState) {
    long end = log.state().sequence();
    while (newState.position() < end) {
      long first = newState.position() + 1;
      newState.apply(log.readEntries(first, log.state().sequence(), MAX_FINAL_LAG));
    }
  }

  /** State built with older keys may miss what has been re-encrypted since. */
  private boolean haveKeysChangedSince(LogState start) {
    LogState now = log.state();
    return now.requireCluster().root().startSequence() > start.sequence()
        || now.tenants().values().stream().anyMatch(tenant -> tenant.rotationSequence() > start.sequence()
            || tenant.lifecycle().heldKeyShares().switchSequence() > start.sequence());
  }

  /** The tenant-held keys that key holders have supplied. */
  TenantHeldKeys tenantHeldKeys() {
    return tenantHeldKeys;
  }

  /** Wipes all keys and names. */
  public synchronized void seal() {
    wipe();
  }

  /** Takes no lock: the unsealing thread holds it while waiting for the apply thread, which calls this. */
  private void wipe() {
    UnsealedState current = unsealed;
    unsealed = null;
    if (current != null) {
      current.close();
    }
    tenantHeldKeys.close();
    log.clearCache();
  }

  /**
   * State that fails to follow the log would serve stale permissions, so it is discarded and rebuilt off the apply
   * thread.
   */
  @Override
  public void onApplied(List<? extends StoredEntry> entries) {
    if (entries.stream().anyMatch(each -> each.entry().event() instanceof TenantEvent.TenantErased)) {
      log.clearCache();
    }
    if (entries.stream().anyMatch(each -> each.entry().event() instanceof ClusterEvent.Sealed)) {
      wipe();
      return;
    }
    UnsealedState current = unsealed;
    if (current == null) {
      return;
    }
    try {
      current.apply(entries);
    } catch (RuntimeException e) {
      LOG.error("cannot update this node's in-memory projections from the log; rebuilding them", e);
      beforeStateReplaced();
      afterStateReplaced();
    }
  }

  /** Discards what was derived from the old state, above all its permissions. */
  @Override
  public void beforeStateReplaced() {
    UnsealedState old = unsealed;
    unsealed = null;
    if (old != null) {
      savedRootKey = old.keys().root().key().duplicate();
      old.close();
    }
  }

  @Override
  public void afterStateReplaced() {
    SecretBytes root = savedRootKey;
    savedRootKey = null;
    if (root != null) {
      Thread.ofPlatform().name("store-rebuild").start(() -> {
        try {
          unseal(root);
        } catch (StoreClosedException _) {
          // The node is stopping, or its files are being replaced again.
        }
      });
    }
  }

  /**
   * All valid root keys of the store, given one of them.
   *
   * @param key the caller keeps ownership
   * @return empty if it is not one of them
   */
  Optional<RootKeys> rootKeys(Cluster cluster, SecretBytes key) {
    Optional<RootEpoch> epoch = cluster.validRootEpochs().stream()
        .filter(current -> RootKey.matches(key, cluster.clusterId(), current.number(), current.keyCheck())).findFirst();
    if (epoch.isEmpty()) {
      return Optional.empty();
    }
    if (cluster.rotation() == null) {
      return Optional.of(RootKeys.of(new RootKey(key.duplicate(), cluster.clusterId(), epoch.get().number())));
    }
    long started = cluster.root().startSequence();
    // If the rotation was closed meanwhile, there is nothing to decrypt and the caller retries.
    return log.payload(started, PayloadType.KEYS).map(stored -> {
      try {
        // Read these first, so that a failure leaves no unwiped copy of the key.
        List<WrappedKey> links = WrappedKeyRows.read(log, started, stored);
        return RootKeys.duringRotation(new RootKey(key.duplicate(), cluster.clusterId(), epoch.get().number()),
            cluster.rootEpoch(), links);
      } catch (DecryptionException e) {
        LOG.error(
            "cannot recover the other root key from the rotation in entry {}; only data under root epoch "
                + "{} can be decrypted: {}",
            started, Integer.toUnsignedString(epoch.get().number()), e.getMessage());
        return RootKeys.of(new RootKey(key.duplicate(), cluster.clusterId(), epoch.get().number()));
      }
    });
  }
}
