package io.spike.rotator;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** A target as the controller's operator has configured it. A rule can only name one that lists its secret. */
sealed interface TargetConfig {

  /** The paths of the secrets that may use it. */
  Set<String> paths();

  /** The path of the secret with the administrator's credential; empty for none. */
  String admin();

  /**
   * @param testUrl the application's own route; empty for none
   * @param symbols whether passwords get a symbol even if the server does not report that it needs one
   * @param usersByPath one user, or two that alternate
   */
  record OfDatabase(Database database, String url, String testUrl, DatabaseUrl.Cleartext cleartext, boolean symbols,
      String admin, Map<String, List<String>> usersByPath) implements TargetConfig {

    DatabaseUrl directRoute() {
      return new DatabaseUrl(url, cleartext);
    }

    /** The direct route, then the application's if it differs. */
    List<DatabaseUrl> routes() {
      return Stream.of(url, testUrl).filter(text -> !text.isEmpty()).distinct()
          .map(text -> new DatabaseUrl(text, cleartext)).toList();
    }

    /** Whether applications connect to another server, whose clients the database cannot see. */
    boolean hasProxy() {
      return !proxies().isEmpty();
    }

    /** The hosts of {@code testUrl} that {@code url} does not list. */
    List<DatabaseUrl> proxies() {
      return routes().getLast().splitByHost().stream().filter(host -> !directRoute().hosts().contains(host.servers()))
          .toList();
    }

    @Override
    public Set<String> paths() {
      return usersByPath.keySet();
    }
  }

  /** @param timeout for each step */
  record OfProgram(List<String> command, Duration timeout, String admin, Set<String> paths) implements TargetConfig {}
}
