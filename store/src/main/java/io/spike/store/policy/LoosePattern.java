package io.spike.store.policy;

import com.google.re2j.Pattern;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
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

  /**
   * The first mistake of any alternative.
   *
   * @param suffix turns a name into an example of its neighbor
   * @param isStartFixed whether nothing can precede what an alternative spells out
   */
  static Optional<LoosePattern> find(String pattern, String suffix, Predicate<PatternTree> isStartFixed) {
    return alternatives(PatternTree.of(pattern)).flatMap(parts -> {
      boolean isFixed = isStartFixed.test(new PatternTree.Concatenation(parts));
      return findGlob(parts, suffix, isFixed).or(() -> findOpenEnd(parts, suffix, isFixed)).stream();
    }).findFirst();
  }

  /** Whether the alternative spells out the start of a tenant's full paths. Any other can match in their middle. */
  static boolean beginsWithTenants(PatternTree alternative) {
    return flatten(alternative).map(LoosePattern::literal).takeWhile(Optional::isPresent).flatMap(Optional::stream)
        .collect(Collectors.joining()).startsWith("tenants/");
  }

  static Optional<LoosePattern> findGlob(String pattern) {
    return alternatives(PatternTree.of(pattern)).flatMap(parts -> findGlob(parts, "-admin", false).stream())
        .findFirst();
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

  private static Optional<LoosePattern> findGlob(List<PatternTree> parts, String suffix, boolean isStartFixed) {
    for (int i = 0; i < parts.size(); i++) {
      if (parts.get(i) instanceof PatternTree.Repeated(PatternTree element, int min, int max) && min == 0
          && max == PatternTree.UNBOUNDED && literal(element).isPresent()) {
        LoosePattern glob = describe(PolicyLint.Rule.GLOB, parts,
            Stream.concat(parts.stream().limit(i), Stream.of(element)).toList(), suffix, isStartFixed);
        boolean isFolder = element.isLiteral('/')
            && parts.stream().skip(i + 1L).allMatch(part -> part instanceof PatternTree.Anchor || isAnyText(part));
        return Optional.of(new LoosePattern(glob.rule, glob.stem, glob.isLiteral && isFolder, glob.unintended));
      }
      if (containsGlob(parts.get(i))) {
        return Optional.of(new LoosePattern(PolicyLint.Rule.GLOB, "", false, ""));
      }
    }
    return Optional.empty();
  }

  private static boolean containsGlob(PatternTree tree) {
    return switch (tree) {
      case PatternTree.Concatenation(List<PatternTree> parts) -> parts.stream().anyMatch(LoosePattern::containsGlob);
      case PatternTree.Alternation(List<PatternTree> choices) -> choices.stream().anyMatch(LoosePattern::containsGlob);
      case PatternTree.Repeated(PatternTree element, int min, int max) ->
        (min == 0 && max == PatternTree.UNBOUNDED && literal(element).isPresent()) || containsGlob(element);
      default -> false;
    };
  }

  private static Optional<LoosePattern> findOpenEnd(List<PatternTree> parts, String suffix, boolean isStartFixed) {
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
    PatternTree last = stem.getLast();
    boolean endsWithName = isOptionalSlash(last)
        || literal(last).filter(text -> Character.isLetterOrDigit(text.codePointAt(0))).isPresent();
    boolean endsWithSeparator = !endsWithName && (literal(last).isPresent() || last instanceof PatternTree.Anchor);
    boolean isOpenEnded = hasWildcard ? endsWithName : !hasEnd && !endsWithSeparator;
    boolean isOpenAtStart = !isStartFixed
        && !stem.getFirst().isBoundedBy(false, part -> part instanceof PatternTree.Anchor || isAnyText(part));
    // With a wildcard at each end and no anchor, as in .*shop.*, the author means any name that contains the text.
    if ((hasWildcard && isAnyText(stem.getFirst())) || !(isOpenEnded || isOpenAtStart)) {
      return Optional.empty();
    }
    return Optional
        .of(describe(isOpenEnded && hasWildcard ? PolicyLint.Rule.NO_BOUNDARY : PolicyLint.Rule.UNANCHORED, parts, stem,
            suffix, isStartFixed))
        .filter(found -> !found.unintended.isEmpty());
  }

  private static LoosePattern describe(PolicyLint.Rule rule, List<PatternTree> parts, List<PatternTree> start,
      String suffix, boolean isStartFixed) {
    String sample = sample(new PatternTree.Concatenation(start));
    String stem = sample.endsWith("/") ? sample.substring(0, sample.length() - 1) : sample;
    Pattern compiled = Pattern.compile(new PatternTree.Concatenation(parts).toPattern());
    String neighbor = stem + suffix + (stem.startsWith("spiffe:") ? "" : "/key");
    Stream<String> candidates = isStartFixed
        ? Stream.of(neighbor)
        : Stream.of(neighbor, "other/" + stem + "/key", "other/" + stem, "other/" + sample + "x");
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
