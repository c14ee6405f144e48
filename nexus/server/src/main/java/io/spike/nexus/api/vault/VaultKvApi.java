package io.spike.nexus.api.vault;

import io.spike.api.Consistency;
import io.spike.api.Headers;
import io.spike.api.Position;
import io.spike.nexus.access.Operation;
import io.spike.nexus.auth.AuthenticatorChain;
import io.spike.nexus.auth.JwtSvids;
import io.spike.nexus.auth.Logins;
import io.spike.nexus.auth.LoopbackLogins;
import io.spike.nexus.call.Failure;
import io.spike.nexus.call.ReadMode;
import io.spike.nexus.cluster.NodeState;
import io.spike.nexus.http.Api;
import io.spike.nexus.http.HttpRequest;
import io.spike.nexus.http.HttpResponse;
import io.spike.nexus.http.PathTable;
import io.spike.nexus.http.ResponseContext;
import io.spike.nexus.http.Route;
import io.spike.nexus.http.RouteMatch;
import io.spike.nexus.issuer.Issuers;
import io.spike.nexus.issuer.SecretIds;
import io.spike.nexus.mount.MountResolver;
import io.spike.nexus.mount.MountRules;
import io.spike.nexus.secret.SecretService;
import io.spike.nexus.token.TokenAccessors;
import io.spike.nexus.token.Tokens;
import io.spike.store.tenant.TenantPath;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;

/**
 * Vault's KV and transit APIs, for unmodified clients. A namespace is a tenant, and every KV mount but {@code secret/} is an
 * alias for a folder in it. Order of checks: node readiness, namespace, path, method, and then the caller, as in every
 * API.
 */
public final class VaultKvApi implements Api {

  private static final Pattern DOT_SEGMENT = Pattern.compile("(?:^|/)(?:\\.|%2[eE]){1,2}(?:/|\\z)");
  private static final Pattern OUTER_SLASHES = Pattern.compile("^/+|/+$");
  private static final String ROOT = "/v1/";
  /** Go SPIKE's SDK uses this path and expects Go SPIKE's unknown-route response. */
  private static final String SPIKE_SDK_PATH = "/v1/auth/initialization";
  private static final Set<String> UNAUTHENTICATED_PATHS = Set.of("sys/health", "sys/seal-status", "sys/leader",
      "sys/init");
  private static final Set<String> ROUTE_SEGMENTS = Set.of("secret", "sys", "auth", "transit", "data", "metadata",
      "subkeys",
      "delete", "undelete", "destroy", "config", "keys", "encrypt", "decrypt", "rewrap", "datakey", "random");
  private static final String NAMESPACE_HEADER = "X-Vault-Namespace";
  private static final String WRAP_TTL_HEADER = "X-Vault-Wrap-TTL";
  private static final Set<String> TRUE_VALUES = Set.of("1", "t", "T", "TRUE", "true", "True");
  private static final Set<String> FALSE_VALUES = Set.of("0", "f", "F", "FALSE", "false", "False", "");

  private final PathTable<Map<String, Route<?>>> routes;
  private final AuthenticatorChain authenticator;
  private final IssuerLoginRoute issuerLogin;
  private final OidcLoginRoutes oidcLogin;
  private final AppRoleRoutes appRoles;
  private final AuthMethodRoutes authMethods;
  private final ExternalSecretsWebhook webhook;
  private final MountResolver aliases;
  private final KvVersionOneRoutes kvVersionOne;
  /** The first path segments after {@code /v1/} that belong to the main (non-Vault) API. */
  private final Set<String> nativeApiSegments;

  public VaultKvApi(NodeState node, SecretService secrets, Tokens tokens, TokenAccessors accessors, JwtSvids svids,
      Logins logins, LoopbackLogins loopbackLogins,
      Issuers issuers, SecretIds secretIds, AuthenticatorChain authenticator, MountResolver aliases, TransitApi transit,
      Set<String> nativeApiSegments) {
    VaultIndexCheck index = new VaultIndexCheck(node);
    Map<String, Map<String, Route<?>>> all = new HashMap<>();
    SecretRoutes.of(secrets, index).forEach((path, route) -> all.put(MountRoutes.DEFAULT_MOUNT + path, route));
    MetadataRoutes.of(secrets, index)
        .forEach((path, route) -> all.put(MountRoutes.DEFAULT_MOUNT + path, route));
    all.putAll(transit.routes());
    all.putAll(MountRoutes.of(aliases, transit));
    this.authMethods = new AuthMethodRoutes(issuers);
    all.putAll(authMethods.routes());
    all.putAll(StatusRoutes.of(node));
    all.putAll(CapabilityRoutes.of(node, aliases));
    all.putAll(LoginRoutes.of(tokens, accessors, svids));
    this.authenticator = authenticator;
    this.issuerLogin = new IssuerLoginRoute(logins, svids, tokens);
    this.oidcLogin = new OidcLoginRoutes(logins, loopbackLogins);
    this.appRoles = new AppRoleRoutes(issuers, secretIds);
    this.routes = new PathTable<>(all);
    this.webhook = new ExternalSecretsWebhook(secrets, index);
    this.aliases = aliases;
    this.kvVersionOne = new KvVersionOneRoutes(secrets, index);
    this.nativeApiSegments = Set.copyOf(nativeApiSegments);
  }

