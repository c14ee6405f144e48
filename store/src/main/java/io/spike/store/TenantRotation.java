package io.spike.store;

import io.spike.store.crypto.Payload;
import io.spike.store.crypto.SealedException;
import io.spike.store.crypto.TenantKeys;
import io.spike.store.crypto.DecryptionException;
import io.spike.store.crypto.WrappedKey;
import io.spike.store.entry.Header;
import io.spike.store.entry.PayloadInfo;
import io.spike.store.entry.PayloadKey;
import io.spike.store.log.LogState;
import io.spike.store.log.LogStore;
import io.spike.store.projection.Unsealed;
import io.spike.store.proposal.Caller;
import io.spike.store.proposal.ControlEncrypter;
import io.spike.store.tenant.Tenant;
import io.spike.store.tenant.TenantCommand;
import io.spike.store.tenant.TenantEvent;
import io.spike.store.tenant.TenantKeyDecider;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Supplier;

/** Builds the proposals that re-encrypt a tenant's payloads after its key is rotated. Thread-safe. */
public final class TenantRotation {

  private final LogStore log;
  private final Supplier<Unsealed> unsealed;

  TenantRotation(LogStore log, Supplier<Unsealed> unsealed) {
    this.log = log;
    this.unsealed = unsealed;
  }

  /** Tenants that may still have payloads encrypted with an older key. */
  public List<Tenant> reencrypting() {
    return log.state().tenants().values().stream()
        .filter(tenant -> tenant.isReencrypting() && !tenant.isWithoutKeys())
        .toList();
  }

  /**
   * Builds the control proposal that replaces a tenant's next payloads with re-encrypted ones.
   *
   * @param bytes stop adding payloads after this many bytes
   * @return empty if none are left
   * @throws SealedException while the store is sealed
   * @throws IllegalStateException if a payload cannot be decrypted
   */
  public Optional<byte[]> proposeReencrypt(int number, Caller caller, int bytes) {
    Unsealed open = unsealed.get();
    Tenant tenant = log.state().tenants().get(number);
    if (tenant == null || !tenant.isReencrypting()) {
      return Optional.empty();
    }
    List<TenantCommand.Reencrypt.Replacement> reencrypted = new ArrayList<>();
    long last = Math.min(tenant.rotated(), tenant.reencrypted() + TenantKeyDecider.MAX_ENTRIES);
    long upTo = tenant.reencrypted();
    for (int size = 0; upTo < last && size < bytes;) {
      upTo++;
      Header header = header(upTo);
      if (header.tenant() == number) {
        for (PayloadInfo info : header.payloads()) {
          Optional<TenantCommand.Reencrypt.Replacement> next = reencrypted(open, tenant, header, info);
          next.ifPresent(reencrypted::add);
          size += next.map(one -> one.stored().length).orElse(0);
        }
      }
    }
    return Optional.of(new ControlEncrypter(open.keys().root(), system(open), caller,
        new TenantCommand.Reencrypt(number, tenant.keyEpoch(), upTo, reencrypted))
        .about(open.tenants().name(number).orElseThrow()).encrypt());
  }

  /** The tenant with the next number, wrapping around after the last. */
  public Tenant after(int number) {
    Map<Integer, Tenant> tenants = log.state().tenants();
    Comparator<Tenant> byNumber = Comparator.comparing(Tenant::number, Integer::compareUnsigned);
    return tenants.values().stream().filter(tenant -> Integer.compareUnsigned(tenant.number(), number) > 0)
        .min(byNumber).or(() -> tenants.values().stream().min(byNumber)).orElseThrow();
  }

  /** Log time at which the tenant's key became current, in nanoseconds since 1970. */
  public long since(Tenant tenant) {
    return tenant.rotated() == 0 ? tenant.created() : header(tenant.rotated()).logTime();
  }

  /** Tenants with a key that no longer encrypts anything; none during a root key rotation. */
  public List<Tenant> retirable() {
    Unsealed open = unsealed.get();
    LogState state = log.state();
    return state.initialized().rotation() != null
        ? List.of()
        : state.tenants().values().stream()
            .filter(tenant -> !tenant.isReencrypting() && open.keys().retirable(tenant.number()).isPresent())
            .toList();
  }

  /**
   * Builds the control proposal that removes a tenant's oldest unused key.
   *
   * @return empty if there is none
   * @throws SealedException while the store is sealed
   */
  public Optional<byte[]> proposeRetirement(int number, Caller caller) {
    Unsealed open = unsealed.get();
    OptionalInt epoch = open.keys().retirable(number);
    return epoch.isEmpty()
        ? Optional.empty()
        : row(number, epoch.getAsInt()).map(row -> new ControlEncrypter(open.keys().root(), system(open), caller,
            new TenantEvent.TenantKeyRetired(number, epoch.getAsInt(), row.entry))
            .about(open.tenants().name(number).orElseThrow()).keys(row.others).encrypt());
  }

  /** The entry whose row holds a tenant key, and the other keys in that row. */
  private record Row(long entry, List<WrappedKey> others) {}

  private Optional<Row> row(int number, int epoch) {
    Row[] found = new Row[1];
    log.keys((sequence, stored) -> {
      List<WrappedKey> keys = KeyRows.read(log, sequence, stored);
      List<WrappedKey> others = keys.stream().filter(key -> !TenantKeyDecider.isKey(key, number, epoch)).toList();
      if (others.size() < keys.size()) {
        found[0] = new Row(sequence, others);
      }
      return found[0] == null;
    });
    return Optional.ofNullable(found[0]);
  }

  private Header header(long sequence) {
    return log.requireEntry(sequence).header();
  }

  private static TenantKeys system(Unsealed open) {
    return Unsealing.keys(open, 0);
  }

  private Optional<TenantCommand.Reencrypt.Replacement> reencrypted(Unsealed open, Tenant tenant, Header header,
      PayloadInfo info) {
    if (!TenantKeyDecider.isEncrypted(info.type())) {
      return Optional.empty();
    }
    return log.payload(header.sequence(), info.type())
        .filter(stored -> Payload.epoch(stored) != tenant.keyEpoch()).map(stored -> {
          try {
            return new TenantCommand.Reencrypt.Replacement(new PayloadKey(header.sequence(), info.type()),
                open.decryptor().reencrypted(header, info.type(), stored));
          } catch (DecryptionException e) {
            throw new IllegalStateException(
                info.type() + " of entry " + header.sequence() + " cannot be decrypted: " + e.getMessage(), e);
          }
        });
  }
}
