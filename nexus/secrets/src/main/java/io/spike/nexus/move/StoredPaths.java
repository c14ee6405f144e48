package io.spike.nexus.move;

import io.spike.store.EventStore;
import io.spike.store.PointInTimeView;
import io.spike.store.StoredMetadata;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/** The paths inside a tenant that have versions as of an entry, or have metadata now. */
final class StoredPaths {

  private final PointInTimeView view;
  private final String tenantPrefix;
  private final StoredMetadata metadata;
  private final int tenant;

  StoredPaths(EventStore store, int tenant, String tenantPrefix, long sequence) {
    this.view = store.history().asOf(sequence);
    this.tenantPrefix = tenantPrefix;
    this.metadata = store.metadata();
    this.tenant = tenant;
  }

  /** The first path that sorts after this one. */
  Optional<String> after(String path) {
    return Stream.concat(metadata.pathAfter(tenant, path).stream(),
        view.firstPath(tenantPrefix, tenantPrefix + path + "\0").map(full -> full.substring(tenantPrefix.length()))
            .stream())
        .min(Comparator.naturalOrder());
  }
}
