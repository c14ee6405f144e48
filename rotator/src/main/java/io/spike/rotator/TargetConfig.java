package io.spike.rotator;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** A target as the controller's operator has configured it. A rule can only name one that lists its secret. */
sealed interface TargetConfig {

  /** The paths of the secrets that may use it. */
  Set<String> paths();

  /** The path of the secret with the administrator's credential; empty for none. */
  String admin();

  /** @param usersByPath one user, or two that alternate */
  record OfDatabase(Database database, String url, String admin, Map<String, List<String>> usersByPath)
      implements
        TargetConfig {

    @Override
    public Set<String> paths() {
      return usersByPath.keySet();
    }
  }

  /** @param timeout for each step */
  record OfProgram(List<String> command, Duration timeout, String admin, Set<String> paths) implements TargetConfig {}
}
