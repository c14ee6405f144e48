package io.spike.store.policy;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Searches for a path that matches some RE2 patterns and not others, by running their automata side by side. */
final class PathSearch {

  /** Pattern states to examine before giving up. */
  private static final int MAX_WORK = 1_000_000;
  /** Building the automata costs the length of the patterns times their distinct characters. */
  private static final int MAX_BUILD_WORK = 100_000;
  /** Stands for the characters above all those that the patterns name. */
  private static final String LAST_CHARACTER = Character.toString(Character.MAX_CODE_POINT);

  private final List<PatternAutomaton> required = new ArrayList<>();
  private final PatternAutomaton excluded;
  private final int[] representatives;
  private final int workPerStep;

  /** An empty set of states stands for a required pattern that has matched, whatever follows. */
  private record States(List<BitSet> required, BitSet excluded) {}

  private PathSearch(List<String> allOf, List<String> noneOf) throws PatternAutomaton.UnsupportedPatternException {
    List<String> patterns = Stream.concat(allOf.stream(), noneOf.stream()).toList();
    // With the same alphabet, a character has the same index in every automaton.
    String alphabet = String.join("", patterns) + LAST_CHARACTER;
    for (String pattern : allOf) {
      required.add(new PatternAutomaton(alphabet, PatternTree.of(pattern), ""));
    }
    excluded = new PatternAutomaton(alphabet, anyOf(noneOf), "");
    PatternAutomaton all = new PatternAutomaton(alphabet, anyOf(patterns), "");
    representatives = all.representatives();
    workPerStep = all.size() * representatives.length;
  }

  /** Also true if that is undecidable. The patterns must compile. */
  static boolean exists(List<String> allOf, List<String> noneOf) {
    String text = String.join("", allOf) + String.join("", noneOf);
    if (text.length() * text.codePoints().distinct().count() > MAX_BUILD_WORK) {
      return true;
    }
    try {
      return new PathSearch(allOf, noneOf).run();
    } catch (PatternAutomaton.UnsupportedPatternException _) {
      return true;
    }
  }

  private static PatternTree anyOf(List<String> patterns) {
    return patterns.isEmpty()
        ? PatternTree.Scan.NO_CHARACTER
        : new PatternTree.Alternation(patterns.stream().map(PatternTree::of).toList());
  }

  private boolean run() {
    Set<States> seen = new HashSet<>();
    Deque<States> pending = new ArrayDeque<>();
    pending.add(new States(required.stream().map(PatternAutomaton::initialStates).toList(), excluded.initialStates()));
    for (long work = workPerStep; !pending.isEmpty() && work < MAX_WORK; work += workPerStep) {
      States at = pending.remove();
      for (int character : representatives) {
        States next = next(at, character);
        if (next != null && seen.add(next)) {
          if (isMatch(next)) {
            return true;
          }
          pending.add(next);
        }
      }
    }
    return !pending.isEmpty();
  }

  /** Null if no path that continues this way can match. */
  private @Nullable States next(States at, int character) {
    List<BitSet> next = new ArrayList<>();
    for (int i = 0; i < required.size(); i++) {
      PatternAutomaton automaton = required.get(i);
      BitSet states = at.required.get(i);
      boolean hasMatched = states.isEmpty() || automaton.isMatch(states, true);
      next.add(hasMatched ? new BitSet() : automaton.next(states, character));
      if (!hasMatched && automaton.isDeadEnd(next.getLast())) {
        return null;
      }
    }
    return excluded.isMatch(at.excluded, true) ? null : new States(next, excluded.next(at.excluded, character));
  }

  private boolean isMatch(States at) {
    return !excluded.isMatch(at.excluded, false) && IntStream.range(0, required.size())
        .allMatch(i -> at.required.get(i).isEmpty() || required.get(i).isMatch(at.required.get(i), false));
  }
}
