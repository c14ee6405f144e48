package io.spike.nexus.move;

import io.spike.store.EventStore;
import io.spike.store.PointInTimeView;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The paths inside a tenant that have versions as of an entry, or have metadata now. */
final class StoredPaths {

  private final PointInTimeView view;
  private final String tenantPrefix;
  private final List<String> withMetadata;

  StoredPaths(EventStore store, int tenant, String tenantPrefix, long sequence) {
    this.view = store.history().asOf(sequence);
    this.tenantPrefix = tenantPrefix;
    this.withMetadata = store.metadata().paths(tenant, "");
  }

  /** The first path that sorts after this one. */
  Optional<String> after(String path) {
    int next = Math.abs(Collections.binarySearch(withMetadata, path) + 1);
    return Stream.concat(withMetadata.subList(next, Math.min(next + 1, withMetadata.size())).stream(),
        view.firstPath(tenantPrefix, tenantPrefix + path + "\0").map(full -> full.substring(tenantPrefix.length()))
            .stream())
        .min(Comparator.naturalOrder());
  }
}
