package io.spike.store;

import io.spike.store.cluster.Cluster;
import io.spike.store.crypto.DecryptionException;
import io.spike.store.crypto.KeyWrapping;
import io.spike.store.crypto.SealedException;
import io.spike.store.crypto.SecretBytes;
import io.spike.store.crypto.ShareCommitments;
import io.spike.store.crypto.TenantHeldKey;
import io.spike.store.crypto.WrappedKey;
import io.spike.store.log.LogStore;
import io.spike.store.projection.UnsealedState;
import io.spike.store.proposal.Mutation;
import io.spike.store.tenant.Tenant;
import io.spike.store.tenant.TenantCommand;
import io.spike.store.tenant.TenantEvent;
import io.spike.store.tenant.TenantMutation;
import io.spike.store.tenant.TenantSubset;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * Manages tenant-held keys (ADR-0036). Such a key is split among people whom the tenant chooses, its key holders, and
 * wraps the tenant's keys in addition to the root key, so the cluster cannot unseal that tenant alone. Thread-safe;
 * methods that need keys throw {@link SealedException} while the store is sealed.
 */
public final class TenantHeldKeyManager {

  private final LogStore log;
  private final SealManager sealManager;
  private final TenantSubset switchedTenants = new TenantSubset(
      tenant -> tenant.lifecycle().heldKeyShares().switchSequence() != 0 && !tenant.isSealedOrErased());

  TenantHeldKeyManager(LogStore log, SealManager sealManager) {
    this.log = log;
    this.sealManager = sealManager;
  }

  /** Only the classes in {@code config/key-access.txt} may call this. */
  public static TenantHeldKeyManager of(EventStore store) {
    return store.tenantHeldKeys();
  }

  /**
   * Builds the mutation that wraps a tenant's keys with a key whose shards its key holders have. It is rejected as
   * {@link io.spike.store.proposal.Refusal.NothingNew} if the tenant's keys changed meanwhile; a new mutation may then
   * succeed.
   *
   * @param name the tenant's name
   * @param shareSet share set of {@code key}, with root epoch {@link TenantHeldKey#EPOCH}
   * @param key 32 bytes; the caller keeps ownership
   */
  public Mutation switchToTenantHeldKey(int tenantNumber, String name, ShareCommitments shareSet, SecretBytes key) {
    byte[] clusterId = cluster().clusterId();
    try (TenantHeldKey heldKey = new TenantHeldKey(key.duplicate(), clusterId)) {
      UnsealedState unsealedState = sealManager.requireUnsealed();
      return log.withApplyPaused(() -> buildRewrapMutation(tenantNumber, name, shareSet.threshold(),
          TenantHeldKey.keyCheck(key, clusterId), shareSet.stored(),
          (type, tenant, epoch, plainKey) -> heldKey.wrap(unsealedState.keys().root(), type, tenant, epoch, plainKey)));
    }
  }

  /**
   * Builds the mutation that wraps a tenant's keys with only the root key again; can be rejected like that of
   * {@link #switchToTenantHeldKey}.
   */
  public Mutation switchToRootKey(int tenantNumber, String name) {
    return log.withApplyPaused(() -> buildRewrapMutation(tenantNumber, name, 0, new byte[0], List.of(),
        sealManager.requireUnsealed().keys().root()::wrap));
  }

  /** Call it with apply paused: the entry of a concurrent switch wipes the key that this unwraps with. */
  private Mutation buildRewrapMutation(int tenantNumber, String name, int threshold, byte[] keyCheck,
      List<byte[]> commitments,
      KeyWrapping wrapping) {
    UnsealedState unsealedState = sealManager.requireUnsealed();
    long last = tenant(tenantNumber).lastSequence();
    List<Long> rows = new ArrayList<>();
    List<WrappedKey> keys = new ArrayList<>();
    log.scanWrappedKeys((sequence, stored) -> {
      List<WrappedKey> row = WrappedKeyRows.read(log, sequence, stored);
      if (row.stream().anyMatch(key -> key.tenant() == tenantNumber)) {
        rows.add(sequence);
        row.forEach(key -> keys.add(key.tenant() == tenantNumber ? rewrap(unsealedState, key, wrapping) : key));
      }
      return true;
    });
    return new TenantMutation.MoveKeys(name,
        new TenantCommand.MoveKeys(
            new TenantEvent.TenantKeysMoved(tenantNumber, threshold, keyCheck, commitments, rows),
            last),
        keys);
  }

  private static WrappedKey rewrap(UnsealedState unsealedState, WrappedKey key, KeyWrapping wrapping) {
    try (SecretBytes plainKey = unsealedState.keys().unwrap(key)) {
      return wrapping.wrap(key.type(), key.tenant(), key.keyEpoch(), plainKey);
    } catch (DecryptionException e) {
      throw new SealedException("cannot unwrap a key of tenant " + key.tenant() + ": " + e.getMessage());
    }
  }

