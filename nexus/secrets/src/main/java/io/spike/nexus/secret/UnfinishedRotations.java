package io.spike.nexus.secret;

import io.spike.api.Rotation;
import io.spike.api.secret.PendingPaths;
import io.spike.store.EventStore;
import io.spike.store.crypto.SealedException;
import io.spike.store.tenant.TenantPath;
import java.util.ArrayList;
import java.util.List;

/** Finds the rotations that may have changed their target without publishing the new credential. Thread-safe. */
public record UnfinishedRotations(EventStore store, MetadataReader metadata) {

  /** Omits sealed tenants, in which no controller can work. */
  public List<Rotation> find() {
    List<Rotation> found = new ArrayList<>();
    for (int tenant : store.state().tenants().keySet()) {
      try {
        if (store.keys().isTenantLoaded(tenant) && store.log().hasMetadataRecords(tenant)) {
          store.tenants().name(tenant).ifPresent(name -> found.addAll(find(tenant, name)));
        }
      } catch (SealedException _) {
        // It was sealed during the search.
      }
    }
    return found;
  }

  /** A controller stores the pending values before it changes a target, so other secrets need not be read. */
  private List<Rotation> find(int tenant, String name) {
    List<Rotation> found = new ArrayList<>();
    for (String pending : store.metadata().paths(tenant, PendingPaths.FOLDER)) {
      String path = pending.substring(PendingPaths.FOLDER.length());
      Rotation rotation = metadata.latest().secret(tenant, path).rotation(new TenantPath(name, path).fullPath());
      if (rotation != null && !rotation.id().isEmpty() && !rotation.rule().target().isEmpty()) {
        found.add(rotation);
      }
    }
    return found;
  }
}
