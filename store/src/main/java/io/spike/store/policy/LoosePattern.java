package io.spike.store.policy;

import com.google.re2j.Pattern;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A mistake in one pattern that makes it match other names than its author meant.
 *
 * @param stem a name that the author probably meant, without a slash at its end
 * @param isLiteral whether the pattern spells out all of the stem, and nothing in it that is narrower
 * @param unintended a name that it also matches; empty if the mistake makes it match too little
 */
record LoosePattern(PolicyLint.Rule rule, String stem, boolean isLiteral, String unintended) {

  private static final String SAMPLE_CHARACTERS = "xX0-_./";

  /** @param suffix turns a name into an example of its neighbor */
  static Optional<LoosePattern> find(String pattern, String suffix) {
    return alternatives(PatternTree.of(pattern)).flatMap(parts -> find(parts, suffix).stream()).findFirst();
  }

  /** Opens one level of groups, so that {@code ^(a.*|b)$} is checked like {@code ^a.*$|^b$}. */
  private static Stream<List<PatternTree>> alternatives(PatternTree tree) {
    if (tree instanceof PatternTree.Alternation(List<PatternTree> alternatives)) {
      return alternatives.stream().flatMap(LoosePattern::alternatives);
    }
    List<PatternTree> parts = flatten(tree).toList();
    for (int i = parts.size() - 1; i >= 0; i--) {
      if (parts.get(i) instanceof PatternTree.Alternation(List<PatternTree> choices)) {
        int at = i;
        return choices.stream()
            .map(choice -> Stream.of(parts.subList(0, at).stream(), flatten(choice), parts.stream().skip(at + 1L))
                .flatMap(each -> each).toList());
      }
    }
    return Stream.of(parts);
  }

  private static Stream<PatternTree> flatten(PatternTree tree) {
    return tree instanceof PatternTree.Concatenation(List<PatternTree> parts)
        ? parts.stream().flatMap(LoosePattern::flatten)
        : Stream.of(tree);
  }

  private static Optional<LoosePattern> find(List<PatternTree> parts, String suffix) {
    for (int i = 0; i < parts.size(); i++) {
      if (parts.get(i) instanceof PatternTree.Repeated(PatternTree element, int min, int max) && min == 0
          && max == PatternTree.UNBOUNDED && literal(element).isPresent()) {
        LoosePattern glob = describe(PolicyLint.Rule.GLOB, parts,
            Stream.concat(parts.stream().limit(i), Stream.of(element)).toList(), suffix);
        boolean isFolder = element.isLiteral('/')
            && parts.stream().skip(i + 1L).allMatch(part -> part instanceof PatternTree.Anchor || isAnyText(part));
        return Optional.of(new LoosePattern(glob.rule, glob.stem, glob.isLiteral && isFolder, glob.unintended));
      }
    }
    boolean hasEnd = !parts.isEmpty() && parts.getLast().isAnchored(true);
    List<PatternTree> body = hasEnd && parts.getLast() instanceof PatternTree.Anchor
        ? parts.subList(0, parts.size() - 1)
        : parts;
    boolean hasWildcard = !body.isEmpty() && isAnyText(body.getLast());
    List<PatternTree> stem = hasWildcard ? body.subList(0, body.size() - 1) : body;
    if (stem.isEmpty()) {
      return Optional.empty();
    }
    // A separator before the wildcard, as in app-.*, shows that the author means a family of names.
    boolean isOpenEnded = (hasWildcard || !hasEnd) && (isOptionalSlash(stem.getLast())
        || literal(stem.getLast()).filter(text -> Character.isLetterOrDigit(text.codePointAt(0))).isPresent());
    boolean isOpenAtStart = literal(stem.getFirst()).isPresent();
    if (isAnyText(stem.getFirst()) || !(isOpenEnded || isOpenAtStart)) {
      return Optional.empty();
    }
    return Optional
        .of(describe(isOpenEnded && hasWildcard ? PolicyLint.Rule.NO_BOUNDARY : PolicyLint.Rule.UNANCHORED, parts, stem,
            suffix))
        .filter(found -> !found.unintended.isEmpty());
  }

  private static LoosePattern describe(PolicyLint.Rule rule, List<PatternTree> parts, List<PatternTree> start,
      String suffix) {
    String sample = sample(new PatternTree.Concatenation(start));
    String stem = sample.endsWith("/") ? sample.substring(0, sample.length() - 1) : sample;
    Pattern compiled = Pattern.compile(new PatternTree.Concatenation(parts).toPattern());
    // No SPIFFE ID contains a second scheme, so nothing can precede one.
    Stream<String> candidates = stem.startsWith("spiffe:")
        ? Stream.of(stem + suffix)
        : Stream.of(stem + suffix + "/key", "other/" + stem + "/key", "other/" + stem);
    return new LoosePattern(rule, stem,
        start.stream()
            .allMatch(part -> part instanceof PatternTree.Anchor || literal(part).isPresent() || isOptionalSlash(part)
                || PolicyLint.isDot(part)),
        candidates.filter(name -> compiled.matcher(name).find()).findFirst().orElse(""));
  }

  private static boolean isAnyText(PatternTree tree) {
    return tree instanceof PatternTree.Repeated(PatternTree element, int _, int max) && max == PatternTree.UNBOUNDED
        && PolicyLint.isDot(element);
  }

  private static boolean isOptionalSlash(PatternTree tree) {
    return tree instanceof PatternTree.Repeated repeated && repeated.min() == 0 && tree.isLiteral('/');
  }

  private static Optional<String> literal(PatternTree tree) {
    return tree instanceof PatternTree.Atom(String atom)
        ? Literals.findExact("^" + atom.replace("(?i)", "") + "$")
        : Optional.empty();
  }

  /** Some text that it matches, as far as one is easy to find. */
  private static String sample(PatternTree tree) {
    return switch (tree) {
      case PatternTree.Atom(String atom) ->
        PolicyLint.isDot(tree) ? "." : literal(tree).orElseGet(() -> sampleOfClass(atom));
      case PatternTree.Concatenation(List<PatternTree> parts) ->
        parts.stream().map(LoosePattern::sample).collect(Collectors.joining());
      case PatternTree.Alternation(List<PatternTree> alternatives) -> sample(alternatives.getFirst());
      case PatternTree.Repeated(PatternTree element, int min, int _) ->
        isAnyText(tree) ? "x" : sample(element).repeat(min);
      case PatternTree.Anchor _,PatternTree.Unsupported _ -> "";
    };
  }

  private static String sampleOfClass(String atom) {
    return SAMPLE_CHARACTERS.chars().mapToObj(Character::toString).filter(Pattern.compile(atom)::matches).findFirst()
        .orElse("a");
  }
}
