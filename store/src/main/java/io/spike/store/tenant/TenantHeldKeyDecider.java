package io.spike.store.tenant;

import io.spike.store.cluster.Cluster;
import io.spike.store.crypto.WrappedKey;
import io.spike.store.proposal.Decision;
import io.spike.store.proposal.LogView;
import io.spike.store.proposal.Refusal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Accepts or rejects a tenant's switch to or from a tenant-held key, which the tenant keeps itself and which wraps its
 * keys in addition to the root key. Pure, and needs no key: a wrapped key's length shows what wraps it.
 */
final class TenantHeldKeyDecider {

  private TenantHeldKeyDecider() {}

  /** The command carries all keys of the rows that it removes: this tenant's rewrapped, the others unchanged. */
  static Decision decide(Tenant tenant, TenantCommand.MoveKeys command, LogView log) {
    TenantEvent.TenantKeysMoved event = command.event();
    boolean toTenantHeldKey = event.threshold() != 0;
    if (tenant.number() == 0) {
      return Decision.refuse(new Refusal.Malformed());
    }
    // A rotation of the root key counts rows of wrapped keys.
    if (Cluster.of(log).rotation() != null) {
      return Decision.refuse(new Refusal.NotReady());
    }
    if (tenant.state() == Tenant.State.SEALED) {
      return Decision.refuse(new Refusal.TenantSealed());
    }
    if (tenant.lastSequence() != command.expectedSequence() || !toTenantHeldKey && !tenant.hasTenantHeldKey()) {
      return Decision.refuse(new Refusal.NothingNew());
    }
    List<WrappedKey> old = new ArrayList<>();
    long last = 0;
    for (long entry : event.entries()) {
      List<WrappedKey> row = entry > last ? log.keys(entry).orElse(List.of()) : List.of();
      if (row.stream().noneMatch(key -> key.tenant() == tenant.number())) {
        return Decision.refuse(new Refusal.NothingNew());
      }
      old.addAll(row);
      last = entry;
    }
    List<WrappedKey> keys = log.keys();
    boolean same = keys.size() == old.size();
    for (int i = 0; same && i < keys.size(); i++) {
      WrappedKey key = keys.get(i);
      WrappedKey before = old.get(i);
      same = key.type() == before.type() && key.tenant() == before.tenant() && key.keyEpoch() == before.keyEpoch()
          && key.rootEpoch() == before.rootEpoch()
          && (key.tenant() == tenant.number()
              ? key.needsTenantHeldKey() == toTenantHeldKey
              : Arrays.equals(key.encrypted(), before.encrypted()));
    }
    return same ? Decision.accept(event) : Decision.refuse(new Refusal.Malformed());
  }
}
