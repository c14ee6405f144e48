package io.spike.store.projection;

import io.spike.store.crypto.DecryptionException;
import io.spike.store.entry.Header;
import io.spike.store.entry.PayloadType;
import io.spike.store.log.LogState;
import io.spike.store.log.LogStore;
import io.spike.store.log.StoredEntry;
import io.spike.store.tenant.Tenant;
import io.spike.store.tenant.TenantEvent;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Maps tenant numbers to their decrypted names and back; the system tenant's name is "". One thread writes; any thread
 * may read.
 */
public final class TenantNames extends SynchronousProjection {

  private static final int SYSTEM = 0;

  private final LogStore log;
  private final EntryDecryptor decryptor;
  private final Map<String, Integer> numbers = new ConcurrentHashMap<>(Map.of("", SYSTEM));
  private final Map<Integer, String> names = new ConcurrentHashMap<>(Map.of(SYSTEM, ""));

  TenantNames(LogStore log, EntryDecryptor decryptor, SkippedEntries skipped) {
    super(skipped);
    this.log = log;
    this.decryptor = decryptor;
  }

  @Override
  public String name() {
    return "tenant-names";
  }

  /** The number of a tenant by name; empty for one that is not known. */
  public Optional<Integer> number(String name) {
    return Optional.ofNullable(numbers.get(name));
  }

  /** The name of a tenant by number; empty for one that is not known. */
  public Optional<String> name(int number) {
    return Optional.ofNullable(names.get(number));
  }

  @Override
  void updateFrom(LogState now) {
    for (Tenant tenant : now.tenants().values()) {
      if (tenant.number() != SYSTEM) {
        Header header = log.requireEntry(tenant.firstSequence()).header();
        try {
          add(tenant.number(), header, log.payload(tenant.firstSequence(), PayloadType.DESCRIPTOR).orElseThrow());
        } catch (DecryptionException e) {
          skip(header, e);
        }
      }
    }
  }

  @Override
  void updateFrom(StoredEntry next) throws DecryptionException {
    if (next.entry().event() instanceof TenantEvent.TenantCreated created) {
      add(created.number(), next.header(), next.storedPayload(PayloadType.DESCRIPTOR).orElseThrow());
    }
  }

  private void add(int number, Header header, byte[] descriptor) throws DecryptionException {
    String name = decryptor.name(header, descriptor);
    names.put(number, name);
    numbers.put(name, number);
  }
}
