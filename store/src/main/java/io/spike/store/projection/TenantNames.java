package io.spike.store.projection;

import io.spike.store.crypto.DecryptionException;
import io.spike.store.entry.Header;
import io.spike.store.entry.PayloadType;
import io.spike.store.entry.Subject;
import io.spike.store.log.LogState;
import io.spike.store.log.LogStore;
import io.spike.store.log.StoredEntry;
import io.spike.store.tenant.Tenant;
import io.spike.store.tenant.TenantEvent;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Maps tenant numbers to their decrypted names and back; the system tenant's name is "". Names are decrypted on
 * first use. One thread writes; any thread may read.
 */
public final class TenantNames extends SynchronousProjection {

  private static final int SYSTEM = 0;

  private final LogStore log;
  private final KeyRing keys;
  private final EntryDecryptor decryptor;
  private final TenantAvailability availability;
  /** The tenants as of the rebuild. The rows may already show a newer one, which is unknown until its entry arrives. */
  private volatile Map<Integer, Tenant> existingTenants = Map.of();
  private final Map<String, Integer> numbers = new ConcurrentHashMap<>(Map.of("", SYSTEM));
  private final Map<Integer, String> names = new ConcurrentHashMap<>(Map.of(SYSTEM, ""));

  TenantNames(LogStore log, KeyRing keys, EntryDecryptor decryptor, TenantAvailability availability,
      SkippedEntries skipped) {
    super(skipped);
    this.log = log;
    this.keys = keys;
    this.decryptor = decryptor;
    this.availability = availability;
  }

  @Override
  public String name() {
    return "tenant-names";
  }

  /** The number of a tenant by name; empty for one that is not known. */
  public Optional<Integer> number(String name) {
    return Optional.ofNullable(numbers.get(name))
        .or(() -> findStored(name).filter(number -> name(number).filter(name::equals).isPresent()));
  }

  private Optional<Integer> findStored(String name) {
    return availability.readStored(name(), SYSTEM,
        () -> log.tenant(keys.of(SYSTEM).orElseThrow().blindPath(Subject.TENANT, name)).map(Tenant::number));
  }

  /** The name of a tenant by number; empty for one that is not known. */
  public Optional<String> name(int number) {
    return Optional.ofNullable(names.get(number)).or(() -> Optional.ofNullable(existingTenants.get(number))
        .flatMap(tenant -> availability.readStored(name(), number, () -> read(tenant)))
        .map(name -> add(number, name)));
  }

  private Optional<String> read(Tenant tenant) {
    Header header = log.requireEntry(tenant.firstSequence()).header();
    try {
      return Optional
          .of(decryptor.name(header, log.payload(tenant.firstSequence(), PayloadType.DESCRIPTOR).orElseThrow()));
    } catch (DecryptionException e) {
      skip(header, e);
      return Optional.empty();
    }
  }

  @Override
  void updateFrom(LogState now) {
    existingTenants = now.tenants();
  }

  @Override
  void updateFrom(StoredEntry next) throws DecryptionException {
    if (next.entry().event() instanceof TenantEvent.TenantCreated created) {
      add(created.number(), decryptor.name(next.header(), next.storedPayload(PayloadType.DESCRIPTOR).orElseThrow()));
    }
  }

  private String add(int number, String name) {
    names.put(number, name);
    numbers.put(name, number);
    return name;
  }
}
