package io.spike.chaos.check;

import io.spike.chaos.history.Event.Replica;
import io.spike.chaos.history.Event.StoredVersion;
import io.spike.chaos.history.History;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Checks that all nodes end with the same log, and serve the latest version of each register (a secret that the clients
 * read and write concurrently) from their own copy.
 */
public final class ConvergenceChecker implements Checker {

  @Override
  public List<String> check(History history) {
    Map<String, Map<String, String>> latestData = new TreeMap<>();
    history.eventsOfType(StoredVersion.class).sorted(Comparator.comparingLong(StoredVersion::version))
        .forEach(version -> latestData.put(version.key(), version.data()));
    List<Replica> replicas = history.eventsOfType(Replica.class).toList();
    List<String> violations = new ArrayList<>();
    for (Replica replica : replicas) {
      Replica first = replicas.getFirst();
      if (!replica.treeHead().equals(first.treeHead())) {
        violations.add("%s has the tree head '%s', and %s '%s'".formatted(replica.node(), replica.treeHead(),
            first.node(), first.treeHead()));
      }
      if (!replica.registers().equals(latestData)) {
        violations.add("%s serves %s instead of %s".formatted(replica.node(), replica.registers(), latestData));
      }
    }
    return violations;
  }
}
