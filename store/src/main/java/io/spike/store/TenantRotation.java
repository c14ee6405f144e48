package io.spike.store;

import io.spike.store.crypto.DecryptionException;
import io.spike.store.crypto.Payload;
import io.spike.store.crypto.SealedException;
import io.spike.store.crypto.TenantKeys;
import io.spike.store.crypto.WrappedKey;
import io.spike.store.entry.Header;
import io.spike.store.entry.PayloadInfo;
import io.spike.store.entry.PayloadKey;
import io.spike.store.log.LogState;
import io.spike.store.log.LogStore;
import io.spike.store.log.StoredEntry;
import io.spike.store.projection.UnsealedState;
import io.spike.store.proposal.Caller;
import io.spike.store.proposal.ControlProposalBuilder;
import io.spike.store.tenant.Tenant;
import io.spike.store.tenant.TenantCommand;
import io.spike.store.tenant.TenantEvent;
import io.spike.store.tenant.TenantKeyDecider;
import io.spike.store.tenant.TenantSubset;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Supplier;

/** Builds the proposals that re-encrypt a tenant's payloads after its key is rotated. Thread-safe. */
public final class TenantRotation {

  private final LogStore log;
  private final Supplier<UnsealedState> unsealed;
  private final TenantSubset reencrypting = new TenantSubset(
      tenant -> tenant.isReencrypting() && !tenant.isSealedOrErased());
  private final TenantSubset reencrypted = new TenantSubset(
      tenant -> tenant.rotationSequence() != 0 && !tenant.isReencrypting());

  TenantRotation(LogStore log, Supplier<UnsealedState> unsealed) {
    this.log = log;
    this.unsealed = unsealed;
  }

  /** Tenants that may still have payloads encrypted with an older key. */
  public List<Tenant> reencryptingTenants() {
    return reencrypting.of(log.state().tenants());
  }

  /**
   * Builds the control proposal that replaces a tenant's next payloads with re-encrypted ones.
   *
   * @param maxBytes stop adding payloads after this many bytes
   * @return empty if none are left
   * @throws SealedException while the store is sealed
   * @throws IllegalStateException if a payload cannot be decrypted
   */
  public Optional<byte[]> proposeReencrypt(int tenantNumber, Caller caller, int maxBytes) {
    UnsealedState unsealedState = unsealed.get();
    Tenant tenant = log.state().tenants().get(tenantNumber);
    if (tenant == null || !tenant.isReencrypting()) {
      return Optional.empty();
    }
    List<TenantCommand.Reencrypt.Replacement> replacements = new ArrayList<>();
    Iterator<StoredEntry> entries = log
        .readEntries(tenant.reencryptedUpTo() + 1, tenant.rotationSequence(), TenantKeyDecider.MAX_ENTRIES).iterator();
    long upTo = tenant.reencryptedUpTo();
    for (int size = 0; entries.hasNext() && size < maxBytes;) {
      Header header = entries.next().header();
      upTo = header.sequence();
      if (header.tenant() == tenantNumber) {
        for (PayloadInfo info : header.payloads()) {
          Optional<TenantCommand.Reencrypt.Replacement> next = reencrypt(unsealedState, tenant, header, info);
          next.ifPresent(replacements::add);
          size += next.map(one -> one.stored().length).orElse(0);
        }
      }
    }
    return Optional.of(new ControlProposalBuilder(unsealedState.keys().root(), systemKeys(unsealedState), caller,
        new TenantCommand.Reencrypt(tenantNumber, tenant.keyEpoch(), upTo, replacements))
        .target(unsealedState.tenants().name(tenantNumber).orElseThrow()).encrypt());
  }

