package io.spike.nexus.secret;

import io.spike.nexus.access.Operation;
import io.spike.nexus.access.WorkloadBinding;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Result;
import io.spike.nexus.log.LogReader;
import io.spike.nexus.log.ReadView;
import io.spike.store.policy.ReservedPaths;
import io.spike.store.tenant.TenantPath;
import java.util.List;
import java.util.stream.Stream;

/** Lists what a caller may do, so that a user interface offers only that. Uses the authorizer of real requests. */
public final class CallerCapabilities {

  private static final List<Operation> SECRET_OPERATIONS = List.of(Operation.SECRET_GET, Operation.SECRET_PUT,
      Operation.SECRET_DELETE, Operation.SECRET_UNDELETE, Operation.SECRET_METADATA, Operation.SECRET_METADATA_UPDATE);
  /** Policies grant the first five on {@link ReservedPaths#ACL}. Roles decide the others, on any resource outside a tenant. */
  private static final List<Operation> OTHER_OPERATIONS = List.of(Operation.POLICY_LIST, Operation.POLICY_GET,
      Operation.POLICY_PUT, Operation.POLICY_DELETE, Operation.POLICY_EXPLAIN, Operation.POLICY_LINT,
      Operation.ISSUER_LIST, Operation.ISSUER_PUT, Operation.AUDIT_QUERY, Operation.CLUSTER_READ, Operation.TENANT_GET,
      Operation.TENANT_LIST);

  private final LogReader reader;
  private final MetadataReader metadata;

  public CallerCapabilities(LogReader reader, MetadataReader metadata) {
    this.reader = reader;
    this.metadata = metadata;
  }

  /** @param path a secret; empty for the operations that concern no secret */
  public Result<List<Operation>> find(Call call, String path) throws Exception {
    return reader.read(call, view -> allowedOperations(call, view, path).toList());
  }

  private Stream<Operation> allowedOperations(Call call, ReadView view, String path) {
    if (path.isEmpty()) {
      // The pilot of a sealed tenant should see the pages, and the reason why they fail.
      return OTHER_OPERATIONS.stream()
          .filter(
              operation -> call.permissions().allowsIgnoringTenantState(operation, ReservedPaths.ACL, view.state()));
    }
    return SECRET_OPERATIONS.stream().filter(operation -> call.permissions().allows(operation, path, view.state())
        && (operation != Operation.SECRET_GET || isAllowedByBinding(call, view, TenantPath.parse(path))));
  }

  private boolean isAllowedByBinding(Call call, ReadView view, TenantPath path) {
    return view.tenantNumber(path.tenant()).map(tenant -> metadata.latest().secret(tenant, path.path()))
        .map(secret -> WorkloadBinding.allows(call.principal(), secret.attributes())).orElse(true);
  }
}
