package io.spike.nexus.comparison;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The outcome of comparing the replicas' hashes ("votes") of the same data. Only a majority of all members decides. */
sealed interface Verdict {

  /** A majority of all members agrees, and this node does not contradict it; the {@code dissenters} nodes do. */
  record Agreed(Set<String> dissenters) implements Verdict {}

  /** A majority of {@code majoritySize} members agrees, and this node's data differs or is unreadable. */
  record Minority(int size) implements Verdict {}

  /**
   * Votes differ, and none has a majority.
   *
   * @param sides groups of nodes that agree; each node with unreadable data is its own group
   */
  record Disputed(List<Set<String>> sides) implements Verdict {}

  /** Too few votes so far, and none conflict. */
  record Open() implements Verdict {}

  /**
   * Evaluates the votes.
   *
   * @param members the cluster size, including nodes that have not voted
   * @param votes by node; missing ones may still arrive
   */
  static Verdict of(int members, String self, Map<String, Vote> votes) {
    Map<String, Set<String>> groups = new HashMap<>();
    Set<String> broken = new HashSet<>();
    votes.forEach((node, vote) -> {
      switch (vote) {
        case Vote.Holds(String hash) -> groups.computeIfAbsent(hash, _ -> new HashSet<>()).add(node);
        case Vote.Broken _ -> broken.add(node);
        case Vote.Abstains _ -> {
        }
      }
    });
    for (Set<String> group : groups.values()) {
      if (group.size() > members / 2) {
        return majority(group, groups, broken, self);
      }
    }
    if (groups.size() > 1 || !broken.isEmpty()) {
      List<Set<String>> sides = new ArrayList<>(groups.values());
      broken.forEach(node -> sides.add(Set.of(node)));
      return new Disputed(sides);
    }
    return new Open();
  }

  private static Verdict majority(Set<String> group, Map<String, Set<String>> groups, Set<String> broken, String self) {
    Set<String> dissenters = new HashSet<>(broken);
    groups.values().stream().filter(other -> other != group).forEach(dissenters::addAll);
    return dissenters.contains(self) ? new Minority(group.size()) : new Agreed(Set.copyOf(dissenters));
  }
}
