package io.spike.bench;

import java.io.IOException;

/** Sends JSON POST requests to a node. Implementations differ in how they manage connections. */
@FunctionalInterface
interface JsonPoster {

  /**
   * Posts JSON and waits for the response.
   *
   * @param target path and query
   * @return the body of a 200 response, possibly preceded by its headers
   * @throws IOException for any other response, or none
   */
  byte[] post(String target, byte[] body) throws IOException, BenchException;
}
