package io.spike.nexus.api.spike;

import io.spike.api.ErrorCode;
import io.spike.api.Routes;
import io.spike.api.wire.EmptyCodecs;
import io.spike.nexus.access.Operation;
import io.spike.nexus.http.Match;
import io.spike.nexus.http.Route;
import java.util.function.Function;

/**
 * Where SPIKE's face serves a route.
 *
 * @param method GET or POST
 * @param path of the URL
 * @param action the first value of the query parameter {@code action}, empty where there is none
 * @param octets whether the body is sent as {@code application/octet-stream}, and means something by that
 * @param match what a request there asks for
 */
public record SpikeRoute(String method, String path, String action, boolean octets, Match<?> match) {

  private static final String GET = "GET";
  private static final String POST = "POST";

  static SpikeRoute get(String path, Route<?> route) {
    return new SpikeRoute(GET, path, Routes.ACTION_NONE, false, new Match<>(route));
  }

  static SpikeRoute post(String path, Route<?> route) {
    return post(path, Routes.ACTION_NONE, route);
  }

  static SpikeRoute post(String path, String action, Route<?> route) {
    return new SpikeRoute(POST, path, action, false, new Match<>(route));
  }

  /** What is authorized and recorded there. */
  public Operation operation() {
    return match.route().operation();
  }

  /** For bodies that are bytes as they are. */
  static SpikeRoute octets(String path, Route<?> route) {
    return new SpikeRoute(POST, path, Routes.ACTION_NONE, true, new Match<>(route));
  }

  /**
   * A request that is JSON.
   *
   * @param parser throws where Go's decoder would
   * @param resource what the caller is judged by
   * @param failed the body that goes with a code
   */
  static <Q> Route<Q> json(Operation operation, Route.Parser<Q> parser, Function<Q, String> resource,
      Route.Handler<Q> handler, Function<ErrorCode, byte[]> failed) {
    return new Route<>(operation, Route.body(parser), resource, handler).failing(Responses.failing(failed));
  }

  /** A request that says nothing: an empty JSON object at most. */
  static Route<Boolean> empty(Operation operation, String resource, Route.Handler<Boolean> handler,
      Function<ErrorCode, byte[]> failed) {
    return json(operation, body -> {
      EmptyCodecs.checkRequest(body);
      return true;
    }, _ -> resource, handler, failed);
  }

  /** A request that every node answers, whatever its body. */
  static Route<Boolean> bare(Operation operation, String resource, Route.Handler<Boolean> handler) {
    return json(operation, body -> body.length == 0, _ -> resource, handler, Responses::empty).inEveryState();
  }
}
