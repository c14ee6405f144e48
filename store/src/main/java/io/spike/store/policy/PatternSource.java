package io.spike.store.policy;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Splits a policy's pattern into elements that, unlike a {@link PatternTree}, keep the text that its author wrote. */
final class PatternSource {

  private static final Pattern REPEAT = Pattern.compile("([*+?]|\\{(0|[1-9]\\d*)(,(0|[1-9]\\d*)?)?})\\??");
  private static final Pattern FLAGS_OR_QUOTE = Pattern.compile("\\(\\?[a-zA-Z-]*\\)|\\\\Q.*?(\\\\E|$)|\\\\[Az]");
  private static final Pattern GROUP_START = Pattern.compile("\\((\\?P?<\\w+>|\\?[a-zA-Z-]*:)?");
  private static final Pattern REFERENCE = Pattern.compile("\\{\\{\\w+(\\|unescape)?}}");

  /**
   * A character, class, anchor or group.
   *
   * @param text of a group, only what opens it
   * @param alternatives empty unless it is a group
   * @param repeat such as {@code *}; empty for none
   */
  record Element(String text, List<List<Element>> alternatives, String repeat) {

    /** Stands for any text, which is printed unchanged. */
    static Element of(String text) {
      return new Element(text, List.of(), "");
    }

    boolean is(String source) {
      return toString().equals(source);
    }

    /** Whether it is one character that is written out, repeated or not. */
    boolean isCharacter() {
      return alternatives.isEmpty() && Literals.findExact("^" + text + "$")
          .filter(literal -> literal.codePointCount(0, literal.length()) == 1).isPresent();
    }

    boolean isSlash() {
      return text.equals("/") || text.equals("\\/");
    }

    boolean isAnyText() {
      return text.equals(".") && (repeat.startsWith("*") || repeat.startsWith("+") || repeat.contains(",}"));
    }

    /** Whether it only sets flags, as {@code (?i)} does. */
    boolean isFlags() {
      return alternatives.isEmpty() && text.startsWith("(?");
    }

    boolean isEnd() {
      return is("$") || is("\\z");
    }

    @Override
    public String toString() {
      return text + (alternatives.isEmpty() ? "" : print(alternatives) + ")") + repeat;
    }
  }

  private final String pattern;
  private final boolean hasReferences;
  private int offset;

  private PatternSource(String pattern, boolean hasReferences) {
    this.pattern = pattern;
    this.hasReferences = hasReferences;
  }

  /**
   * The alternatives of a pattern that compiles.
   *
   * @param hasReferences whether {@code {{name}}} is one of the {@link CallerSegments}
   */
  static List<List<Element>> parse(String pattern, boolean hasReferences) {
    return new PatternSource(pattern, hasReferences).parseAlternatives();
  }

  static String print(List<List<Element>> alternatives) {
    return alternatives.stream().map(each -> each.stream().map(Element::toString).collect(Collectors.joining()))
        .collect(Collectors.joining("|"));
  }

  private List<List<Element>> parseAlternatives() {
    List<List<Element>> alternatives = new ArrayList<>();
    alternatives.add(new ArrayList<>());
    while (offset < pattern.length() && pattern.charAt(offset) != ')') {
      if (pattern.charAt(offset) == '|') {
        offset++;
        alternatives.add(new ArrayList<>());
      } else {
        alternatives.getLast().add(parseElement());
      }
    }
    return alternatives;
  }

  private Element parseElement() {
    String text = take(FLAGS_OR_QUOTE);
    if (text.isEmpty() && hasReferences) {
      text = take(REFERENCE);
    }
    if (text.isEmpty() && pattern.charAt(offset) == '(') {
      String start = take(GROUP_START);
      List<List<Element>> alternatives = parseAlternatives();
      offset++;
      return new Element(start, alternatives, take(REPEAT));
    }
    if (text.isEmpty()) {
      int start = offset;
      offset = Math.min(pattern.length(), switch (pattern.charAt(start)) {
        case '[' -> CharacterClass.end(pattern, start);
        case '\\' -> CharacterClass.afterMember(pattern, start);
        default -> pattern.offsetByCodePoints(start, 1);
      });
      text = pattern.substring(start, offset);
    }
    return new Element(text, List.of(), take(REPEAT));
  }

  /** Empty if the token is not next. */
  private String take(Pattern token) {
    Matcher matcher = token.matcher(pattern).region(offset, pattern.length());
    if (!matcher.lookingAt()) {
      return "";
    }
    offset = matcher.end();
    return matcher.group();
  }
}
