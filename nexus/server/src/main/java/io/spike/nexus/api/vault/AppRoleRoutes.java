package io.spike.nexus.api.vault;

import io.spike.api.CreateSecretIdResponse;
import io.spike.api.ErrorCode;
import io.spike.api.Issuer;
import io.spike.api.IssuerRole;
import io.spike.api.SecretIdDetails;
import io.spike.api.SecretIdsRequest;
import io.spike.api.SecretIdsResponse;
import io.spike.api.wire.RawJson;
import io.spike.nexus.access.Operation;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Failure;
import io.spike.nexus.call.Result;
import io.spike.nexus.http.HttpResponse;
import io.spike.nexus.http.Route;
import io.spike.nexus.http.RouteMatch;
import io.spike.nexus.issuer.IssuerNames;
import io.spike.nexus.issuer.Issuers;
import io.spike.nexus.issuer.SecretIds;
import io.spike.nexus.issuer.StoredIssuer;
import io.spike.nexus.tenant.Tenants;
import io.spike.store.log.LogPosition;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Vault's routes that enable an AppRole method and manage its roles and secret IDs. {@link IssuerLoginRoute} has the login. */
final class AppRoleRoutes {

  private static final Pattern METHOD = Pattern.compile("sys/auth/(?!.*/tune$)(.+?)/?");
  private static final Pattern ROLE = Pattern.compile("auth/(.+?)/role(?:/([^/]+)(/[a-z/-]+?)?)?/?");
  private static final String ROLE_VARIABLE = "role";

  @SuppressWarnings("StaticAssignmentOfThrowable") // a Failure is immutable and has no stack trace
  private static final Failure NOT_APP_ROLE = Failure
      .notFound("this is not an AppRole method; manage an issuer of JWTs with 'spike auth'");

  private final Issuers issuers;
  private final SecretIds secretIds;
  /** By HTTP method and the kind of path. */
  private final Map<String, Route<?>> routes = new HashMap<>();

  /** A request about an issuer, or about one of its roles if {@code role} is not empty. */
  private record Request(VaultRequest vault, String role) implements AutoCloseable {

    String tenant() {
      return vault.namespace();
    }

    String issuer() {
      return vault.path();
    }

    SecretIdsRequest selecting(String accessor) {
      return new SecretIdsRequest(tenant(), issuer(), role, accessor);
    }

    String required(String field) throws Failure {
      return vault.text(field).map(String::strip).filter(text -> !text.isEmpty())
          .orElseThrow(() -> Failure.badRequest("missing " + field));
    }

    @Override
    public void close() {
      vault.close();
    }
  }

  AppRoleRoutes(Issuers issuers, SecretIds secretIds) {
    this.issuers = issuers;
    this.secretIds = secretIds;
    addIssuerRoute("POST method", Operation.ISSUER_PUT, this::enable);
    addIssuerRoute("DELETE method", Operation.ISSUER_DELETE, this::disable);
    addIssuerRoute("LIST roles", Operation.ISSUER_GET, this::listRoles);
    addIssuerRoute("GET role", Operation.ISSUER_GET, this::readRole);
    addIssuerRoute("POST role", Operation.ISSUER_PUT, this::writeRole);
    addIssuerRoute("DELETE role", Operation.ISSUER_PUT,
        (call, request) -> changeRole(call, request, (issuer, _) -> issuer.withoutRole(request.role)));
    addIssuerRoute("POST role/role-id", Operation.ISSUER_PUT, this::writeRoleId);
    addSecretIdRoute("GET role/role-id", Operation.SECRET_ID_LIST, this::readRoleId);
    addSecretIdRoute("POST role/secret-id", Operation.SECRET_ID_CREATE, (call, request) -> create(call, request, ""));
    addSecretIdRoute("POST role/custom-secret-id", Operation.SECRET_ID_CREATE,
        (call, request) -> create(call, request, request.required("secret_id")));
    addSecretIdRoute("LIST role/secret-id", Operation.SECRET_ID_LIST, this::listAccessors);
    addSecretIdRoute("POST role/secret-id/lookup", Operation.SECRET_ID_LIST,
        (call, request) -> lookUp(call, request, "", request.required("secret_id")));
    addSecretIdRoute("POST role/secret-id-accessor/lookup", Operation.SECRET_ID_LIST,
        (call, request) -> lookUp(call, request, request.required("secret_id_accessor"), ""));
    addSecretIdRoute("POST role/secret-id/destroy", Operation.SECRET_ID_REVOKE,
        (call, request) -> destroy(call, request, "", request.required("secret_id")));
    addSecretIdRoute("POST role/secret-id-accessor/destroy", Operation.SECRET_ID_REVOKE,
        (call, request) -> destroy(call, request, request.required("secret_id_accessor"), ""));
  }

