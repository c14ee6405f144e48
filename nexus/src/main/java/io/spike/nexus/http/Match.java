package io.spike.nexus.http;

import java.util.Map;

/** A matched route, with the values of its path variables by name. */
public record Match<Q>(Route<Q> route, Map<String, String> variables) {

  public Match(Route<Q> route) {
    this(route, Map.of());
  }
}
