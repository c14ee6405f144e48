package io.spike.store.policy;

import io.spike.store.tenant.TenantPath;
import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.Deque;
import java.util.HashSet;
import java.util.Set;

/**
 * Whether all paths that a pattern is found in lie below one place, by whole segments. Decided for the pattern as a whole, never by
 * how it begins; what cannot be decided counts as not.
 */
public sealed interface PatternReach {

  /** They all do. */
  record Inside() implements PatternReach {}

  /** One does not, such as this. */
  record Outside(String path) implements PatternReach {}

  /** Nobody can tell: {@code why} is a clause whose subject is the pattern. */
  record Unclear(String why) implements PatternReach {}

  /** States of the pattern looked at before it counts as unclear: some tens of milliseconds. */
  int MAX_WORK = 5_000_000;

  /**
   * Looks for a path outside.
   *
   * @param pattern without a {@linkplain PolicyPattern#fault fault}
   * @param root what paths inside begin with: ends with a slash, or is empty for everywhere
   * @param form whether paths are whole ones, or such inside a tenant
   */
  static PatternReach of(String pattern, String root, PatternForm form) {
    if (root.isEmpty() || PatternShape.of(pattern).prefix().startsWith(root)) {
      return new Inside();
    }
    try {
      return search(new PatternSteps(pattern, TENANTS + root), root, form);
    } catch (PatternTree.UnfollowedException e) {
      return new Unclear(String.valueOf(e.getMessage()));
    }
  }

  /** What whole paths of tenants begin with. */
  String TENANTS = "tenants/";

  /** All that matters of a text for how it can go on. */
  record Reached(BitSet states, boolean found, int place) {}

  /** A text, and what it has led to. */
  record Tried(String text, Reached reached) {}

  /** Shortest first. */
  private static PatternReach search(PatternSteps steps, String root, PatternForm form) {
    Deque<Tried> open = new ArrayDeque<>();
    Set<Reached> known = new HashSet<>();
    BitSet begin = steps.begin();
    open.add(new Tried("", new Reached(begin, steps.isFound(begin, true), 0)));
    long work = 0;
    while (!open.isEmpty()) {
      Tried tried = open.remove();
      for (int character : steps.representatives()) {
        String text = tried.text + steps.character(character);
        if (text.startsWith(root)) {
          continue;
        }
        work += steps.size();
        BitSet states = steps.next(tried.reached.states, character);
        boolean found = tried.reached.found || steps.isFound(states, true);
        if ((found || steps.isFound(states, false)) && isPath(text, form)) {
          return new Outside(text);
        }
        Reached reached = new Reached(found ? new BitSet() : states, found, place(text, root, form));
        if (reached.place != NOWHERE && known.add(reached)) {
          open.add(new Tried(text, reached));
        }
      }
      if (work > MAX_WORK) {
        return new Unclear("is too intricate to be followed");
      }
    }
    return new Inside();
  }

  /** Of what does not begin with {@link #TENANTS} not all are paths either; those count as some, which is on the safe side. */
  private static boolean isPath(String text, PatternForm form) {
    return form == PatternForm.INNER
        || (text.startsWith(TENANTS) ? TenantPath.find(text).isPresent() : !TENANTS.startsWith(text + "/"));
  }

  /** No path begins so. */
  int NOWHERE = -1;

  /** The same for texts that can go on in the same ways, to paths and to {@code root}. */
  private static int place(String text, String root, PatternForm form) {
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
        ? NOWHERE
        : elsewhere + (slash < 0 ? 1 : slash == text.length() - 1 ? 2 : 3);
  }
}