  /**
   * Claims every two-segment path that no other API has, because Vault's clients may request engines that do not exist
   * here.
   */
  @Override
  public boolean handlesPath(String path) {
    if (!path.startsWith(ROOT) || path.equals(SPIKE_SDK_PATH)) {
      return ExternalSecretsWebhook.handlesPath(path);
    }
    int slash = path.indexOf('/', ROOT.length());
    return slash > 0 && !nativeApiSegments.contains(path.substring(ROOT.length(), slash));
  }

  /** Also claims a list of a single segment, which is the root of a KV version 1 mount. */
  @Override
  public boolean handles(HttpRequest request) {
    try {
      return handlesPath(request.path())
          || (handlesPath(request.path() + "/") && Set.of("LIST", "SCAN").contains(method(request)));
    } catch (Failure _) {
      return false;
    }
  }

  @Override
  public RouteMatch<?> find(HttpRequest request, Optional<Failure> notReady) throws Failure {
    NamespacedPath address = parseNamespacedPath(request, notReady.isEmpty());
    String path = address.path();
    String namespace = address.namespace();
    boolean isValidNamespace = namespace.isEmpty() || TenantPath.NAME.matcher(namespace).matches();
    if (!isValidNamespace && path.equals(sentPath(request))) {
      throw VaultFailures.NAMESPACE_NOT_FOUND;
    }
    if (isRelative(path)) {
      throw Failure.badRequest("relative paths not supported");
    }
    if (request.header(WRAP_TTL_HEADER).isPresent()) {
      throw Failure.badRequest("response wrapping is not supported: omit the " + WRAP_TTL_HEADER + " header");
    }
    if (ExternalSecretsWebhook.handlesPath(request.path())) {
      requireReady(notReady);
      return webhook.find(request, namespace);
    }
    if (!isValidNamespace || needsAlias(request, address)) {
      requireReady(notReady);
      return matchAliasPath(request, isValidNamespace);
    }
    String sent = sentPath(request);
    boolean wantsBuiltIn = path.startsWith(MountRoutes.DEFAULT_MOUNT)
        && request.header(Headers.KV_VERSION).equals(Optional.of("2"));
    if (notReady.isPresent() || wantsBuiltIn || sent.startsWith("sys/") || sent.startsWith("auth/")) {
      return matchBuiltIn(request, address, notReady);
    }
    // With a namespace in the path, there is none in the header.
    AliasOverride override = new AliasOverride(aliases, sent.equals(path)
        ? List.of(address)
        : List.of(new NamespacedPath(authenticator.restrictedTenant(request), sent), address));
    Optional<NamespacedPath> taken = override.find();
    return taken.isEmpty()
        ? override.confirmAbsence(matchBuiltIn(request, address, notReady))
        : new RouteMatch<>(UnsupportedRoutes.route(sent), Map.of(),
            (caller, deadline) -> matchAlias(request, override.resolve(taken.get(), caller, deadline)));
  }

  private RouteMatch<?> matchBuiltIn(HttpRequest request, NamespacedPath address, Optional<Failure> notReady)
      throws Failure {
    String path = address.path();
    String namespace = address.namespace();
    Optional<RouteMatch<?>> login = method(request).equals("POST")
        ? issuerLogin.find(namespace, path)
        : Optional.empty();
    if (login.isPresent()) {
      return login.get();
    }
    Optional<RouteMatch<?>> appRole = appRoles.find(method(request), namespace, path);
    if (appRole.isPresent()) {
      return appRole.get();
    }
    Optional<RouteMatch<?>> oidc = oidcLogin.find(method(request), namespace, path);
    if (oidc.isPresent()) {
      return oidc.get();
    }
    Optional<RouteMatch<?>> authMethod = authMethods.find(method(request), namespace, path);
    return authMethod.isPresent() ? authMethod.get() : match(request, address, notReady);
  }

