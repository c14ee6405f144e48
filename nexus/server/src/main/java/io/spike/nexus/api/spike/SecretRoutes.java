package io.spike.nexus.api.spike;

import static io.spike.nexus.api.spike.SpikeRoute.parsedRoute;
import static io.spike.nexus.api.spike.SpikeRoute.rawRoute;
import static io.spike.nexus.api.spike.SpikeRoute.route;

import io.spike.api.GetSecretRequest;
import io.spike.api.ImportSecretAnswer;
import io.spike.api.ListSecretsAnswer;
import io.spike.api.ReadJsonResponse;
import io.spike.api.SecretMetadata;
import io.spike.api.SecretMetadataAnswer;
import io.spike.api.SecretVersion;
import io.spike.api.SecretVersionsRequest;
import io.spike.api.endpoint.Endpoint;
import io.spike.api.endpoint.SecretEndpoints;
import io.spike.api.wire.Codecs;
import io.spike.api.wire.RawJson;
import io.spike.api.wire.SecretCodecs;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Result;
import io.spike.nexus.http.HttpResponse;
import io.spike.nexus.log.Clocks;
import io.spike.nexus.secret.SecretDescription;
import io.spike.nexus.secret.SecretImport;
import io.spike.nexus.secret.SecretPaths;
import io.spike.nexus.secret.SecretService;
import io.spike.nexus.secret.SecretState;
import io.spike.nexus.secret.SecretValue;
import io.spike.nexus.secret.VersionChange;
import io.spike.nexus.secret.VersionChange.Action;
import io.spike.nexus.secret.VersionSelection;
import io.spike.store.policy.ReservedPaths;
import io.spike.store.tenant.TenantPath;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * HTTP routes to put, get, list, delete and undelete secrets as the original Go SPIKE does, plus destroy, import and
 * reads that keep JSON types.
 */
public final class SecretRoutes {

  private static final int MAX_VERSIONS_PER_REQUEST = 10_000;

  private final SecretService secrets;
  private final SecretImport imports;

  private SecretRoutes(SecretService secrets, SecretImport imports) {
    this.secrets = secrets;
    this.imports = imports;
  }

  public static List<SpikeRoute<?>> of(SecretService secrets, SecretImport imports) {
    SecretRoutes routes = new SecretRoutes(secrets, imports);
    return List.of(
        parsedRoute(SecretEndpoints.PUT_SECRET, PutRequest::parse, routes::put).authorizedOn(PutRequest::path)
            .validatedBy(PutRequest::validationError),
        routes.versionChangeRoute(SecretEndpoints.DELETE_SECRET, Action.DELETE),
        routes.versionChangeRoute(SecretEndpoints.UNDELETE_SECRET, Action.UNDELETE),
        routes.versionChangeRoute(SecretEndpoints.DESTROY_SECRET, Action.DESTROY),
        rawRoute(SecretEndpoints.GET_SECRET, routes::get).authorizedOn(GetSecretRequest::path)
            .validatedBy(SecretRoutes::validationError),
        rawRoute(SecretEndpoints.READ_JSON, routes::readJson).authorizedOn(GetSecretRequest::path)
            .validatedBy(SecretRoutes::validationError),
        route(SecretEndpoints.LIST_SECRETS, (call, _) -> routes.list(call)).authorizedOn(ReservedPaths.SECRETS),
        route(SecretEndpoints.METADATA, routes::metadata).authorizedOn(GetSecretRequest::path)
            .validatedBy(SecretRoutes::validationError),
        parsedRoute(SecretEndpoints.IMPORT_SECRET, ImportRequest::parse, routes::importVersion)
            .authorizedOn(ImportRequest::path)
            .validatedBy(ImportRequest::validationError));
  }

  private SpikeRoute<SecretVersionsRequest> versionChangeRoute(Endpoint<SecretVersionsRequest, ?> endpoint,
      Action action) {
    return rawRoute(endpoint,
        (call, request) -> Responses.emptySuccess(secrets.changeVersions(call, TenantPath.parse(request.path()),
            VersionSelection.forSharedRoute(call), VersionChange.of(action, request.versions())).position()))
        .authorizedOn(SecretVersionsRequest::path).validatedBy(SecretRoutes::validationError);
  }

