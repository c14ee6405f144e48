package io.spike.store.policy;

import io.spike.store.policy.PatternTree.Alternation;
import io.spike.store.policy.PatternTree.Concatenation;
import io.spike.store.policy.PatternTree.Repeated;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** Reduces a pattern to the alternatives that spell out some text. Omitting an optional group is an alternative too. */
final class LiteralAlternatives {

  private LiteralAlternatives() {}

  /**
   * Empty if there are none. Alternatives are not multiplied out: the result has at most one copy of the pattern for each
   * occurrence of the text.
   *
   * @param text letters, slashes and at signs
   */
  static Optional<PatternTree> containing(String text, PatternTree tree) {
    return switch (tree) {
      case Alternation(List<PatternTree> alternatives) ->
        anyOf(alternatives.stream().flatMap(each -> containing(text, each).stream()).toList());
      case Concatenation(List<PatternTree> parts) ->
        hasLiteral(parts, text) ? Optional.of(tree) : inGroups(text, parts);
      case Repeated(PatternTree element, int min, int max) when max != 0 ->
        containing(text, element).map(reduced -> new Repeated(reduced, Math.max(1, min), max));
      default -> Optional.empty();
    };
  }

  /** Matches only what the pattern spells out: no dot or class matches anything. */
  static PatternTree withoutWildcards(PatternTree tree) {
    return switch (tree) {
      case Alternation(List<PatternTree> alternatives) ->
        new Alternation(alternatives.stream().map(LiteralAlternatives::withoutWildcards).toList());
      case Concatenation(List<PatternTree> parts) ->
        new Concatenation(parts.stream().map(LiteralAlternatives::withoutWildcards).toList());
      case Repeated(PatternTree element, int min, int max) -> new Repeated(withoutWildcards(element), min, max);
      case PatternTree.Anchor _ -> tree;
      case PatternTree.Atom _,PatternTree.Unsupported _ ->
        IntStream.rangeClosed('/', 'z').anyMatch(c -> tree.isLiteral((char) c)) ? tree : PatternTree.Scan.NO_CHARACTER;
    };
  }

  private static Optional<PatternTree> inGroups(String text, List<PatternTree> parts) {
    return anyOf(IntStream.range(0, parts.size()).boxed()
        .flatMap(i -> containing(text, parts.get(i)).<PatternTree>map(reduced -> {
          List<PatternTree> copy = new ArrayList<>(parts);
          copy.set(i, reduced);
          return new Concatenation(copy);
        }).stream()).toList());
  }

  private static boolean hasLiteral(List<PatternTree> parts, String text) {
    // Only the last character may be repeated, as in a pattern that ends with the glob "/*".
    int last = text.length() - 1;
    return IntStream.range(0, parts.size() - last).anyMatch(start -> IntStream.rangeClosed(0, last)
        .allMatch(i -> parts.get(start + i).isLiteral(text.charAt(i))
            && (i == last || !(parts.get(start + i) instanceof Repeated))));
  }

  private static Optional<PatternTree> anyOf(List<PatternTree> alternatives) {
    return alternatives.size() > 1 ? Optional.of(new Alternation(alternatives)) : alternatives.stream().findFirst();
  }
}