  private void addIssuerRoute(String key, Operation operation, Route.Handler<Request> handler) {
    add(key, operation, request -> IssuerNames.resource(request.tenant(), request.issuer()), handler);
  }

  private void addSecretIdRoute(String key, Operation operation, Route.Handler<Request> handler) {
    add(key, operation, request -> IssuerNames.secretIdsResource(request.tenant(), request.issuer(), request.role),
        handler);
  }

  private void add(String key, Operation operation, Function<Request, String> resource,
      Route.Handler<Request> handler) {
    routes.put(key, new Route<Request>(operation,
        (http, variables) -> new Request(VaultRequest.read(http, variables), variables.getOrDefault(ROLE_VARIABLE, "")),
        resource, handler).withFailureRenderer(AppRoleRoutes::renderFailure));
  }

  Optional<RouteMatch<?>> find(String httpMethod, String namespace, String path) {
    if (path.startsWith("sys/auth/")) {
      Matcher method = METHOD.matcher(path);
      return method.matches() ? match(httpMethod + " method", namespace, method.group(1), "") : Optional.empty();
    }
    Matcher role = path.startsWith("auth/") ? ROLE.matcher(path) : null;
    if (role == null || !role.matches()) {
      return Optional.empty();
    }
    return role.group(2) == null
        ? match(httpMethod + " roles", namespace, role.group(1), "")
        : match(httpMethod + " role" + Objects.requireNonNullElse(role.group(3), ""), namespace, role.group(1),
            role.group(2).toLowerCase(Locale.ROOT));
  }

  private Optional<RouteMatch<?>> match(String key, String namespace, String issuer, String role) {
    Route<?> route = routes.get(key);
    return route == null || !IssuerNames.isValidIssuerName(issuer)
        ? Optional.empty()
        : Optional.of(new RouteMatch<>(route,
            Map.of(VaultRequest.NAMESPACE, namespace, VaultRequest.PATH, issuer, ROLE_VARIABLE, role)));
  }

  /** Unlike a missing secret, a missing method or role is explained. */
  private static HttpResponse renderFailure(Failure failure) {
    return failure.code() == ErrorCode.API_NOT_FOUND && failure != Tenants.NOT_FOUND && failure != Tenants.NOT_CREATED
        ? VaultFailures.errors(404, String.valueOf(failure.message()))
        : VaultFailures.render(failure);
  }

  // ---- methods

  private HttpResponse enable(Call call, Request request) throws Exception {
    if (!request.required("type").equals(Issuer.APP_ROLE)) {
      throw Failure.badRequest("only the type approle can be enabled here: " + UnsupportedRoutes.METHODS_HELP);
    }
    // Vault's CLI sends all of these, mostly with their zero values.
    for (String name : List.of("description", "config", "options", "local", "seal_wrap", "external_entropy_access",
        "plugin_name")) {
      if (request.vault.field(name).filter(AppRoleRoutes::hasValue).isPresent()) {
        request.vault.warn(name + " is ignored: an AppRole method has no settings besides its roles");
      }
    }
    if (findIssuer(call, request).isPresent()) {
      throw Failure.badRequest("path is already in use at " + request.issuer() + "/");
    }
    return VaultEnvelope.emptySuccess(call, request.vault,
        issuers
            .put(call, Issuer.appRole(request.issuer(), request.tenant()), OptionalLong.of(0), /* isComplete= */ true)
            .position());
  }

  private static boolean hasValue(RawJson value) {
    return value.isObject()
        ? value.members().values().stream().anyMatch(AppRoleRoutes::hasValue)
        : !Set.of("", "null", "false", "0", "0s", "[]").contains(value.text());
  }

  private HttpResponse disable(Call call, Request request) throws Exception {
    Optional<Issuer> issuer = findIssuer(call, request);
    if (issuer.isEmpty()) {
      return VaultEnvelope.emptySuccess(call, request.vault, null);
    }
    return VaultEnvelope.emptySuccess(call, request.vault,
        issuers.delete(call, request.tenant(), requireAppRole(issuer.get()).name()));
  }

  private Optional<Issuer> findIssuer(Call call, Request request) throws Exception {
    return issuers.list(call, request.tenant()).value().stream()
        .filter(issuer -> issuer.name().equals(request.issuer())).findFirst();
  }

  private static Issuer requireAppRole(Issuer issuer) throws Failure {
    if (!issuer.isAppRole()) {
      throw NOT_APP_ROLE;
    }
    return issuer;
  }

  // ---- roles