  private static @Nullable String validationError(GetSecretRequest request) {
    return SecretPaths.validationError(request.path());
  }

  private static @Nullable String validationError(SecretVersionsRequest request) {
    return validationError(request.path(), request.versions());
  }

  static @Nullable String validationError(String path, List<Long> versions) {
    return versions.size() > MAX_VERSIONS_PER_REQUEST
        ? "versions must have at most " + MAX_VERSIONS_PER_REQUEST + " elements, not " + versions.size()
        : SecretPaths.validationError(path);
  }

  private HttpResponse put(Call call, PutRequest request) throws Exception {
    return Responses.emptySuccess(secrets
        .put(call, TenantPath.parse(request.path()), VersionSelection.forSharedRoute(call), request.value())
        .position());
  }

  private HttpResponse get(Call call, GetSecretRequest request) throws Exception {
    Result<SecretValue> found = secrets.get(call, TenantPath.parse(request.path()),
        VersionSelection.forSharedRoute(call), request.version());
    try (SecretValue value = found.value()) {
      return Responses.json(SecretCodecs.encodeGetAnswer(value.json()), found.position());
    }
  }

  private HttpResponse readJson(Call call, GetSecretRequest request) throws Exception {
    Result<SecretValue> found = secrets.get(call, TenantPath.parse(request.path()), VersionSelection.CURRENT,
        request.version());
    try (SecretValue value = found.value()) {
      byte[] data = RawJson.of(value.json()).isNull() ? null : value.json();
      return Responses.json(
          SecretEndpoints.READ_JSON.responseCodec().encode(new ReadJsonResponse(value.version().number(), data, null)),
          found.position());
    }
  }

  private Result<ListSecretsAnswer> list(Call call) throws Exception {
    Result<List<String>> paths = secrets.names().listAll(call);
    return new Result<>(new ListSecretsAnswer(paths.value(), null),
        paths.position());
  }

  /** Go SPIKE's rule: the requested version must be live, and then all versions are shown. */
  private Result<SecretMetadataAnswer> metadata(Call call, GetSecretRequest request) throws Exception {
    Result<SecretDescription> found = secrets.describe(call, TenantPath.parse(request.path()), VersionSelection.CURRENT,
        0);
    SecretState secret = found.value().secret();
    VersionSelection selection = VersionSelection.forSharedRoute(call);
    if (secret.version(selection, request.version()).filter(SecretState.Version::isReadable).isEmpty()) {
      throw SecretService.VERSION_NOT_FOUND;
    }
    SortedMap<Long, SecretVersion> versions = new TreeMap<>();
    for (SecretState.Version version : secret.versions(VersionSelection.CURRENT)) {
      // Go SPIKE has no destroyed versions, so its clients see them as deleted.
      long deleted = version.deletedTime() != 0 ? version.deletedTime() : version.stored().destroyedAt();
      versions.put(version.number(), new SecretVersion(Clocks.instant(version.stored().created()), version.number(),
          version.isReadable() ? null : Clocks.instant(deleted)));
    }
    long current = secret.version(selection, 0).filter(SecretState.Version::isReadable)
        .map(SecretState.Version::number).orElse(0L);
    SecretMetadata metadata = new SecretMetadata(current, secret.oldestVersionNumber(),
        Clocks.instant(secret.createdTime()),
        Clocks.instant(secret.updatedTime()), found.value().maxVersions());
    return new Result<>(new SecretMetadataAnswer(versions, metadata, null),
        found.position());
  }

  private HttpResponse importVersion(Call call, ImportRequest request) throws Exception {
    Result<Boolean> imported = request.dryRun()
        ? imports.dryRun(call, request.version())
        : imports.importVersion(call, request.version());
    return Responses.json(Codecs.of(ImportSecretAnswer.class).encode(new ImportSecretAnswer(imported.value(), null)),
        imported.position());
  }
}
