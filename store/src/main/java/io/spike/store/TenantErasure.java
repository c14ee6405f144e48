package io.spike.store;

import io.spike.store.crypto.SealedException;
import io.spike.store.crypto.WrappedKey;
import io.spike.store.log.LogStore;
import io.spike.store.projection.Unsealed;
import io.spike.store.proposal.Caller;
import io.spike.store.proposal.ControlEncrypter;
import io.spike.store.tenant.ErasureDecider;
import io.spike.store.tenant.Tenant;
import io.spike.store.tenant.TenantEvent;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Builds the proposals that complete a tenant's erasure: they remove its keys, then its encrypted data, and finally
 * record a certificate that no node's files hold either. Thread-safe.
 */
public final class TenantErasure {

  private static final int SYSTEM = 0;

  private final LogStore log;
  private final Supplier<Unsealed> unsealed;

  TenantErasure(LogStore log, Supplier<Unsealed> unsealed) {
    this.log = log;
    this.unsealed = unsealed;
  }

  /** The tenants that were erased and have no certificate yet. */
  public List<Tenant> unfinished() {
    return log.state().tenants().values().stream()
        .filter(tenant -> tenant.state() == Tenant.State.ERASED && tenant.lifecycle().certified() == 0).toList();
  }

  /**
   * Builds the control proposal that removes a tenant's next keys, or the payloads of its next entries.
   *
   * @param caller this node, with the reason as policy
   * @return empty once nothing is left in the state; files may still hold the data
   * @throws SealedException while the store is sealed
   */
  public Optional<byte[]> next(Tenant tenant, Caller caller) {
    Optional<byte[]> keys = keys(tenant, caller);
    if (keys.isPresent() || tenant.lifecycle().cleared() >= tenant.lifecycle().erased()) {
      return keys;
    }
    long upTo = Math.min(tenant.lifecycle().erased(), tenant.lifecycle().cleared() + ErasureDecider.MAX_ENTRIES);
    return Optional
        .of(encrypter(tenant, caller, new TenantEvent.TenantPayloadsErased(tenant.number(), upTo)).encrypt());
  }

  private Optional<byte[]> keys(Tenant tenant, Caller caller) {
    byte[][] found = new byte[1][];
    log.keys((sequence, stored) -> {
      List<WrappedKey> keys = KeyRows.read(log, sequence, stored);
      List<WrappedKey> others = keys.stream().filter(key -> !ErasureDecider.isKey(key, tenant.number())).toList();
      if (others.size() < keys.size()) {
        found[0] = encrypter(tenant, caller, new TenantEvent.TenantKeysErased(tenant.number(), sequence)).keys(others)
            .encrypt();
      }
      return found[0] == null;
    });
    return Optional.ofNullable(found[0]);
  }

  /**
   * Builds the control proposal that certifies the erasure; empty until all these nodes have purged the removed data
   * from their files.
   *
   * @param nodes names of all members
   */
  public Optional<byte[]> certificate(Tenant tenant, Caller caller, Collection<String> nodes) {
    var erasures = log.erasures();
    boolean purged = nodes.stream().allMatch(node -> erasures.getOrDefault(node, 0L) >= tenant.last());
    return purged
        ? Optional.of(encrypter(tenant, caller, new TenantEvent.TenantErasureCertified(tenant.number(), tenant.last()))
            .reason("its keys and values are in no file of " + String.join(", ", nodes)).encrypt())
        : Optional.empty();
  }

  private ControlEncrypter encrypter(Tenant tenant, Caller caller, TenantEvent.OfErased event) {
    Unsealed open = unsealed.get();
    return new ControlEncrypter(open.keys().root(), Unsealing.keys(open, SYSTEM), caller, event)
        .about(open.tenants().name(tenant.number()).orElseThrow());
  }
}
