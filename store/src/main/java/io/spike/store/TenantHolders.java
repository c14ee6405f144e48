package io.spike.store;

import io.spike.store.cluster.Cluster;
import io.spike.store.crypto.ShareCommitments;
import io.spike.store.crypto.HoldersKey;
import io.spike.store.crypto.KeyWrapping;
import io.spike.store.crypto.SecretBytes;
import io.spike.store.crypto.UnopenableException;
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
 * Tenants whose keys lie under a key of their own holders besides the root key (ADR-0036). Thread-safe; what needs keys throws
 * {@link SealedException} while the store is sealed.
 */
public final class TenantHolders {

  private final LogStore log;
  private final Unsealing unsealing;

  TenantHolders(LogStore log, Unsealing unsealing) {
    this.log = log;
    this.unsealing = unsealing;
  }

  /**
   * The wish to have a tenant's keys lie under a key that its holders have in shards; refused as
   * {@link io.spike.store.proposal.Refusal.NothingNew} where the tenant's keys have changed meanwhile: then another one may do.
   *
   * @param name of the tenant
   * @param shareSet of {@code key}, whose root epoch is {@link HoldersKey#EPOCH}
   * @param key 32 bytes; stays with the caller
   */
  public Mutation hold(int number, String name, ShareCommitments shareSet, SecretBytes key) {
    byte[] clusterId = cluster().clusterId();
    try (HoldersKey holders = new HoldersKey(key.duplicate(), clusterId)) {
      Unsealed open = unsealing.open();
      return move(number, name, shareSet.threshold(), HoldersKey.keyCheck(key, clusterId), shareSet.stored(),
          (type, tenant, epoch, opened) -> holders.wrap(open.keys().root(), type, tenant, epoch, opened));
    }
  }

  /** The wish to have a tenant's keys lie under the root key alone again; refused as that of {@link #hold}. */
  public Mutation giveBack(int number, String name) {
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
    } catch (UnopenableException e) {
      throw new SealedException("a key of tenant " + key.tenant() + " does not open: " + e.getMessage());
    }
  }

  /** What tells the shards of a tenant's holders from all others; empty where there are none. */
  public Optional<ShareCommitments> shareSet(Tenant tenant) {
    return moved(tenant).map(moved -> ShareCommitments.ofStored(cluster().clusterId(), HoldersKey.EPOCH,
        moved.threshold(), moved.shardCommitments()));
  }

  private Optional<TenantEvent.TenantKeysMoved> moved(Tenant tenant) {
    return tenant.isHeld()
        ? Optional.of((TenantEvent.TenantKeysMoved) log.requireEntry(tenant.life().holders().since()).event())
        : Optional.empty();
  }

  /**
   * Takes the key of a tenant's holders, and opens the tenant unless the log seals it: then the entry that ends the seal does.
   *
   * @param key stays with the caller
   * @return false when it is not the right one
   */
  public boolean take(int number, SecretBytes key) {
    // Nothing may come between looking at the log and keeping the key.
    return log.standingStill(() -> {
      Tenant tenant = tenant(number);
      byte[] clusterId = cluster().clusterId();
      Unsealed open = unsealing.open();
      boolean right = moved(tenant).filter(moved -> HoldersKey.matches(key, clusterId, moved.keyCheck())).isPresent();
      if (right) {
        unsealing.holders().put(number, tenant.life().holders().since(), new HoldersKey(key.duplicate(), clusterId));
        openUnlessSealed(open, tenant);
      }
      return right;
    });
  }

  private static void openUnlessSealed(Unsealed open, Tenant tenant) {
    if (!tenant.isWithoutKeys()) {
      open.reopen(tenant.number());
    }
  }

  /**
   * Has this node have the key of a tenant's holders as soon as the entry of {@link #hold} is applied, until {@link #expectNoMore}.
   *
   * @param key stays with the caller
   */
  public void expect(int number, SecretBytes key) {
    unsealing.holders().expect(number, new HoldersKey(key.duplicate(), cluster().clusterId()));
  }

  /** Wipes what {@link #expect} was given; what the log has by now stays. */
  public void expectNoMore(int number) {
    unsealing.holders().expectNoMore(number);
  }

  /** Wipes the key of the holders of a tenant that the log seals. */
  public void forget(int number) {
    log.standingStill(() -> {
      if (tenant(number).isWithoutKeys()) {
        unsealing.holders().forget(number);
      }
      return number;
    });
  }

  /** The key of a tenant's holders, for another node; the caller closes it. Empty where it is not here. */
  public Optional<SecretBytes> key(int number) {
    Unsealed open = unsealing.find();
    // Who asks may have applied an entry that this node has not.
    return open == null
        ? Optional.empty()
        : unsealing.holders().expected(number)
            .or(() -> open.keys().holdersKey(number).map(held -> held.key().duplicate()));
  }

  /** Whether this node has the key of a tenant's holders. */
  public boolean isHere(int number) {
    Unsealed open = unsealing.find();
    return open != null && open.keys().holdersKey(number).isPresent();
  }

  /** Tenants that the log does not seal, and whose holders' key this node lacks; opens on the way what it can. */
  public List<Tenant> lacking() {
    Unsealed open = unsealing.find();
    if (open == null) {
      return List.of();
    }
    LogState now = log.state();
    List<Tenant> lacking = new ArrayList<>();
    for (Tenant tenant : now.tenants().values()) {
      if (!tenant.isWithoutKeys() && tenant.life().holders().since() != 0) {
        if (tenant.isHeld() && open.keys().holdersKey(tenant.number()).isEmpty()) {
          lacking.add(tenant);
        } else if (open.isClosed(tenant.number())) {
          // Its keys went back under the root key, or the rest of it came before that of the holders.
          log.standingStill(() -> {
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
