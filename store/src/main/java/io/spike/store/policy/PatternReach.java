package io.spike.store.policy;

import io.spike.store.tenant.TenantPath;
import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.Deque;
import java.util.HashSet;
import java.util.Set;

/**
 * The result of checking whether a policy's path pattern matches only paths below one folder, by whole segments. The
 * check analyzes the whole pattern, never just its prefix; an undecidable pattern counts as not confined.
 */
public sealed interface PatternReach {

  /** All matching paths are inside. */
  record Inside() implements PatternReach {}

  /** An example of a matching path that is outside. */
  record Outside(String path) implements PatternReach {}

  /** Undecidable; {@code reason} is a clause whose subject is the pattern. */
  record Undecidable(String reason) implements PatternReach {}

  /** Pattern states to examine before giving up; takes tens of milliseconds. */
  int MAX_WORK = 5_000_000;

  /**
   * Searches for a matching path outside {@code root}.
   *
   * @param pattern without a {@linkplain PolicyPattern#validationError validation error}
   * @param root the prefix of inside paths; ends with a slash, or is empty for everywhere
   * @param form whether paths are full or tenant-relative
   */
  static PatternReach of(String pattern, String root, PatternForm form) {
    if (root.isEmpty() || PatternShape.of(pattern).prefix().startsWith(root)) {
      return new Inside();
    }
    try {
      return search(new PatternAutomaton(pattern, TENANTS + root), root, form);
    } catch (PatternAutomaton.UnsupportedPatternException e) {
      return new Undecidable(String.valueOf(e.getMessage()));
    }
  }

  String TENANTS = "tenants/";

  /**
   * The search state: everything that determines how a text can continue. {@code found} is whether the pattern has
   * already matched, whatever follows; {@code position} is how far the text is on the way to a valid path.
   */
  record SearchState(BitSet states, boolean found, int position) {}

  /** A text and the state that it leads to. */
  record Candidate(String text, SearchState state) {}

  /** Breadth-first, so the shortest text is found first. */
  private static PatternReach search(PatternAutomaton automaton, String root, PatternForm form) {
    Deque<Candidate> queue = new ArrayDeque<>();
    Set<SearchState> visited = new HashSet<>();
    BitSet begin = automaton.initialStates();
    queue.add(new Candidate("", new SearchState(begin, automaton.isMatch(begin, true), 0)));
    long work = 0;
    while (!queue.isEmpty()) {
      Candidate candidate = queue.remove();
      for (int character : automaton.representatives()) {
        String text = candidate.text + automaton.character(character);
        if (text.startsWith(root)) {
          continue;
        }
        work += automaton.size();
        BitSet states = automaton.next(candidate.state.states, character);
        boolean found = candidate.state.found || automaton.isMatch(states, true);
        if ((found || automaton.isMatch(states, false)) && isPath(text, form)) {
          return new Outside(text);
        }
        SearchState state = new SearchState(found ? new BitSet() : states, found, position(text, root, form));
        if (state.position != DEAD_END && visited.add(state)) {
          queue.add(new Candidate(text, state));
        }
      }
      if (work > MAX_WORK) {
        return new Undecidable("is too complex to analyze");
      }
    }
    return new Inside();
  }

  /**
   * Some texts without the {@link #TENANTS} prefix are not valid paths either; treating them as valid is conservative.
   */
  private static boolean isPath(String text, PatternForm form) {
    return form == PatternForm.INNER
        || (text.startsWith(TENANTS) ? TenantPath.find(text).isPresent() : !TENANTS.startsWith(text + "/"));
  }

  /** No path has this prefix. */
  int DEAD_END = -1;

  /** Equal for texts that can be extended in the same ways, to valid paths and to {@code root}. */
  private static int position(String text, String root, PatternForm form) {
    int elsewhere = root.length();
    if (root.startsWith(text)) {
      return text.length();
    }
    if (form == PatternForm.INNER || !text.startsWith(TENANTS)) {
      return elsewhere;
    }
    int slash = text.indexOf('/', TENANTS.length());
    String name = text.substring(TENANTS.length(), slash < 0 ? text.length() : slash);
    return !TenantPath.NAME.matcher(name).matches()
        ? DEAD_END
        : elsewhere + (slash < 0 ? 1 : slash == text.length() - 1 ? 2 : 3);
  }
}
