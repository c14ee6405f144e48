package io.spike.nexus.api.spike;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.spike.api.ErrorCause;
import io.spike.api.Headers;
import io.spike.api.Reason;
import io.spike.api.Routes;
import io.spike.nexus.call.Failure;
import io.spike.nexus.http.Api;
import io.spike.nexus.http.HttpRequest;
import io.spike.nexus.http.HttpResponse;
import io.spike.nexus.http.PathTable;
import io.spike.nexus.http.ResponseContext;
import io.spike.nexus.http.RouteMatch;
import java.net.URLEncoder;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Routes requests of the main HTTP API: the routes of the original Go SPIKE, response for response, plus this server's
 * own ("native") routes in the same format. Order of checks: an unknown method is 400; a node that is not ready returns
 * 503 for every path, known or not; only then is the path looked up.
 */
public final class SpikeApi implements Api {

  private static final String POST = "POST";
  private static final String OCTETS = "application/octet-stream";
  /** The maximum length of a method, path or action echoed in a response. */
  private static final int MAX_ECHOED_LENGTH = 100;

  private final List<SpikeRoute<?>> allRoutes;
  private final PathTable<List<SpikeRoute<?>>> table;
  private final boolean onTokenListener;

  public SpikeApi(List<SpikeRoute<?>> routes) {
    this(routes, false);
  }

  private SpikeApi(List<SpikeRoute<?>> routes, boolean onTokenListener) {
    this.onTokenListener = onTokenListener;
    this.allRoutes = List.copyOf(routes);
    Map<String, List<SpikeRoute<?>>> byPath = new HashMap<>();
    for (SpikeRoute<?> route : allRoutes) {
      List<SpikeRoute<?>> candidates = byPath.computeIfAbsent(route.path(), _ -> new ArrayList<>());
      if (candidates.stream()
          .anyMatch(other -> serves(other, route.method(), route.action(), route.requiresOctetStream()))) {
        throw new IllegalArgumentException(route.method() + " " + route.path() + " is registered twice");
      }
      candidates.add(route);
    }
    this.table = new PathTable<>(byPath);
  }

  /** The same routes for the token listener, the port for clients without a certificate. */
  public SpikeApi forTokenListener() {
    return new SpikeApi(allRoutes, true);
  }

  @Override
  public boolean acceptsTokens() {
    return onTokenListener;
  }

  /** All routes, unordered. */
  public List<SpikeRoute<?>> routes() {
    return allRoutes;
  }

  /** The first path segments after {@code /v1/}. */
  public Set<String> topLevelPathSegments() {
    return allRoutes.stream().map(route -> route.path().split("/")).filter(parts -> parts.length > 2)
        .map(parts -> parts[2]).collect(Collectors.toSet());
  }

  @Override
  public boolean handlesPath(String path) {
    return true;
  }

  @Override
  public RouteMatch<?> find(HttpRequest request, Optional<Failure> notReady) throws Failure {
    RouteMatch<?> match = match(request);
    if (match != null && match.route().isServedIfNotReady()) {
      return match;
    }
    if (match == null && !POST.equals(request.method())) {
      throw Failure.badRequest(describe(request) + " is not a known route: the method must be POST");
    }
    if (notReady.isPresent()) {
      throw notReady.get();
    }
    if (match == null) {
      throw Failure.badRequest("unknown route " + describe(request)).because(ErrorCause.UNKNOWN_ROUTE);
    }
    return match;
  }

  private @Nullable RouteMatch<?> match(HttpRequest request) throws Failure {
    Optional<PathTable.Found<List<SpikeRoute<?>>>> candidates = table.find(request.path());
    if (candidates.isEmpty()) {
      return null;
    }
    // Go SPIKE requires an exact match, without parameters.
    boolean isOctetStream = request.header("Content-Type").filter(OCTETS::equals).isPresent();
    String action = action(request);
    RouteMatch<?> match = null;
    for (SpikeRoute<?> route : candidates.get().value()) {
      // Most routes ignore the content type.
      if (serves(route, request.method(), action, isOctetStream)) {
        return new RouteMatch<>(route.route());
      }
      match = serves(route, request.method(), action, false) ? new RouteMatch<>(route.route()) : match;
    }
    return match;
  }

  private static boolean serves(SpikeRoute<?> route, String method, String action, boolean isOctetStream) {
    return route.requiresOctetStream() == isOctetStream && route.action().equals(action)
        && route.method().equals(method);
  }

  private static String action(HttpRequest request) {
    return request.query(Routes.ACTION).orElse("");
  }

  private String describe(HttpRequest request) {
    return truncate(request.method()) + " " + auditTarget(request);
  }

  @Override
  public String auditTarget(HttpRequest request) {
    return Routes.withAction(truncate(request.path()), truncate(action(request)));
  }

  private static String truncate(String text) {
    return text.length() <= MAX_ECHOED_LENGTH ? text : text.substring(0, MAX_ECHOED_LENGTH) + "...";
  }

  @Override
  public HttpResponse renderFailure(Failure failure) {
    return Responses.renderFailure(failure);
  }

  @Override
  public void addHeaders(HttpResponse response, ResponseContext origin, BiConsumer<String, String> add) {
    add.accept(Headers.NODE, origin.node());
    add.accept(Headers.REQUEST_ID, origin.requestId());
    // These name the API ports, which a client without a certificate cannot use.
    if (!onTokenListener) {
      origin.leader().ifPresent(leader -> add.accept(Headers.LEADER, leader.toString()));
      if (!origin.members().isEmpty()) {
        add.accept(Headers.MEMBERS, origin.members());
      }
    }
    add.accept(Headers.POSITION, origin.position().toString());
    Reason reason = response.reason();
    if (reason != null) {
      add.accept(Headers.REASON, reason.wire());
    }
    String message = response.message();
    if (message != null) {
      add.accept(Headers.MESSAGE, message);
    }
    Failure failure = response.failure();
    if (failure != null) {
      add.accept(Headers.CAUSE, failure.errorCause().wire());
      failure.currentVersion().ifPresent(version -> add.accept(Headers.CURRENT_VERSION, Long.toString(version)));
      failure.similarPath().ifPresent(path -> add.accept(Headers.NEIGHBOUR, URLEncoder.encode(path, UTF_8)));
    }
  }
}
