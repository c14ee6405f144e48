package io.spike.nexus.secret;

import io.spike.store.EventStore;
import io.spike.store.crypto.SealedException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Summarizes the expiration dates of live secrets, for monitoring. Examines every secret that has metadata. */
public final class ExpirationScanner {

  private static final Logger LOG = LoggerFactory.getLogger(ExpirationScanner.class);

  /**
   * The secrets of one tenant that have an expiration date.
   *
   * @param tenant empty for the system tenant
   * @param expiredCount how many have expired
   * @param nextExpiration the earliest expiration date of the others; null if there are none
   */
  public record Summary(String tenant, int expiredCount, @Nullable Instant nextExpiration) {}

  private final EventStore store;
  private final MetadataReader metadata;

  public ExpirationScanner(EventStore store, MetadataReader metadata) {
    this.store = store;
    this.metadata = metadata;
  }

  /** Omits tenants that are sealed or have no such secret. */
  public List<Summary> scan() {
    List<Summary> summaries = new ArrayList<>();
    for (int tenant : store.state().tenants().keySet()) {
      try {
        // These checks need no keys, so a tenant without metadata is not loaded.
        if (store.keys().isTenantLoaded(tenant) && store.log().hasMetadataRecords(tenant)) {
          store.tenants().name(tenant).flatMap(name -> scan(tenant, name)).ifPresent(summaries::add);
        }
      } catch (SealedException e) {
        LOG.debug("tenant {} was sealed while its expiration dates were read", tenant, e);
      }
    }
    return summaries;
  }

  private Optional<Summary> scan(int tenant, String name) {
    MetadataReader.Snapshot snapshot = metadata.latest();
    int expiredCount = 0;
    Instant nextExpiration = null;
    for (String path : store.metadata().paths(tenant, "")) {
      try {
        SecretState settings = snapshot.secretWithoutVersions(tenant, path);
        Instant date = settings.attributes().expirationDate();
        if (date == null || snapshot.secret(tenant, path).currentVersionNumber() == 0) {
          continue;
        }
        if (settings.attributes().isExpired(settings.instant())) {
          expiredCount++;
        } else if (nextExpiration == null || date.isBefore(nextExpiration)) {
          nextExpiration = date;
        }
      } catch (IllegalStateException e) {
        // One damaged record must not hide the other secrets' dates.
        LOG.warn("cannot read an expiration date in tenant {}: {}", tenant, e.getMessage());
      }
    }
    return expiredCount == 0 && nextExpiration == null
        ? Optional.empty()
        : Optional.of(new Summary(name, expiredCount, nextExpiration));
  }
}
