package io.spike.store.projection;

import io.spike.store.crypto.SealedException;
import io.spike.store.log.LogStore;
import io.spike.store.log.StoreClosedException;
import io.spike.store.tenant.Tenant;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Whether this node can decrypt a tenant's data, and whether that held throughout a read. One thread begins and ends
 * transitions, in which a tenant's keys come or go; any thread may read.
 */
final class TenantAvailability {

  private static final Logger LOG = LoggerFactory.getLogger(TenantAvailability.class);

  private final LogStore log;
  private final KeyRing keys;
  /** Incremented when a transition begins and when it ends, so it is odd in between. */
  private final Map<Integer, Long> generations = new ConcurrentHashMap<>();
  private final Set<String> loggedFailures = ConcurrentHashMap.newKeySet();

  TenantAvailability(LogStore log, KeyRing keys) {
    this.log = log;
    this.keys = keys;
  }

  void beginTransition(int tenant) {
    // One that failed may still be open.
    generations.put(tenant, generation(tenant) | 1);
  }

  void endTransition(int tenant) {
    generations.merge(tenant, 1L, Long::sum);
  }

  private long generation(int tenant) {
    return generations.getOrDefault(tenant, 0L);
  }

  /** See {@link UnsealedState#isUnavailable}. */
  boolean isUnavailable(int tenant) {
    // Read in the order in which unsealing a tenant changes them.
    return keys.isUnavailable(tenant) || generation(tenant) % 2 == 1;
  }

  /** See {@link UnsealedState#readTenant}. */
  <T> T read(int tenant, Supplier<T> read) {
    long before = generation(tenant);
    if (isUnavailable(tenant)) {
      Tenant record = log.state().tenants().get(tenant);
      if (record != null && !record.isSealedOrErased()) {
        throw new SealedException("this node does not have the keys of tenant " + tenant + " yet");
      }
    }
    T found = read.get();
    if (generation(tenant) != before) {
      throw new SealedException("tenant " + tenant + " was sealed or unsealed during the request");
    }
    return found;
  }

  /**
   * Runs {@code read} as {@link #readStored} does.
   *
   * @return empty unless the tenant was available throughout
   */
  <T> Optional<T> load(String projection, int tenant, Supplier<T> read) {
    long before = generation(tenant);
    return isUnavailable(tenant) ? Optional.empty() : readStored(projection, tenant, () -> {
      try {
        return Optional.of(read.get()).filter(_ -> generation(tenant) == before);
      } catch (RuntimeException e) {
        if (generation(tenant) == before) {
          throw e;
        }
        // The keys were wiped while they were in use.
        return Optional.<T>empty();
      }
    });
  }

  /**
   * Runs {@code read}, which reads a tenant's rows for a projection.
   *
   * @throws SealedException if it fails, or if the store was sealed or replaced meanwhile
   */
  <T> T readStored(String projection, int tenant, Supplier<T> read) {
    T found;
    try {
      found = read.get();
    } catch (SealedException | StoreClosedException e) {
      throw e;
    } catch (RuntimeException e) {
      keys.requireOpen();
      String message = "cannot load tenant " + tenant + " into the projection '" + projection + "'";
      if (loggedFailures.add(message)) {
        LOG.error("{}; requests that need it fail on this node", message, e);
      }
      throw new SealedException(message);
    }
    keys.requireOpen();
    return found;
  }
}
