package io.spike.nexus.api.vault;

import io.spike.api.Limits;
import io.spike.api.wire.RawJson;
import io.spike.nexus.access.Operation;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Failure;
import io.spike.nexus.call.Result;
import io.spike.nexus.http.HttpResponse;
import io.spike.nexus.http.PathPattern;
import io.spike.nexus.http.Route;
import io.spike.nexus.http.RouteMatch;
import io.spike.nexus.secret.SecretService;
import io.spike.nexus.secret.SecretValue;
import io.spike.nexus.secret.VersionChange;
import io.spike.nexus.secret.VersionSelection;
import io.spike.store.crypto.Crypto;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;

/** Vault's KV version 1, over versioned secrets. Each route is authorized as its counterpart in version 2. */
final class KvVersionOneRoutes {
  /** With only the newest one deleted, the main API would serve the value before it. */
  private static final VersionChange DELETE_ALL = new VersionChange(VersionChange.Action.DELETE, List.of(), true,
      OptionalLong.empty());

  private final SecretService secrets;
  private final Map<String, Route<?>> secretRoutes;
  private final Map<String, Route<?>> folderRoutes;

  KvVersionOneRoutes(SecretService secrets, VaultIndexCheck index) {
    this.secrets = secrets;
    Route<?> list = ListRoute.of(secrets.names()::liveFolder, false, index);
    Route<?> scan = ListRoute.of(secrets.names()::liveFolder, true, index);
    Route<?> write = VaultRequest.secretRoute(Operation.SECRET_PUT, this::write);
    Route<?> delete = VaultRequest.secretRoute(Operation.SECRET_DELETE, this::delete);
    this.secretRoutes = Map.of("LIST", list, "SCAN", scan, "POST", write, "DELETE", delete,
        "GET", VaultRequest.secretRoute(Operation.SECRET_GET, index.requireIndexReached(this::read)));
    this.folderRoutes = Map.of("LIST", list, "SCAN", scan, "POST", write, "DELETE", delete,
        "GET", VaultRequest.anyCallerRoute(Operation.CAPABILITIES_READ, (_, _) -> {
          throw Failure.notFound("a folder is not a secret");
        }));
  }

  /** @param path below the mount, as sent */
  RouteMatch<?> match(String method, String namespace, String path) throws Failure {
    Route<?> route = (path.isEmpty() || path.endsWith("/") ? folderRoutes : secretRoutes).get(method);
    if (route == null) {
      throw VaultFailures.UNSUPPORTED;
    }
    return new RouteMatch<>(route,
        Map.of(VaultRequest.NAMESPACE, namespace, VaultRequest.PATH, PathPattern.percentDecode(path)));
  }

  private HttpResponse read(Call call, VaultRequest request) throws Exception {
    Result<SecretService.VersionWithMetadata> found = secrets.read(call, request.secretPath(), VersionSelection.NEWEST,
        0);
    try (SecretValue value = found.value().value()) {
      if (value == null) {
        throw SecretService.VERSION_NOT_FOUND;
      }
      RawJson data = RawJson.of(value.json());
      return VaultEnvelope.leasedData(call, request, found.position(), leaseSeconds(data), data);
    }
  }

  /** Tells clients when to read again. As in Vault, a secret can set it in a key of its own. */
  private static long leaseSeconds(RawJson data) {
    Map<String, RawJson> members = data.isObject() ? data.members() : Map.of();
    RawJson ttl = members.get(members.containsKey("ttl") ? "ttl" : "lease");
    try {
      return ttl == null
          ? MountRoutes.LEASE_TTL_SECONDS
          : TimeUnit.NANOSECONDS.toSeconds(Durations.parse(ttl.isNull() ? "" : ttl.text()));
    } catch (IllegalArgumentException _) {
      return MountRoutes.LEASE_TTL_SECONDS;
    }
  }

  private HttpResponse write(Call call, VaultRequest request) throws Exception {
    if (request.fields().isEmpty()) {
      throw Failure.badRequest("missing data fields");
    }
    if (request.body().length() > Limits.MAX_VALUE_BYTES) {
      throw VaultFailures.TOO_LARGE;
    }
    request.unreadFields().clear();
    byte[] json = request.body().bytes();
    try {
      return SecretRoutes.emptySuccess(call, request,
          secrets.write(call, request.secretPath(), VersionSelection.NEWEST, json, OptionalLong.empty())
              .map(SecretService.VersionWithMetadata::warning));
    } finally {
      Crypto.wipe(json);
    }
  }

  private HttpResponse delete(Call call, VaultRequest request) throws Exception {
    return SecretRoutes.emptySuccess(call, request, secrets
        .changeVersions(call, request.secretPath(), VersionSelection.NEWEST, DELETE_ALL)
        .map(SecretService.Changed::warning));
  }
}
