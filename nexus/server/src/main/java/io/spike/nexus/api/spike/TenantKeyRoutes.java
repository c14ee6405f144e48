package io.spike.nexus.api.spike;

import static io.spike.nexus.api.spike.SpikeRoute.route;

import io.spike.api.RestoreAnswer;
import io.spike.api.Routes;
import io.spike.api.TenantAnswer;
import io.spike.api.TenantKeyRequest;
import io.spike.api.endpoint.TenantEndpoints;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Result;
import io.spike.nexus.seal.TenantHeldKeyService;
import io.spike.nexus.tenant.TenantLifecycle;
import io.spike.store.tenant.TenantPath;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * HTTP routes for tenant-held keys: keys that protect a tenant's data and whose Shamir shards only the tenant keeps.
 */
public final class TenantKeyRoutes {

  private static final int MAX_SHARDS = 255;

  private final TenantHeldKeyService keys;
  private final TenantLifecycle lifecycle;

  private TenantKeyRoutes(TenantHeldKeyService keys, TenantLifecycle lifecycle) {
    this.keys = keys;
    this.lifecycle = lifecycle;
  }

  public static List<SpikeRoute<?>> of(TenantHeldKeyService keys, TenantLifecycle lifecycle) {
    TenantKeyRoutes routes = new TenantKeyRoutes(keys, lifecycle);
    return List.of(
        route(TenantEndpoints.HOLD_TENANT_KEY, routes::switchToTenantHeldKey).authorizedOn(Routes.TENANTS)
            .auditedAs(TenantKeyRequest::name)
            .validatedBy(TenantKeyRoutes::shareSetError),
        route(TenantEndpoints.RETURN_TENANT_KEY, routes::switchToRootKey).authorizedOn(Routes.TENANTS)
            .auditedAs(TenantKeyRequest::name)
            .validatedBy(TenantKeyRoutes::validationError),
        route(TenantEndpoints.SUBMIT_TENANT_SHARD, routes::submitShard).authorizedOn(Routes.TENANTS)
            .auditedAs(TenantKeyRequest::name)
            .validatedBy(TenantKeyRoutes::shardError));
  }

  private static SortedMap<Integer, byte[]> shards(TenantKeyRequest request) {
    SortedMap<Integer, byte[]> shards = request.shards();
    return shards == null ? new TreeMap<>() : shards;
  }

  private static @Nullable String validationError(TenantKeyRequest request) {
    return TenantPath.NAME.matcher(request.name()).matches()
        ? null
        : "name must be 1 to 63 lowercase letters, digits and hyphens, and must not start with a hyphen";
  }

  private static @Nullable String shareSetError(TenantKeyRequest request) {
    int count = shards(request).size();
    if (count < 1 || count > MAX_SHARDS || shards(request).lastKey() != count) {
      return "shards must contain 1 to " + MAX_SHARDS + " shards, numbered consecutively from 1";
    }
    return request.threshold() < 1 || request.threshold() > count
        ? "threshold must be from 1 to the number of shards, " + count + ", not " + request.threshold()
        : validationError(request);
  }

  private static @Nullable String shardError(TenantKeyRequest request) {
    return shards(request).size() == 1 ? validationError(request) : "shards must contain exactly one shard";
  }

  private Result<TenantAnswer> switchToTenantHeldKey(Call call, TenantKeyRequest request) throws Exception {
    keys.switchToTenantHeldKey(call, request.name(), Math.toIntExact(request.threshold()),
        List.copyOf(shards(request).values()));
    return tenantResponse(call, request.name());
  }

  private Result<TenantAnswer> switchToRootKey(Call call, TenantKeyRequest request) throws Exception {
    keys.switchToRootKey(call, request.name());
    return tenantResponse(call, request.name());
  }

  private Result<TenantAnswer> tenantResponse(Call call, String name) throws Exception {
    return lifecycle.get(call, name).map(tenant -> TenantRoutes.response(List.of(tenant)));
  }

  private Result<RestoreAnswer> submitShard(Call call, TenantKeyRequest request) throws Exception {
    SortedMap<Integer, byte[]> one = shards(request);
    return keys.submitShard(call, request.name(), one.firstKey(), List.copyOf(one.values()).getFirst())
        .map(OperatorRoutes::toRestoreResponse);
  }
}
