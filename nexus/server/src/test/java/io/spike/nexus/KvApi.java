package io.spike.nexus;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.spike.api.ErrorCode;
import io.spike.identity.SpiffeId;
import io.spike.nexus.access.Credential;
import io.spike.nexus.access.Operation;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Failure;
import io.spike.nexus.call.Result;
import io.spike.nexus.http.Api;
import io.spike.nexus.http.HttpRequest;
import io.spike.nexus.http.HttpResponse;
import io.spike.nexus.http.RouteMatch;
import io.spike.nexus.http.ResponseContext;
import io.spike.nexus.http.PathTable;
import io.spike.nexus.http.Route;
import io.spike.nexus.secret.SecretPaths;
import io.spike.nexus.secret.SecretService;
import io.spike.nexus.secret.SecretValue;
import io.spike.nexus.secret.VersionChange;
import io.spike.nexus.secret.VersionChange.Action;
import io.spike.nexus.secret.VersionSelection;
import io.spike.store.tenant.TenantPath;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;

/**
 * A minimal API that differs from SPIKE's as much as possible: the method selects the operation, the path the secret,
 * and headers the tenant and the caller. A missing secret is a 404 with an empty error list.
 */
final class KvApi implements Api {

  static final String TOKEN = "X-Kv-Token";
  static final String NAMESPACE = "X-Kv-Namespace";

  private static final String ROOT = "/v1/kv/";
  private static final String JSON = "application/json";
  /** Rendered as a status that no error code maps to. */
  private static final Failure UNSUPPORTED = Failure.badRequest("unsupported operation");

  private final Map<String, SpiffeId> tokens;
  private final PathTable<Map<String, Route<?>>> routes;

  KvApi(SecretService secrets, Map<String, SpiffeId> tokens) {
    this.tokens = tokens;
    this.routes = new PathTable<>(Map.of(ROOT + "data/{path...}", Map.of(
        "GET",
        new Route<>(Operation.SECRET_GET, KvApi::tenantPath, TenantPath::fullPath,
            (call, path) -> get(secrets, call, path)),
        "PUT", new Route<>(Operation.SECRET_PUT, KvApi::putRequest, PutRequest::full, (call, put) -> {
          Result<Long> version = secrets.put(call, put.path, VersionSelection.CURRENT, put.json);
          return new HttpResponse(200, JSON, ("{\"version\":" + version.value() + "}").getBytes(UTF_8),
              version.position());
        }).validatedBy(put -> SecretPaths.validationError(put.full())),
        "DELETE", new Route<>(Operation.SECRET_DELETE, KvApi::tenantPath, TenantPath::fullPath,
            (call, path) -> new HttpResponse(204, "", new byte[0], secrets
                .changeVersions(call, path, VersionSelection.CURRENT, VersionChange.of(Action.DELETE, List.of()))
                .position())))));
  }

  @SuppressWarnings("ArrayRecordComponent") // never compared
  private record PutRequest(TenantPath path, byte[] json) {
    private String full() {
      return path.fullPath();
    }
  }

  private static TenantPath tenantPath(HttpRequest request, Map<String, String> variables) {
    return new TenantPath(request.header(NAMESPACE).orElse(""), variables.getOrDefault("path", ""));
  }

  private static PutRequest putRequest(HttpRequest request, Map<String, String> variables) throws Exception {
    return new PutRequest(tenantPath(request, variables), request.body());
  }

  private static HttpResponse get(SecretService secrets, Call call, TenantPath path) throws Exception {
    Result<SecretValue> found = secrets.get(call, path, VersionSelection.CURRENT, 0);
    try (SecretValue value = found.value()) {
      return new HttpResponse(200, JSON, Arrays.copyOf(value.json(), value.json().length), found.position());
    }
  }

  @Override
  public boolean handlesPath(String path) {
    return path.startsWith(ROOT);
  }

  @Override
  public RouteMatch<?> find(HttpRequest request, Optional<Failure> notReady) throws Failure {
    PathTable.Found<Map<String, Route<?>>> found = routes.find(request.path())
        .orElseThrow(() -> Failure.notFound("no handler for this path"));
    Route<?> route = found.value().get(request.method());
    if (route == null) {
      throw UNSUPPORTED;
    }
    return new RouteMatch<>(route, found.variables());
  }

  @Override
  public boolean acceptsTokens() {
    return true;
  }

  Credential authenticate(HttpRequest request, Operation operation) throws Exception {
    Optional<String> token = request.header(TOKEN);
    if (token.isEmpty()) {
      return Credential.certificate(request.peer());
    }
    SpiffeId known = tokens.get(token.get());
    if (known == null) {
      throw Failure.of(ErrorCode.ACCESS_UNAUTHORIZED, "bad token");
    }
    return new Credential(known, Credential.Method.TOKEN, "", null);
  }

  @Override
  public HttpResponse renderFailure(Failure failure) {
    int status = failure == UNSUPPORTED
        ? 405
        : failure.code() == ErrorCode.ACCESS_UNAUTHORIZED ? 403 : failure.code().status();
    String message = failure.code() == ErrorCode.API_NOT_FOUND || failure.message() == null
        ? ""
        : "\"" + failure.message() + "\"";
    return new HttpResponse(status, JSON, ("{\"errors\":[" + message + "]}").getBytes(UTF_8), null);
  }

  @Override
  public String auditTarget(HttpRequest request) {
    return ROOT;
  }

  @Override
  public void addHeaders(HttpResponse response, ResponseContext origin, BiConsumer<String, String> add) {
    add.accept("X-Kv-Index", origin.position().toString());
  }
}
