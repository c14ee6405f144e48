package io.spike.nexus.api.spike;

import io.spike.api.endpoint.OperatorEndpoints;
import io.spike.nexus.move.ImportReceiptService;
import io.spike.store.metadata.RecordKind;
import io.spike.store.tenant.TenantPath;
import java.util.List;

/** HTTP routes for the record of what imports wrote. */
public final class ImportReceiptRoutes {

  private ImportReceiptRoutes() {}

  public static List<SpikeRoute<?>> of(ImportReceiptService receipts) {
    return List.of(
        SpikeRoute.route(OperatorEndpoints.GET_IMPORT_RECEIPTS, receipts::get)
            .authorizedOn(request -> resource(request.tenant()))
            .validatedBy(request -> MountAliasRoutes.validationError(request.tenant())),
        SpikeRoute.route(OperatorEndpoints.CHANGE_IMPORT_RECEIPTS, receipts::change)
            .authorizedOn(request -> resource(request.tenant()))
            .validatedBy(request -> MountAliasRoutes.validationError(request.tenant())));
  }

  private static String resource(String tenant) {
    return new TenantPath(tenant, RecordKind.IMPORT_RECEIPTS.name()).fullPath();
  }
}
