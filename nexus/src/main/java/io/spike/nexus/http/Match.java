package io.spike.nexus.http;

import java.util.Map;

/**
 * A matched route.
 *
 * @param variables the values of the path pattern's variables, by name
 */
public record Match<Q>(Route<Q> route, Map<String, String> variables) {

  /** A match without path variables. */
  public Match(Route<Q> route) {
    this(route, Map.of());
  }
}