  private static boolean isRelative(String path) {
    return (path.indexOf('.') >= 0 || path.indexOf('%') >= 0) && DOT_SEGMENT.matcher(path).find();
  }

  private static boolean needsAlias(HttpRequest request, NamespacedPath address) {
    return !ExternalSecretsWebhook.handlesPath(request.path())
        && !isBuiltIn(address.path());
  }

  /** Whether a path without its namespace needs no alias. */
  static boolean isBuiltIn(String path) {
    return MountRules.BUILT_IN_MOUNTS.contains(firstSegment(path)) || TransitApi.handlesPath(path);
  }

  /** @param isValidNamespace false if the path, unless an alias takes it, begins with a namespace that cannot exist */
  private RouteMatch<?> matchAliasPath(HttpRequest request, boolean isValidNamespace) {
    String path = sentPath(request);
    Route<?> unknown = UnsupportedRoutes.route(path);
    return new RouteMatch<>(unknown, Map.of(), (caller, deadline) -> {
      Optional<MountResolver.ResolvedAlias> found = aliases.resolve(caller, namespace(request), path, deadline);
      if (found.isPresent()) {
        return matchAlias(request, found.get());
      }
      // While the tenant is sealed, an alias may have the path, and some clients delete their copy on 404.
      if (!isValidNamespace && (!TenantPath.NAME.matcher(namespace(request)).matches()
          || aliases.mayKnowState(caller, namespace(request)))) {
        throw VaultFailures.NAMESPACE_NOT_FOUND;
      }
      return new RouteMatch<>(unknown, Map.of(VaultRequest.NAMESPACE, caller.restrictedTenant()));
    });
  }

  private RouteMatch<?> matchAlias(HttpRequest request, MountResolver.ResolvedAlias alias) throws Failure {
    String rest = alias.remainingPath();
    return AliasPaths.moveTo(alias, switch (alias.mount().type()) {
      case KV1 -> kvVersionOne.match(method(request), alias.tenant(), rest);
      case KV2 ->
        match(request, new NamespacedPath(alias.tenant(), MountRoutes.DEFAULT_MOUNT + rest), Optional.empty());
      case TRANSIT -> match(request, new NamespacedPath(alias.tenant(), TransitApi.MOUNT + rest), Optional.empty());
    });
  }

  private RouteMatch<?> match(HttpRequest request, NamespacedPath address, Optional<Failure> notReady) throws Failure {
    String path = address.path();
    Optional<PathTable.Found<Map<String, Route<?>>>> found = isFolder(path) && method(request).equals("GET")
        ? Optional.empty()
        : routes.find(path);
    Route<?> route = found.isEmpty() ? null : found.get().value().get(method(request));
    if (found.isEmpty() || route == null) {
      requireReady(notReady);
      if (found.isPresent() && !InvalidKvPathRoutes.isRoot(path)) {
        throw VaultFailures.UNSUPPORTED;
      }
      Route<?> fallbackRoute = path.startsWith(MountRoutes.DEFAULT_MOUNT)
          ? InvalidKvPathRoutes.route(request, path)
          : UnsupportedRoutes.route(path);
      return toMatch(path, fallbackRoute, Map.of(VaultRequest.NAMESPACE, address.namespace()));
    }
    Map<String, String> variables = new HashMap<>(found.get().variables());
    variables.put(VaultRequest.NAMESPACE, address.namespace());
    return toMatch(path, route, variables);
  }

  /** A folder is not a secret, and clients expect 404 when they read one. */
  private static boolean isFolder(String path) {
    return path.startsWith(MountRoutes.DEFAULT_MOUNT + "data/") && path.endsWith("/");
  }

  /** Status and login paths need no prior authentication. */
  private static RouteMatch<?> toMatch(String path, Route<?> route, Map<String, String> variables) {
    Route<?> chosen = UNAUTHENTICATED_PATHS.contains(path) || LoginRoutes.isLogin(path)
        ? route.withoutAuthentication()
        : route;
    return new RouteMatch<>(chosen, variables);
  }

  private static String sentPath(HttpRequest request) {
    return request.path().startsWith(ROOT) ? request.path().substring(ROOT.length()) : request.path();
  }

