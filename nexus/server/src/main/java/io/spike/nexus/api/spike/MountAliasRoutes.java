package io.spike.nexus.api.spike;

import static io.spike.nexus.api.spike.SpikeRoute.route;

import io.spike.api.EmptyAnswer;
import io.spike.api.MountsAnswer;
import io.spike.api.PutMountAnswer;
import io.spike.api.PutMountRequest;
import io.spike.api.endpoint.Endpoint;
import io.spike.api.endpoint.MountEndpoints;
import io.spike.nexus.call.Result;
import io.spike.nexus.mount.MountAliases;
import io.spike.store.metadata.MountTable;
import io.spike.store.metadata.RecordKind;
import io.spike.store.tenant.TenantPath;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** HTTP routes for managing mount aliases: additional Vault mount paths, each of which maps to a folder of secrets. */
public final class MountAliasRoutes {

  private MountAliasRoutes() {}

  public static List<SpikeRoute<?>> of(MountAliases aliases) {
    return List.of(
        put(MountEndpoints.PUT_MOUNT, aliases), put(MountEndpoints.PUT_TYPED_MOUNT, aliases),
        route(MountEndpoints.LIST_MOUNTS,
            (call, request) -> aliases.list(call, request.tenant()).map(MountAliasRoutes::response))
            .authorizedOn(request -> resource(request.tenant()))
            .validatedBy(
                request -> request.path().isEmpty() ? validationError(request.tenant()) : "a list request has no path"),
        route(MountEndpoints.DELETE_MOUNT,
            (call, request) -> new Result<>(new EmptyAnswer(null),
                aliases.delete(call, request.tenant(), request.path())))
            .authorizedOn(request -> resource(request.tenant()))
            .validatedBy(request -> validationError(request.tenant())));
  }

  private static SpikeRoute<?> put(Endpoint<PutMountRequest, PutMountAnswer> endpoint, MountAliases aliases) {
    return route(endpoint,
        (call, request) -> aliases.put(call, request)
            .map(access -> new PutMountAnswer(access.isPresent(), null, access.orElse(null))))
        .authorizedOn(request -> resource(request.tenant()))
        .validatedBy(request -> validationError(request.tenant()));
  }

  private static String resource(String tenant) {
    return new TenantPath(tenant, RecordKind.MOUNTS.name()).fullPath();
  }

  static @Nullable String validationError(String tenant) {
    return tenant.isEmpty() || TenantPath.NAME.matcher(tenant).matches()
        ? null
        : "invalid tenant name: use 1 to 63 "
            + "lowercase letters, digits and hyphens, starting with a letter or digit";
  }

  private static MountsAnswer response(MountTable table) {
    return new MountsAnswer(List.copyOf(table.aliases().values()), null);
  }
}
