package io.spike.store;

import io.spike.store.cluster.Cluster;
import io.spike.store.crypto.HoldersKey;
import io.spike.store.crypto.KeyWrapping;
import io.spike.store.crypto.SealedException;
import io.spike.store.crypto.SecretBytes;
import io.spike.store.crypto.ShareCommitments;
import io.spike.store.crypto.DecryptionException;
import io.spike.store.crypto.WrappedKey;
import io.spike.store.log.LogState;
import io.spike.store.log.LogStore;
import io.spike.store.projection.Unsealed;
import io.spike.store.proposal.Mutation;
import io.spike.store.tenant.Tenant;
import io.spike.store.tenant.TenantCommand;
import io.spike.store.tenant.TenantEvent;
import io.spike.store.tenant.TenantMutation;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * Manages tenant-held keys (ADR-0036). Such a key is split among people whom the tenant chooses, its key holders, and
 * wraps the tenant's keys in addition to the root key, so the cluster cannot unseal that tenant alone. Thread-safe;
 * methods that need keys throw {@link SealedException} while the store is sealed.
 */
public final class TenantHolders {

  private final LogStore log;
  private final Unsealing unsealing;

  TenantHolders(LogStore log, Unsealing unsealing) {
    this.log = log;
    this.unsealing = unsealing;
  }

  /**
   * Builds the mutation that wraps a tenant's keys with a key whose shards its key holders have. It is rejected as
   * {@link io.spike.store.proposal.Refusal.NothingNew} if the tenant's keys changed meanwhile; a new mutation may then
   * succeed.
   *
   * @param name the tenant's name
   * @param shareSet share set of {@code key}, with root epoch {@link HoldersKey#EPOCH}
   * @param key 32 bytes; the caller keeps ownership
   */
  public Mutation hold(int number, String name, ShareCommitments shareSet, SecretBytes key) {
    byte[] clusterId = cluster().clusterId();
    try (HoldersKey holders = new HoldersKey(key.duplicate(), clusterId)) {
      Unsealed open = unsealing.open();
      return move(number, name, shareSet.threshold(), HoldersKey.keyCheck(key, clusterId), shareSet.stored(),
          (type, tenant, epoch, opened) -> holders.wrap(open.keys().root(), type, tenant, epoch, opened));
    }
  }

  /**
   * Builds the mutation that wraps a tenant's keys with only the root key again; can be rejected like that of {@link
   * #hold}.
   */
  public Mutation release(int number, String name) {
    return move(number, name, 0, new byte[0], List.of(), unsealing.open().keys().root()::wrap);
  }

  private Mutation move(int number, String name, int threshold, byte[] keyCheck, List<byte[]> commitments,
      KeyWrapping wrapping) {
    Unsealed open = unsealing.open();
    long last = tenant(number).last();
    List<Long> rows = new ArrayList<>();
    List<WrappedKey> keys = new ArrayList<>();
    log.keys((sequence, stored) -> {
      List<WrappedKey> row = KeyRows.read(log, sequence, stored);
      if (row.stream().anyMatch(key -> key.tenant() == number)) {
        rows.add(sequence);
        row.forEach(key -> keys.add(key.tenant() == number ? rewrapped(open, key, wrapping) : key));
      }
      return true;
    });
    return new TenantMutation.MoveKeys(name,
        new TenantCommand.MoveKeys(new TenantEvent.TenantKeysMoved(number, threshold, keyCheck, commitments, rows),
            last),
        keys);
  }

  private static WrappedKey rewrapped(Unsealed open, WrappedKey key, KeyWrapping wrapping) {
    try (SecretBytes opened = open.keys().open(key)) {
      return wrapping.wrap(key.type(), key.tenant(), key.keyEpoch(), opened);
    } catch (DecryptionException e) {
      throw new SealedException("cannot unwrap a key of tenant " + key.tenant() + ": " + e.getMessage());
    }
  }

