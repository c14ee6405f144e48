package io.spike.nexus.api.spike;

import io.spike.api.AuditStorageRequest;
import io.spike.api.endpoint.AuditEndpoints;
import io.spike.nexus.storage.AuditStorage;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** HTTP routes for the audit log's size limit and archive. */
public final class AuditStorageRoutes {

  private AuditStorageRoutes() {}

  public static List<SpikeRoute<?>> of(AuditStorage storage) {
    return List.of(SpikeRoute.route(AuditEndpoints.GET_AUDIT_STORAGE, (call, _) -> storage.get(call)),
        SpikeRoute.route(AuditEndpoints.SET_AUDIT_STORAGE, storage::set)
            .validatedBy(AuditStorageRoutes::validationError));
  }

  private static @Nullable String validationError(AuditStorageRequest request) {
    Long sizeLimit = request.sizeLimit();
    if (sizeLimit != null) {
      return AuditStorageRequest.sizeLimitError(sizeLimit);
    }
    return request.archive() == null ? "nothing to change; set 'sizeLimit' or 'archive'" : null;
  }
}
