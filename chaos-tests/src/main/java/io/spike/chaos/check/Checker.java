package io.spike.chaos.check;

import io.spike.chaos.history.History;
import java.io.IOException;
import java.util.List;

/** Checks one property of the history that a fault test recorded. */
@FunctionalInterface
public interface Checker {

  /** Describes each violation; empty if there is none. */
  List<String> check(History history) throws IOException, InterruptedException;
}
