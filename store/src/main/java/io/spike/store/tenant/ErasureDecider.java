package io.spike.store.tenant;

import io.spike.store.cluster.Cluster;
import io.spike.store.crypto.WrappedKey;
import io.spike.store.proposal.Decision;
import io.spike.store.proposal.LogView;
import io.spike.store.proposal.Refusal;
import java.util.Arrays;
import java.util.List;

/**
 * Accepts or rejects the steps that remove an erased tenant's keys and encrypted data, when they are applied. Pure;
 * needs no key.
 */
public final class ErasureDecider {

  /** Maximum entries that one step may span, including other tenants'. */
  public static final int MAX_ENTRIES = 2000;

  private ErasureDecider() {}

  static Decision decide(Tenant tenant, TenantEvent.ErasureStep event, LogView log) {
    return switch (event) {
      case TenantEvent.TenantKeysErased e -> decideKeyRemoval(e, log);
      case TenantEvent.TenantPayloadsErased e -> e.upTo() > tenant.lifecycle().clearedUpTo()
          ? Decision.accept(e, e.upTo() <= tenant.lifecycle().erasureSequence()
              && !log.hasCompactedDataUnder(tenant.number(), tenant.keyEpoch())
              && log.entries(tenant.lifecycle().clearedUpTo() + 1, e.upTo(), MAX_ENTRIES + 1).size() <= MAX_ENTRIES)
          : Decision.refuse(new Refusal.NothingNew());
      case TenantEvent.TenantErasureCertified e -> tenant.lifecycle().certificateSequence() != 0
          ? Decision.refuse(new Refusal.NothingNew())
          : Decision.accept(e, tenant.lifecycle().clearedUpTo() == tenant.lifecycle().erasureSequence());
    };
  }

  /** The entry carries the other keys of the row that it removes. */
  private static Decision decideKeyRemoval(TenantEvent.TenantKeysErased event, LogView log) {
    if (Cluster.of(log).rotation() != null) {
      return Decision.refuse(new Refusal.NotReady());
    }
    List<WrappedKey> keys = log.keys(event.entry()).orElse(List.of());
    List<WrappedKey> others = keys.stream().filter(key -> !isKeyOfTenant(key, event.tenant())).toList();
    return others.size() == keys.size()
        ? Decision.refuse(new Refusal.NothingNew())
        : Decision.accept(event, Arrays.equals(WrappedKey.encode(log.keys()), WrappedKey.encode(others)));
  }

  /** Whether a wrapped key is one of this tenant's. */
  public static boolean isKeyOfTenant(WrappedKey key, int tenant) {
    return key.tenant() == tenant && tenant != 0;
  }
}