  /**
   * A caller confined to a tenant need not name it.
   *
   * @param canReadTokens whether this node has the keys to determine that tenant
   */
  private NamespacedPath parseNamespacedPath(HttpRequest request, boolean canReadTokens) throws Failure {
    boolean isWebhook = ExternalSecretsWebhook.handlesPath(request.path());
    String path = sentPath(request);
    String namespace = isWebhook ? ExternalSecretsWebhook.tenant(request) : namespace(request);
    String firstSegment = firstSegment(path);
    if (!isWebhook && !isBuiltIn(path)
        && isBuiltIn(path.substring(Math.min(path.length(), firstSegment.length() + 1)))) {
      path = path.substring(firstSegment.length() + 1);
      namespace = namespace.isEmpty() ? firstSegment : namespace + "/" + firstSegment;
    }
    return new NamespacedPath(
        namespace.isEmpty() && canReadTokens ? authenticator.restrictedTenant(request) : namespace, path);
  }

  @Override
  public boolean acceptsTokens() {
    return true;
  }

  /** Vault's request IDs are UUIDs. */
  @Override
  public String newRequestId() {
    return UUID.randomUUID().toString();
  }

  /** A sealed node reports that before any other error. */
  private static void requireReady(Optional<Failure> notReady) throws Failure {
    if (notReady.isPresent()) {
      throw notReady.get();
    }
  }

  private static String firstSegment(String path) {
    int slash = path.indexOf('/');
    return slash < 0 ? path : path.substring(0, slash);
  }

  /** The namespace in the header; empty for none. */
  static String namespace(HttpRequest request) {
    String name = request.header(NAMESPACE_HEADER).map(value -> OUTER_SLASHES.matcher(value.strip()).replaceAll(""))
        .orElse("");
    return name.equals("root") ? "" : name;
  }

  /** PUT and POST are equivalent, and a query parameter can request a list. */
  private static String method(HttpRequest request) throws Failure {
    String method = request.method().toUpperCase(Locale.ROOT);
    if (method.equals("PUT")) {
      return "POST";
    }
    if (!method.equals("GET")) {
      return method;
    }
    boolean list = booleanQuery(request, "list");
    boolean scan = booleanQuery(request, "scan");
    if (list && scan) {
      throw Failure.badRequest("list and scan cannot be combined");
    }
    return list ? "LIST" : scan ? "SCAN" : method;
  }

  /** A boolean in the query, as Go reads it; false if absent or empty. */
  static boolean booleanQuery(HttpRequest request, String name) throws Failure {
    String sent = request.query(name).orElse("");
    if (!TRUE_VALUES.contains(sent) && !FALSE_VALUES.contains(sent)) {
      throw Failure.badRequest(name + " must be true or false");
    }
    return TRUE_VALUES.contains(sent);
  }

  /**
   * Reads are always current, regardless of another API's headers; see {@link VaultIndexCheck}. Resolving an alias has already
   * caught this node up, so such a read needs no second round trip.
   */
  @Override
  public ReadMode readMode(Operation operation, HttpRequest request) throws Failure {
    return needsAlias(request, parseNamespacedPath(request, false))
        ? new ReadMode(Consistency.LOCAL, null)
        : ReadMode.DEFAULT;
  }

  @Override
  public HttpResponse renderFailure(Failure failure) {
    return VaultFailures.render(failure);
  }

  /** Omits secret names. */
  @Override
  public String auditTarget(HttpRequest request) {
    if (ExternalSecretsWebhook.handlesPath(request.path())) {
      return "/secrets";
    }
    String[] parts = request.path().split("/", 5);
    // In KV version 1, a secret's name follows the mount directly.
    boolean isRoute = parts.length > 3
        && (parts[2].equals("sys") || parts[2].equals("auth") || ROUTE_SEGMENTS.contains(parts[3]));
    return String.join("/", Arrays.copyOf(parts, Math.min(parts.length, isRoute ? 4 : 3)));
  }

  @Override
  public void addHeaders(HttpResponse response, ResponseContext origin, BiConsumer<String, String> add) {
    add.accept(VaultIndexCheck.HEADER,
        new Position(origin.position().clusterEpoch(), origin.position().sequence()).toString());
    add.accept(Headers.REQUEST_ID, origin.requestId());
    add.accept("Strict-Transport-Security", "max-age=31536000; includeSubDomains");
    String warning = response.message();
    if (warning != null && response.error() == null) {
      add.accept(Headers.MESSAGE, warning);
    }
    if (response.status() == 503) {
      add.accept("Retry-After", "1");
    }
  }
}