  private HttpResponse listRoles(Call call, Request request) throws Exception {
    Result<Issuer> issuer = issuers.get(call, request.tenant(), request.issuer());
    return keys(call, request, issuer.position(),
        requireAppRole(issuer.value()).roles().stream().map(IssuerRole::name).toList());
  }

  private static HttpResponse keys(Call call, Request request, LogPosition position, List<String> keys) {
    return keys.isEmpty()
        ? VaultFailures.errors(404)
        : VaultEnvelope.data(call, request.vault, position, out -> AppRoleFields.writeList(out, "keys", keys));
  }

  private HttpResponse readRole(Call call, Request request) throws Exception {
    Result<Issuer> issuer = issuers.get(call, request.tenant(), request.issuer());
    return findRole(issuer.value(), request.role)
        .map(role -> VaultEnvelope.data(call, request.vault, issuer.position(),
            out -> AppRoleFields.write(out, role, issuers.withVaultFields(issuer.value()).vaultFields(role))))
        .orElseGet(() -> VaultFailures.errors(404));
  }

  private static Optional<IssuerRole> findRole(Issuer issuer, String name) throws Failure {
    return requireAppRole(issuer).roles().stream().filter(role -> role.name().equals(name)).findFirst();
  }

  private HttpResponse writeRole(Call call, Request request) throws Exception {
    return changeRole(call, request, (issuer, old) -> AppRoleFields.update(issuer,
        old.orElseGet(() -> AppRoleFields.newRole(issuer.definition(), request.role)), request.vault));
  }

  private HttpResponse writeRoleId(Call call, Request request) throws Exception {
    String roleId = request.required("role_id");
    return changeRole(call, request, (issuer, old) -> {
      IssuerRole role = old.orElseThrow(() -> Failure.notFound("there is no such role"));
      return issuer.withRole(role.withAppRole(role.appRoleOrDefaults().withRoleId(roleId)), issuer.vaultFields(role));
    });
  }

  /** An empty role does not exist. */
  @FunctionalInterface
  private interface RoleChange {
    StoredIssuer apply(StoredIssuer issuer, Optional<IssuerRole> old) throws Failure;
  }

  private HttpResponse changeRole(Call call, Request request, RoleChange change) throws Exception {
    Result<Issuer> written = issuers.update(call, request.tenant(), request.issuer(),
        issuer -> change.apply(issuer, findRole(issuer.definition(), request.role)));
    return VaultEnvelope.emptySuccess(call, request.vault, written.position());
  }

  // ---- secret IDs

  private HttpResponse readRoleId(Call call, Request request) throws Exception {
    Result<String> roleId = secretIds.roleId(call, request.selecting(""));
    return VaultEnvelope.data(call, request.vault, roleId.position(),
        out -> out.name("role_id").string(roleId.value()));
  }

  private HttpResponse create(Call call, Request request, String secretId) throws Exception {
    Result<CreateSecretIdResponse> created = secretIds.create(call,
        AppRoleFields.secretIdRequest(request.selecting(""), request.vault, secretId));
    return VaultEnvelope.data(call, request.vault, created.position(), out -> AppRoleFields
        .writeLimits(out.name("secret_id").string(created.value().secretId()), created.value().details()));
  }

  private HttpResponse listAccessors(Call call, Request request) throws Exception {
    Result<SecretIdsResponse> all = secretIds.list(call, request.selecting(""), "");
    return keys(call, request, all.position(),
        all.value().secretIds().stream().map(SecretIdDetails::accessor).toList());
  }

  private HttpResponse lookUp(Call call, Request request, String accessor, String secretId) throws Exception {
    Result<SecretIdsResponse> found = secretIds.list(call, request.selecting(accessor), secretId);
    if (found.value().secretIds().isEmpty()) {
      return unknownSecretId(call, request, accessor);
    }
    return VaultEnvelope.data(call, request.vault, found.position(),
        out -> AppRoleFields.write(out, found.value().secretIds().getFirst()));
  }

  private HttpResponse destroy(Call call, Request request, String accessor, String secretId) throws Exception {
    Result<Boolean> revoked = secretIds.revoke(call, request.selecting(accessor), secretId);
    return revoked.value()
        ? VaultEnvelope.emptySuccess(call, request.vault, revoked.position())
        : unknownSecretId(call, request, accessor);
  }

  /** As in Vault, only an unknown accessor is an error. */
  private static HttpResponse unknownSecretId(Call call, Request request, String accessor) throws Failure {
    if (!accessor.isEmpty()) {
      throw Failure.notFound("failed to find accessor entry for secret_id_accessor");
    }
    return VaultEnvelope.emptySuccess(call, request.vault, null);
  }
}
