package io.spike.nexus.comparison;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The outcome of comparing the replicas' hashes ("votes") of the same data. Only a majority of all members decides. */
sealed interface ComparisonVerdict {

  /** A majority of all members agrees, and this node does not contradict it; the {@code dissenters} nodes do. */
  record Agreed(Set<String> dissenters) implements ComparisonVerdict {}

  /** A majority of {@code majoritySize} members agrees, and this node's data differs or is unreadable. */
  record Outvoted(int majoritySize) implements ComparisonVerdict {}

  /**
   * Votes differ, and none has a majority.
   *
   * @param sides groups of nodes that agree; each node with unreadable data is its own group
   */
  record Disputed(List<Set<String>> sides) implements ComparisonVerdict {}

  /** Too few votes so far, and none conflict. */
  record Undecided() implements ComparisonVerdict {}

  /**
   * Evaluates the votes.
   *
   * @param members the cluster size, including nodes that have not voted
   * @param votes by node; missing ones may still arrive
   */
  static ComparisonVerdict of(int members, String self, Map<String, ComparisonVote> votes) {
    Map<String, Set<String>> groups = new HashMap<>();
    Set<String> unreadableNodes = new HashSet<>();
    votes.forEach((node, vote) -> {
      switch (vote) {
        case ComparisonVote.Hashed(String hash) -> groups.computeIfAbsent(hash, _ -> new HashSet<>()).add(node);
        case ComparisonVote.DataUnreadable _ -> unreadableNodes.add(node);
        case ComparisonVote.Abstains _ -> {
        }
      }
    });
    for (Set<String> group : groups.values()) {
      if (group.size() > members / 2) {
        return majority(group, groups, unreadableNodes, self);
      }
    }
    if (groups.size() > 1 || !unreadableNodes.isEmpty()) {
      List<Set<String>> sides = new ArrayList<>(groups.values());
      unreadableNodes.forEach(node -> sides.add(Set.of(node)));
      return new Disputed(sides);
    }
    return new Undecided();
  }

  private static ComparisonVerdict majority(Set<String> group, Map<String, Set<String>> groups,
      Set<String> unreadableNodes, String self) {
    Set<String> dissenters = new HashSet<>(unreadableNodes);
    groups.values().stream().filter(other -> other != group).forEach(dissenters::addAll);
    return dissenters.contains(self) ? new Outvoted(group.size()) : new Agreed(Set.copyOf(dissenters));
  }
}
