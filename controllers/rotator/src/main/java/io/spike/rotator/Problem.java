package io.spike.rotator;

import java.util.List;

/**
 * A mistake in a database's set-up.
 *
 * @param repair statements for the database's owner; empty if the description has the next step
 */
record Problem(String description, List<String> repair) {

  Problem(String description, String... repair) {
    this(description, List.of(repair));
  }
}
