package io.spike.nexus.secret;

import io.spike.api.Renewal;
import io.spike.store.EventStore;
import io.spike.store.crypto.SealedException;
import io.spike.store.log.LogStore;
import io.spike.store.secret.Secret;
import io.spike.store.tenant.Tenant;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PrimitiveIterator;
import java.util.Set;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Summarizes the expiration and renewal dates of live secrets, for monitoring. The first scan decrypts every current
 * version to find certificates, and later scans only those that have changed. It writes nothing, and keeps no paths
 * or values. Not thread-safe.
 */
public final class ExpirationScanner {

  private static final Logger LOG = LoggerFactory.getLogger(ExpirationScanner.class);

  /**
   * The secrets of one tenant.
   *
   * @param name empty for the system tenant
   * @param expiredCount how many are past their expiration date
   * @param nextExpiration the earliest expiration date of the others; null if there are none
   * @param dueCount how many are {@linkplain Renewal#isDue due}, which includes the expired ones
   * @param unreadableCount how many could not be examined
   */
  public record Summary(Tenant tenant, String name, int expiredCount, @Nullable Instant nextExpiration, int dueCount,
      int unreadableCount) {}

  /** Only tenants with secrets; {@code sealed} has those whose keys this node lacks. */
  public record Scan(List<Summary> summaries, List<Tenant> sealed, long secretCount) {}

  /** What the current versions of a tenant contained at the entry {@code upTo}, by the sequences of their entries. */
  private record Examined(long upTo, Map<Long, Renewal> certificates, Set<Long> unreadable) {

    Examined(long upTo) {
      this(upTo, new HashMap<>(), new HashSet<>());
    }
  }

  private final EventStore store;
  private final MetadataReader metadata;
  private Map<Integer, Examined> examined = Map.of();

  public ExpirationScanner(EventStore store, MetadataReader metadata) {
    this.store = store;
    this.metadata = metadata;
  }

  public Scan scan() throws InterruptedException {
    List<Summary> summaries = new ArrayList<>();
    List<Tenant> sealed = new ArrayList<>();
    Map<Integer, Examined> next = new HashMap<>();
    long total = 0;
    for (Tenant tenant : store.state().tenants().values()) {
      long secrets = tenant.state() == Tenant.State.ERASED ? 0 : store.log().usage(tenant.number()).secrets();
      if (secrets == 0) {
        continue;
      }
      total += secrets;
      try {
        Optional<String> name = store.tenants().name(tenant.number());
        if (name.isPresent() && store.keys().isTenantLoaded(tenant.number())) {
          Examined now = new Examined(store.state().sequence());
          summaries.add(summarize(tenant, name.get(), now));
          next.put(tenant.number(), now);
        } else {
          sealed.add(tenant);
        }
      } catch (SealedException _) {
        sealed.add(tenant);
      }
    }
    examined = next;
    return new Scan(summaries, sealed, total);
  }

  private Summary summarize(Tenant tenant, String name, Examined now) throws InterruptedException {
    int number = tenant.number();
    Set<String> paths = new HashSet<>();
    for (int partition = 0; partition < LogStore.PARTITIONS; partition++) {
      findCertificates(number, partition, now, paths);
    }
    // Listing paths loads the tenant, which one without metadata is spared.
    if (store.log().hasMetadataRecords(number)) {
      paths.addAll(store.metadata().paths(number, ""));
    }
    MetadataReader.Snapshot snapshot = metadata.latest();
    int expired = 0;
    int due = 0;
    int unreadable = now.unreadable.size();
    Instant nextExpiration = null;
    for (String path : paths) {
      try {
        SecretState secret = snapshot.secret(number, path);
        Optional<Renewal> renewal = RenewalRules.of(secret, version -> version.sequence() > now.upTo
            ? LeafCertificates.read(store, version)
            : Optional.ofNullable(now.certificates.get(version.sequence())));
        if (renewal.isEmpty()) {
          continue;
        }
        due += renewal.get().isDue(secret.instant()) ? 1 : 0;
        Instant date = secret.attributes().expirationDate();
        if (secret.attributes().isExpired(secret.instant())) {
          expired++;
        } else if (date != null && (nextExpiration == null || date.isBefore(nextExpiration))) {
          nextExpiration = date;
        }
      } catch (IllegalStateException e) {
        // One damaged record must not hide the other secrets' dates.
        LOG.debug("cannot read a secret's dates in tenant {}: {}", number, e.getMessage());
        unreadable++;
      }
    }
    return new Summary(tenant, name, expired, nextExpiration, due, unreadable);
  }

  /** Adds the secrets with a leaf certificate to {@code now}, and their paths to {@code paths}. */
  private void findCertificates(int tenant, int partition, Examined now, Set<String> paths)
      throws InterruptedException {
    Examined before = examined.getOrDefault(tenant, new Examined(0));
    // Pairs of a secret's first entry and its current version's. Objects would take too much heap in a large store.
    LongStream.Builder candidates = LongStream.builder();
    store.log().forEachSecret(tenant, partition, secret -> secret.version(secret.current())
        .map(Secret.Version::sequence)
        .filter(version -> secret.lastSequence() > before.upTo || before.certificates.containsKey(version)
            || before.unreadable.contains(version))
        .ifPresent(version -> candidates.add(secret.firstSequence()).add(version)));
    for (PrimitiveIterator.OfLong each = candidates.build().iterator(); each.hasNext();) {
      if (Thread.interrupted()) {
        throw new InterruptedException();
      }
      long first = each.nextLong();
      long version = each.nextLong();
      try {
        Optional<Renewal> found = Optional.ofNullable(before.certificates.get(version))
            .or(() -> LeafCertificates.read(store, new Secret.Version(0, version, 0, 0, 0)));
        if (found.isPresent()) {
          now.certificates.put(version, found.get());
          store.history().descriptor(first).ifPresentOrElse(descriptor -> paths.add(descriptor.path()),
              () -> now.unreadable.add(version));
        }
      } catch (IllegalStateException e) {
        if (before.unreadable.isEmpty() && now.unreadable.isEmpty()) {
          LOG.warn("cannot look for certificates in tenant {}: {}", tenant, e.getMessage());
        }
        now.unreadable.add(version);
      }
    }
  }
}
