package io.spike.nexus.api.spike;

import io.spike.api.NonSecretKeysRequest;
import io.spike.api.NonSecretKeysResponse;
import io.spike.api.endpoint.AuditEndpoints;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Result;
import io.spike.nexus.secret.RequestDigest;
import io.spike.nexus.secret.SecretService;
import io.spike.store.log.LogPosition;
import io.spike.store.policy.ReservedPaths;
import io.spike.store.tenant.TenantPath;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** HTTP routes for the keys that exposure reports ignore in all secrets of a tenant. */
public final class NonSecretKeyRoutes {

  private final SecretService secrets;

  private NonSecretKeyRoutes(SecretService secrets) {
    this.secrets = secrets;
  }

  public static List<SpikeRoute<?>> of(SecretService secrets) {
    NonSecretKeyRoutes routes = new NonSecretKeyRoutes(secrets);
    return List.of(
        SpikeRoute.route(AuditEndpoints.GET_NON_SECRET_KEYS, routes::read).authorizedOn(NonSecretKeyRoutes::resource)
            .validatedBy(request -> request.isEmpty() ? validationError(request) : "a get request changes no keys"),
        SpikeRoute.route(AuditEndpoints.UPDATE_NON_SECRET_KEYS, routes::update)
            .authorizedOn(NonSecretKeyRoutes::resource)
            .validatedBy(request -> request.isEmpty() ? "the request names no key" : validationError(request)));
  }

  private Result<NonSecretKeysResponse> read(Call call, NonSecretKeysRequest request) throws Exception {
    return secrets.requireDefaults(call, request.tenant())
        .map(defaults -> new NonSecretKeysResponse(defaults.nonSecretKeys(), null));
  }

  private Result<NonSecretKeysResponse> update(Call call, NonSecretKeysRequest request) throws Exception {
    // The write would create a misspelled tenant.
    secrets.requireDefaults(call, request.tenant());
    RequestDigest digest = new RequestDigest().addText("non-secret keys");
    request.add().forEach(key -> digest.add(1).addText(key));
    request.remove().forEach(key -> digest.add(0).addText(key));
    LogPosition position = secrets.updateDefaults(call, request.tenant(), old -> {
      Set<String> keys = new HashSet<>(old.nonSecretKeys());
      request.remove().forEach(keys::remove);
      keys.addAll(request.add());
      return old.withNonSecretKeys(keys);
    }, digest);
    return new Result<>(
        new NonSecretKeysResponse(secrets.latest(new TenantPath(request.tenant(), "")).defaults().nonSecretKeys(),
            null),
        position);
  }

  private static String resource(NonSecretKeysRequest request) {
    return new TenantPath(request.tenant(), ReservedPaths.SECRETS).fullPath();
  }

  private static @Nullable String validationError(NonSecretKeysRequest request) {
    return Collections.disjoint(new HashSet<>(request.add()), request.remove())
        ? MountAliasRoutes.validationError(request.tenant())
        : "a key cannot be both added and removed";
  }
}
