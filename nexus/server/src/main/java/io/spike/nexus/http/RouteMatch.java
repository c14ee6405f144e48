package io.spike.nexus.http;

import io.spike.nexus.access.Principal;
import java.time.Instant;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A matched route, with the values of its path variables by name.
 *
 * @param resolver selects the final match if that depends on stored state; null if this one is final
 */
public record RouteMatch<Q>(Route<Q> route, Map<String, String> variables, @Nullable Resolver resolver) {

  /** Completes routing after the caller is authenticated. May block. */
  @FunctionalInterface
  public interface Resolver {
    RouteMatch<?> resolve(Principal caller, Instant deadline) throws Exception;
  }

  public RouteMatch(Route<Q> route, Map<String, String> variables) {
    this(route, variables, null);
  }

  public RouteMatch(Route<Q> route) {
    this(route, Map.of());
  }
}
