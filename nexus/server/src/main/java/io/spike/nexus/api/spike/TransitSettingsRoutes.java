package io.spike.nexus.api.spike;

import static io.spike.nexus.api.spike.SpikeRoute.route;

import io.spike.api.ConfigureTransitKeyRequest;
import io.spike.api.ListTransitKeysResponse;
import io.spike.api.TransitKeyRequest;
import io.spike.api.TransitKeyResponse;
import io.spike.api.endpoint.CipherEndpoints;
import io.spike.api.secret.TransitPaths;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Failure;
import io.spike.nexus.call.Result;
import io.spike.nexus.transit.TransitKeys;
import io.spike.nexus.transit.TransitRules;
import io.spike.nexus.transit.VaultKeyImports;
import io.spike.store.transit.TransitAction;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** HTTP routes that import transit keys, and manage their settings with the same permissions as in the Vault API. */
public final class TransitSettingsRoutes {

  private TransitSettingsRoutes() {}

  public static List<SpikeRoute<?>> of(TransitKeys keys, VaultKeyImports imports) {
    return List.of(
        route(CipherEndpoints.IMPORT_TRANSIT_KEY, imports::importKey)
            .authorizedOn(request -> TransitAction.MANAGE.fullPath(request.tenant(), request.name()))
            .validatedBy(request -> validationError(request.tenant(), request.name())),
        route(CipherEndpoints.LIST_TRANSIT_KEYS,
            (call, request) -> keys.listAll(call, request.tenant())
                .map(names -> new ListTransitKeysResponse(names, null)))
            .authorizedOn(request -> TransitAction.LIST.fullPath(request.tenant(), ""))
            .validatedBy(request -> MountAliasRoutes.validationError(request.tenant())),
        route(CipherEndpoints.GET_TRANSIT_KEY, (call, request) -> get(keys, call, request))
            .authorizedOn(request -> TransitAction.READ.fullPath(request.tenant(), request.name()))
            .validatedBy(request -> validationError(request.tenant(), request.name())),
        route(CipherEndpoints.CREATE_TRANSIT_KEY,
            (call, request) -> keys.create(call, request.tenant(), request.name(), 0, request.derived())
                .map(TransitSettingsRoutes::response))
            .authorizedOn(request -> TransitAction.MANAGE.fullPath(request.tenant(), request.name()))
            .validatedBy(request -> validationError(request.tenant(), request.name())),
        route(CipherEndpoints.CONFIGURE_TRANSIT_KEY,
            (call, request) -> keys.configure(call, request.tenant(), request.name(), change(request))
                .map(TransitSettingsRoutes::response))
            .authorizedOn(request -> TransitAction.MANAGE.fullPath(request.tenant(), request.name()))
            .validatedBy(request -> validationError(request.tenant(), request.name())));
  }

  private static Result<TransitKeyResponse> get(TransitKeys keys, Call call, TransitKeyRequest request)
      throws Exception {
    Result<Optional<TransitKeys.Description>> found = keys.read(call, request.tenant(), request.name());
    return new Result<>(response(found.value().orElseThrow(() -> Failure.notFound("there is no such transit key"))),
        found.position());
  }

  private static TransitRules.SettingsChange change(ConfigureTransitKeyRequest request) {
    return new TransitRules.SettingsChange(OptionalLong.empty(), OptionalLong.empty(),
        Optional.of(request.deletionAllowed()),
        OptionalLong.of(TimeUnit.SECONDS.toNanos(request.autoRotateSeconds())));
  }

  private static @Nullable String validationError(String tenant, String name) {
    String error = MountAliasRoutes.validationError(tenant);
    return error == null ? TransitPaths.nameError(name) : error;
  }

  private static TransitKeyResponse response(TransitKeys.Description key) {
    return new TransitKeyResponse(key.isDerived(), key.settings().deletionAllowed(),
        TimeUnit.NANOSECONDS.toSeconds(key.settings().autoRotatePeriod()), null);
  }
}
