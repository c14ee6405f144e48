package io.spike.nexus.inspect.exposure;

import java.util.HashSet;
import java.util.Set;

/** Counts the secrets that a result leaves out because only ordinary settings match. Not thread-safe. */
final class SettingMatches {

  private final Set<String> matched = new HashSet<>();
  private final Set<String> listed = new HashSet<>();

  void add(String path) {
    matched.add(path);
  }

  boolean contains(String path) {
    return matched.contains(path);
  }

  /** The result has this secret for another reason. */
  void exclude(String path) {
    listed.add(path);
  }

  int count() {
    return (int) matched.stream().filter(path -> !listed.contains(path)).count();
  }
}
