package io.spike.raft.model;

import java.util.Set;

/** The voting members by peer ID; {@code previous} is empty unless the configuration is joint. */
public record Voters(Set<String> current, Set<String> previous) {

  /** Whether {@code some} are a majority of each set. */
  public boolean majority(Set<String> some) {
    return majority(current, some) && (previous.isEmpty() || majority(previous, some));
  }

  private static boolean majority(Set<String> all, Set<String> some) {
    return 2 * all.stream().filter(some::contains).count() > all.size();
  }
}
