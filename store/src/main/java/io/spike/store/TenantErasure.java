package io.spike.store;

import io.spike.store.crypto.SealedException;
import io.spike.store.crypto.WrappedKey;
import io.spike.store.log.LogStore;
import io.spike.store.projection.UnsealedState;
import io.spike.store.proposal.Caller;
import io.spike.store.proposal.ControlProposalBuilder;
import io.spike.store.tenant.ErasureDecider;
import io.spike.store.tenant.Tenant;
import io.spike.store.tenant.TenantEvent;
import io.spike.store.tenant.TenantSubset;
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
  private final Supplier<UnsealedState> unsealed;
  private final TenantSubset uncertified = new TenantSubset(
      tenant -> tenant.state() == Tenant.State.ERASED && tenant.lifecycle().certificateSequence() == 0);

  TenantErasure(LogStore log, Supplier<UnsealedState> unsealed) {
    this.log = log;
    this.unsealed = unsealed;
  }

  /** The tenants that were erased and have no certificate yet. */
  public List<Tenant> uncertifiedTenants() {
    return uncertified.of(log.state().tenants());
  }

  /**
   * Builds the control proposal that removes a tenant's next keys, or the payloads of its next entries.
   *
   * @param caller this node; its {@code policy} field holds the reason for the audit record
   * @return empty once nothing is left in the state; files may still hold the data
   * @throws SealedException while the store is sealed
   */
  public Optional<byte[]> proposeNextRemoval(Tenant tenant, Caller caller) {
    Optional<byte[]> keys = proposeKeyRemoval(tenant, caller);
    if (keys.isPresent() || tenant.lifecycle().clearedUpTo() >= tenant.lifecycle().erasureSequence()) {
      return keys;
    }
    if (log.segments().hasDataUnder(tenant.number(), tenant.keyEpoch())) {
      // Compaction goes first, because the last payload step makes the nodes rewrite their files.
      return Optional.empty();
    }
    long end = tenant.lifecycle().erasureSequence();
    long upTo = log.readEntries(tenant.lifecycle().clearedUpTo() + 1, end, ErasureDecider.MAX_ENTRIES).getLast()
        .header().sequence();
    return Optional
        .of(proposalBuilder(tenant, caller, new TenantEvent.TenantPayloadsErased(tenant.number(), upTo)).encrypt());
  }

  private Optional<byte[]> proposeKeyRemoval(Tenant tenant, Caller caller) {
    byte[][] found = new byte[1][];
    log.scanWrappedKeys((sequence, stored) -> {
      List<WrappedKey> keys = WrappedKeyRows.read(log, sequence, stored);
      List<WrappedKey> others = keys.stream().filter(key -> !ErasureDecider.isKeyOfTenant(key, tenant.number()))
          .toList();
      if (others.size() < keys.size()) {
        found[0] = proposalBuilder(tenant, caller, new TenantEvent.TenantKeysErased(tenant.number(), sequence))
            .keys(others).encrypt();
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
  public Optional<byte[]> proposeCertificate(Tenant tenant, Caller caller, Collection<String> nodes) {
    var purgedSequences = log.purgedSequenceByNode();
    boolean purged = tenant.lifecycle().clearedUpTo() == tenant.lifecycle().erasureSequence()
        && nodes.stream().allMatch(node -> purgedSequences.getOrDefault(node, 0L) >= tenant.lastSequence());
    return purged
        ? Optional.of(
            proposalBuilder(tenant, caller,
                new TenantEvent.TenantErasureCertified(tenant.number(), tenant.lastSequence()))
                .reason("its keys and values are in no file of " + String.join(", ", nodes)).encrypt())
        : Optional.empty();
  }

  private ControlProposalBuilder proposalBuilder(Tenant tenant, Caller caller, TenantEvent.ErasureStep event) {
    UnsealedState unsealedState = unsealed.get();
    return new ControlProposalBuilder(unsealedState.keys().root(), SealManager.requireKeys(unsealedState, SYSTEM),
        caller, event)
        .target(unsealedState.tenants().name(tenant.number()).orElseThrow());
  }
}