  /** The commitments that identify the shards of a tenant-held key; empty if the tenant has none. */
  public Optional<ShareCommitments> shareSet(Tenant tenant) {
    return findKeySwitchEvent(tenant)
        .map(keySwitch -> ShareCommitments.ofStored(cluster().clusterId(), TenantHeldKey.EPOCH,
            keySwitch.threshold(), keySwitch.shardCommitments()));
  }

  private Optional<TenantEvent.TenantKeysMoved> findKeySwitchEvent(Tenant tenant) {
    return tenant.hasTenantHeldKey()
        ? Optional.of(
            (TenantEvent.TenantKeysMoved) log.requireEntry(tenant.lifecycle().heldKeyShares().switchSequence()).event())
        : Optional.empty();
  }

  /**
   * Accepts a tenant-held key and unseals the tenant on this node. If the log has the tenant sealed, that happens when
   * its unseal entry is applied.
   *
   * @param key the caller keeps ownership
   * @return false if the key is wrong
   */
  public boolean supplyKey(int tenantNumber, SecretBytes key) {
    // Checking the log and storing the key must be atomic.
    return log.withApplyPaused(() -> {
      Tenant tenant = tenant(tenantNumber);
      byte[] clusterId = cluster().clusterId();
      UnsealedState unsealedState = sealManager.requireUnsealed();
      boolean matches = findKeySwitchEvent(tenant)
          .filter(keySwitch -> TenantHeldKey.matches(key, clusterId, keySwitch.keyCheck())).isPresent();
      if (matches) {
        sealManager.tenantHeldKeys().put(tenantNumber, tenant.lifecycle().heldKeyShares().switchSequence(),
            new TenantHeldKey(key.duplicate(), clusterId));
        loadUnlessSealed(unsealedState, tenant);
      }
      return matches;
    });
  }

  private static void loadUnlessSealed(UnsealedState unsealedState, Tenant tenant) {
    if (!tenant.isSealedOrErased()) {
      unsealedState.reloadTenant(tenant.number());
    }
  }

  /**
   * Stages a tenant-held key, until {@link #unstageKey}, so that this node has it as soon as the entry from
   * {@link #switchToTenantHeldKey} is applied.
   *
   * @param key the caller keeps ownership
   */
  public void stageKey(int tenantNumber, SecretBytes key) {
    sealManager.tenantHeldKeys().stage(tenantNumber, new TenantHeldKey(key.duplicate(), cluster().clusterId()));
  }

  /** Wipes the key staged by {@link #stageKey}; a key that the log already uses is kept. */
  public void unstageKey(int tenantNumber) {
    sealManager.tenantHeldKeys().unstage(tenantNumber);
  }

  /** Wipes the tenant-held key of a tenant that the log has sealed. */
  public void wipeKeyIfSealed(int tenantNumber) {
    log.withApplyPaused(() -> {
      if (tenant(tenantNumber).isSealedOrErased()) {
        sealManager.tenantHeldKeys().wipe(tenantNumber);
      }
      return tenantNumber;
    });
  }

  /** A tenant-held key to send to another node; the caller closes it. Empty if this node does not have it. */
  public Optional<SecretBytes> copyKey(int tenantNumber) {
    UnsealedState unsealedState = sealManager.unsealedOrNull();
    // The requesting node may have applied an entry that this node has not.
    return unsealedState == null
        ? Optional.empty()
        : sealManager.tenantHeldKeys().copyStaged(tenantNumber)
            .or(() -> unsealedState.keys().tenantHeldKey(tenantNumber).map(held -> held.key().duplicate()));
  }

  public boolean hasKey(int tenantNumber) {
    UnsealedState unsealedState = sealManager.unsealedOrNull();
    return unsealedState != null && unsealedState.keys().tenantHeldKey(tenantNumber).isPresent();
  }

  /**
   * Tenants that are unsealed in the log but whose tenant-held key this node lacks. As a side effect, unseals those
   * that it can.
   */
  public List<Tenant> tenantsMissingKeys() {
    UnsealedState unsealedState = sealManager.unsealedOrNull();
    if (unsealedState == null) {
      return List.of();
    }
    List<Tenant> lacking = new ArrayList<>();
    for (Tenant tenant : switchedTenants.of(log.state().tenants())) {
      if (tenant.hasTenantHeldKey() && unsealedState.keys().tenantHeldKey(tenant.number()).isEmpty()) {
        lacking.add(tenant);
      } else if (unsealedState.isUnavailable(tenant.number())) {
        // Its keys are wrapped by only the root key again, or the rest arrived before the tenant-held key.
        log.withApplyPaused(() -> {
          loadUnlessSealed(sealManager.requireUnsealed(), tenant(tenant.number()));
          return tenant;
        });
      }
    }
    return lacking;
  }

  private Tenant tenant(int tenantNumber) {
    return Objects.requireNonNull(log.state().tenants().get(tenantNumber), "there is no such tenant");
  }

  private Cluster cluster() {
    return log.state().requireCluster();
  }
}