  /** The tenant with the next number, wrapping around after the last. */
  public Tenant nextTenant(int tenantNumber) {
    Map<Integer, Tenant> tenants = log.state().tenants();
    Tenant adjacent = tenants.get(tenantNumber + 1);
    if (adjacent != null) {
      return adjacent;
    }
    Comparator<Tenant> byNumber = Comparator.comparing(Tenant::number, Integer::compareUnsigned);
    return tenants.values().stream().filter(tenant -> Integer.compareUnsigned(tenant.number(), tenantNumber) > 0)
        .min(byNumber).or(() -> tenants.values().stream().min(byNumber)).orElseThrow();
  }

  /** Log time at which the tenant's key became current, in nanoseconds since 1970. */
  public long currentKeyCreationTime(Tenant tenant) {
    return tenant.rotationSequence() == 0 ? tenant.created() : header(tenant.rotationSequence()).logTime();
  }

  /** Tenants with a key that no longer encrypts anything; none during a root key rotation. */
  public List<Tenant> tenantsWithUnusedKeys() {
    UnsealedState unsealedState = unsealed.get();
    LogState state = log.state();
    return state.requireCluster().rotation() != null
        ? List.of()
        : reencrypted.of(state.tenants()).stream()
            .filter(tenant -> unsealedState.keys().oldestUnusedEpoch(tenant.number()).stream()
                .anyMatch(epoch -> !log.segments().hasDataUnder(tenant.number(), epoch)))
            .toList();
  }

  /**
   * Builds the control proposal that removes a tenant's oldest unused key.
   *
   * @return empty if there is none
   * @throws SealedException while the store is sealed
   */
  public Optional<byte[]> proposeRetirement(int tenantNumber, Caller caller) {
    UnsealedState unsealedState = unsealed.get();
    OptionalInt epoch = unsealedState.keys().oldestUnusedEpoch(tenantNumber);
    return epoch.isEmpty()
        ? Optional.empty()
        : findKeyRow(tenantNumber, epoch.getAsInt())
            .map(row -> new ControlProposalBuilder(unsealedState.keys().root(), systemKeys(unsealedState), caller,
                new TenantEvent.TenantKeyRetired(tenantNumber, epoch.getAsInt(), row.entry))
                .target(unsealedState.tenants().name(tenantNumber).orElseThrow()).keys(row.otherKeys).encrypt());
  }

  /** The entry whose row holds a tenant key, and the other keys in that row. */
  private record KeyRow(long entry, List<WrappedKey> otherKeys) {}

  private Optional<KeyRow> findKeyRow(int tenantNumber, int epoch) {
    KeyRow[] found = new KeyRow[1];
    log.scanWrappedKeys((sequence, stored) -> {
      List<WrappedKey> keys = WrappedKeyRows.read(log, sequence, stored);
      List<WrappedKey> otherKeys = keys.stream().filter(key -> !TenantKeyDecider.isKey(key, tenantNumber, epoch))
          .toList();
      if (otherKeys.size() < keys.size()) {
        found[0] = new KeyRow(sequence, otherKeys);
      }
      return found[0] == null;
    });
    return Optional.ofNullable(found[0]);
  }

  private Header header(long sequence) {
    return log.requireEntry(sequence).header();
  }

  private static TenantKeys systemKeys(UnsealedState unsealedState) {
    return SealManager.requireKeys(unsealedState, 0);
  }

  private Optional<TenantCommand.Reencrypt.Replacement> reencrypt(UnsealedState unsealedState, Tenant tenant,
      Header header,
      PayloadInfo info) {
    if (!TenantKeyDecider.isEncrypted(info.type())) {
      return Optional.empty();
    }
    return log.payload(header.sequence(), info.type())
        .filter(stored -> Payload.epoch(stored) != tenant.keyEpoch()).map(stored -> {
          try {
            return new TenantCommand.Reencrypt.Replacement(new PayloadKey(header.sequence(), info.type()),
                unsealedState.decryptor().reencrypt(header, info.type(), stored));
          } catch (DecryptionException e) {
            throw new IllegalStateException(
                info.type() + " of entry " + header.sequence() + " cannot be decrypted: " + e.getMessage(), e);
          }
        });
  }
}
