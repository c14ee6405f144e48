package io.spike.nexus.api.spike;

import static io.spike.nexus.api.spike.SpikeRoute.empty;
import static io.spike.nexus.api.spike.SpikeRoute.json;
import static io.spike.nexus.api.spike.SpikeRoute.post;

import io.spike.api.GetSecretAnswer;
import io.spike.api.GetSecretRequest;
import io.spike.api.ImportSecretAnswer;
import io.spike.api.ListSecretsAnswer;
import io.spike.api.Routes;
import io.spike.api.SecretMetadata;
import io.spike.api.SecretMetadataAnswer;
import io.spike.api.SecretVersion;
import io.spike.api.SecretVersionsRequest;
import io.spike.api.wire.ImportCodecs;
import io.spike.api.wire.SecretCodecs;
import io.spike.nexus.access.Operation;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Result;
import io.spike.nexus.http.HttpResponse;
import io.spike.nexus.http.Route;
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

/** SPIKE's routes of secrets, and those it does not have: destroy and import. */
public final class SecretRoutes {

  private static final int MAX_VERSIONS_NAMED = 10_000;

  private final SecretService secrets;
  private final SecretImport imports;

  private SecretRoutes(SecretService secrets, SecretImport imports) {
    this.secrets = secrets;
    this.imports = imports;
  }

  /** The routes. */
  public static List<SpikeRoute> of(SecretService secrets, SecretImport imports) {
    SecretRoutes routes = new SecretRoutes(secrets, imports);
    return List.of(
        post(Routes.SECRETS,
            json(Operation.SECRET_PUT, PutRequest::parse, PutRequest::path, routes::put, Responses::empty)
                .checked(PutRequest::fault)),
        post(Routes.SECRETS, Routes.ACTION_DELETE, routes.versions(Operation.SECRET_DELETE, Action.DELETE)),
        post(Routes.SECRETS, Routes.ACTION_UNDELETE, routes.versions(Operation.SECRET_UNDELETE, Action.UNDELETE)),
        post(Routes.SECRETS, Routes.ACTION_DESTROY, routes.versions(Operation.SECRET_DESTROY, Action.DESTROY)),
        post(Routes.SECRETS, Routes.ACTION_GET,
            json(Operation.SECRET_GET, SecretCodecs.GET_REQUEST::decode, GetSecretRequest::path, routes::get,
                code -> SecretCodecs.GET_ANSWER.encode(new GetSecretAnswer(null, code)))
                .checked(SecretRoutes::fault)),
        post(Routes.SECRETS, Routes.ACTION_LIST,
            empty(Operation.SECRET_LIST, ReservedPaths.SECRETS, (call, _) -> routes.list(call),
                code -> SecretCodecs.LIST_ANSWER.encode(new ListSecretsAnswer(null, code)))),
        post(Routes.SECRETS_METADATA, Routes.ACTION_GET,
            json(Operation.SECRET_METADATA, SecretCodecs.GET_REQUEST::decode, GetSecretRequest::path, routes::metadata,
                code -> SecretCodecs.METADATA_ANSWER.encode(SecretMetadataAnswer.failed(code)))
                .checked(SecretRoutes::fault)),
        post(Routes.OPERATOR_IMPORT,
            json(Operation.SECRET_IMPORT, ImportRequest::parse, ImportRequest::path, routes::take,
                code -> ImportCodecs.ANSWER.encode(new ImportSecretAnswer(false, code)))
                .checked(ImportRequest::fault)));
  }

  private Route<SecretVersionsRequest> versions(Operation operation, Action action) {
    return json(operation, SecretCodecs.VERSIONS_REQUEST::decode, SecretVersionsRequest::path,
        (call, request) -> Responses.done(secrets.change(call, TenantPath.parse(request.path()),
            VersionSelection.CURRENT, VersionChange.of(action, request.versions())).position()),
        Responses::empty).checked(SecretRoutes::fault);
  }

  private static @Nullable String fault(GetSecretRequest request) {
    return SecretPaths.fault(request.path());
  }

  private static @Nullable String fault(SecretVersionsRequest request) {
    return fault(request.path(), request.versions());
  }

  static @Nullable String fault(String path, List<Long> versions) {
    return versions.size() > MAX_VERSIONS_NAMED
        ? "versions must name at most " + MAX_VERSIONS_NAMED + ", not " + versions.size()
        : SecretPaths.fault(path);
  }

  private HttpResponse put(Call call, PutRequest request) throws Exception {
    return Responses.done(secrets.put(call, TenantPath.parse(request.path()), request.value()).position());
  }

  private HttpResponse get(Call call, GetSecretRequest request) throws Exception {
    Result<SecretValue> found = secrets.get(call, TenantPath.parse(request.path()), request.version());
    try (SecretValue value = found.value()) {
      return Responses.json(SecretCodecs.encodeGetAnswer(value.json()), found.position());
    }
  }

  private HttpResponse list(Call call) throws Exception {
    Result<List<String>> paths = secrets.names().all(call);
    return Responses.json(SecretCodecs.LIST_ANSWER.encode(new ListSecretsAnswer(paths.value(), null)),
        paths.position());
  }

  /** SPIKE's rule: the version asked for must be live, then all of them are shown. */
  private HttpResponse metadata(Call call, GetSecretRequest request) throws Exception {
    Result<SecretDescription> found = secrets.describe(call, TenantPath.parse(request.path()), VersionSelection.CURRENT,
        0);
    SecretState secret = found.value().secret();
    if (secret.version(VersionSelection.CURRENT, request.version()).filter(SecretState.Version::readable).isEmpty()) {
      throw SecretService.NO_VERSION;
    }
    SortedMap<Long, SecretVersion> versions = new TreeMap<>();
    for (SecretState.Version version : secret.versions(VersionSelection.CURRENT)) {
      // SPIKE has no destroyed versions, so its clients see them as deleted.
      long deleted = version.deleted() != 0 ? version.deleted() : version.stored().destroyed();
      versions.put(version.number(), new SecretVersion(Clocks.instant(version.stored().created()), version.number(),
          version.readable() ? null : Clocks.instant(deleted)));
    }
    SecretMetadata metadata = new SecretMetadata(secret.current(), secret.oldest(), Clocks.instant(secret.created()),
        Clocks.instant(secret.updated()), found.value().maxVersions());
    return Responses.json(SecretCodecs.METADATA_ANSWER.encode(new SecretMetadataAnswer(versions, metadata, null)),
        found.position());
  }

  private HttpResponse take(Call call, ImportRequest request) throws Exception {
    Result<Boolean> imported = request.dryRun()
        ? imports.rehearse(call, request.version())
        : imports.take(call, request.version());
    return Responses.json(ImportCodecs.ANSWER.encode(new ImportSecretAnswer(imported.value(), null)),
        imported.position());
  }
}