  /** The commitments that identify the shards of a tenant-held key; empty if the tenant has none. */
  public Optional<ShareCommitments> shareSet(Tenant tenant) {
    return moved(tenant).map(moved -> ShareCommitments.ofStored(cluster().clusterId(), HoldersKey.EPOCH,
        moved.threshold(), moved.shardCommitments()));
  }

  private Optional<TenantEvent.TenantKeysMoved> moved(Tenant tenant) {
    return tenant.isHeld()
        ? Optional.of((TenantEvent.TenantKeysMoved) log.requireEntry(tenant.lifecycle().holders().since()).event())
        : Optional.empty();
  }

  /**
   * Accepts a tenant-held key and unseals the tenant on this node. If the log has the tenant sealed, that happens when
   * its unseal entry is applied.
   *
   * @param key the caller keeps ownership
   * @return false if the key is wrong
   */
  public boolean supplyKey(int number, SecretBytes key) {
    // Checking the log and storing the key must be atomic.
    return log.withApplyPaused(() -> {
      Tenant tenant = tenant(number);
      byte[] clusterId = cluster().clusterId();
      Unsealed open = unsealing.open();
      boolean matches = moved(tenant).filter(moved -> HoldersKey.matches(key, clusterId, moved.keyCheck())).isPresent();
      if (matches) {
        unsealing.holders().put(number, tenant.lifecycle().holders().since(),
            new HoldersKey(key.duplicate(), clusterId));
        openUnlessSealed(open, tenant);
      }
      return matches;
    });
  }

  private static void openUnlessSealed(Unsealed open, Tenant tenant) {
    if (!tenant.isWithoutKeys()) {
      open.reopen(tenant.number());
    }
  }

  /**
   * Stages a tenant-held key, until {@link #unstageKey}, so that this node has it as soon as the entry from {@link
   * #hold} is applied.
   *
   * @param key the caller keeps ownership
   */
  public void stageKey(int number, SecretBytes key) {
    unsealing.holders().stage(number, new HoldersKey(key.duplicate(), cluster().clusterId()));
  }

  /** Wipes the key staged by {@link #stageKey}; a key that the log already uses is kept. */
  public void unstageKey(int number) {
    unsealing.holders().unstage(number);
  }

  /** Wipes the tenant-held key of a tenant that the log has sealed. */
  public void forget(int number) {
    log.withApplyPaused(() -> {
      if (tenant(number).isWithoutKeys()) {
        unsealing.holders().forget(number);
      }
      return number;
    });
  }

  /** A tenant-held key to send to another node; the caller closes it. Empty if this node does not have it. */
  public Optional<SecretBytes> key(int number) {
    Unsealed open = unsealing.find();
    // The requesting node may have applied an entry that this node has not.
    return open == null
        ? Optional.empty()
        : unsealing.holders().staged(number)
            .or(() -> open.keys().holdersKey(number).map(held -> held.key().duplicate()));
  }

  public boolean hasKey(int number) {
    Unsealed open = unsealing.find();
    return open != null && open.keys().holdersKey(number).isPresent();
  }

  /**
   * Tenants that are unsealed in the log but whose tenant-held key this node lacks. As a side effect, unseals those
   * that it can.
   */
  public List<Tenant> missingKeys() {
    Unsealed open = unsealing.find();
    if (open == null) {
      return List.of();
    }
    LogState now = log.state();
    List<Tenant> lacking = new ArrayList<>();
    for (Tenant tenant : now.tenants().values()) {
      if (!tenant.isWithoutKeys() && tenant.lifecycle().holders().since() != 0) {
        if (tenant.isHeld() && open.keys().holdersKey(tenant.number()).isEmpty()) {
          lacking.add(tenant);
        } else if (open.isClosed(tenant.number())) {
          // Its keys are wrapped by only the root key again, or the rest arrived before the tenant-held key.
          log.withApplyPaused(() -> {
            openUnlessSealed(unsealing.open(), tenant(tenant.number()));
            return tenant;
          });
        }
      }
    }
    return lacking;
  }

  private Tenant tenant(int number) {
    return Objects.requireNonNull(log.state().tenants().get(number), "there is no such tenant");
  }

  private Cluster cluster() {
    return log.state().initialized();
  }
}
