package io.spike.chaos;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** A command's output on a page. In it, {@code ...} matches any text in a line or, alone, any lines. */
record ShownOutput(String text) {

  /** Values that differ in every run. Each matches any value of its own shape. */
  private static final List<String> SHAPES = List.of(
      // Times and dates
      "\\d{4}-\\d\\d-\\d\\d[T ]\\d\\d:\\d\\d(?::\\d\\d(?:\\.\\d+)?)?Z?", "\\d{8}T\\d{6,9}Z", "\\d{4}-\\d\\d-\\d\\d",
      "\\b(?:\\d+ ?[a-z]+ ?){1,2} ago\\b",
      // IDs and hashes
      "\\b[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}\\b", "\\b[0-9a-f]{8,}\\b",
      // The headings of Vault's CLI, which are as wide as the times below them
      "={3,}",
      // Ports
      "(?:127\\.0\\.0\\.1|localhost):\\d+",
      // Log positions
      "(?<![\\w.])\\d\\.\\d+(?!\\w|\\.\\d)");
  private static final Pattern VARIABLE = Pattern
      .compile(SHAPES.stream().map(shape -> "(" + shape + ")").collect(Collectors.joining("|")));
  private static final Pattern TOKEN = Pattern
      .compile("(?m)" + VARIABLE + "|(?<lines>^\\.{3}\\n)|(?<words>\\.{3})|(?<padding>(?<=\\S) {2,})");

  /** If {@code printed} matches, returns the real value of each variable that the page shows. */
  Optional<Map<String, String>> match(String printed) {
    String shown = normalize(text);
    StringBuilder pattern = new StringBuilder();
    List<String> variables = new ArrayList<>();
    int end = 0;
    for (Matcher token = TOKEN.matcher(shown); token.find(); end = token.end()) {
      pattern.append(Pattern.quote(shown.substring(end, token.start())));
      if (token.group("lines") != null) {
        pattern.append("(?s:.*\\n)?");
      } else if (token.group("words") != null) {
        pattern.append(".*");
      } else if (token.group("padding") != null) {
        // A column is as wide as its values.
        pattern.append(" +");
      } else {
        pattern.append('(').append(shapeOf(token)).append(')');
        variables.add(token.group());
      }
    }
    Matcher output = Pattern.compile(pattern + Pattern.quote(shown.substring(end))).matcher(normalize(printed));
    if (!output.matches())
      return Optional.empty();
    Map<String, String> values = new HashMap<>();
    for (int i = 0; i < variables.size(); i++)
      values.put(variables.get(i), output.group(i + 1));
    return Optional.of(values);
  }

  /** Replaces the values that a reader would copy from earlier output. */
  static String substitute(String command, Map<String, String> values) {
    return VARIABLE.matcher(command)
        .replaceAll(shown -> Matcher.quoteReplacement(values.getOrDefault(shown.group(), shown.group())));
  }

  private static String shapeOf(Matcher token) {
    int shape = 0;
    while (token.group(shape + 1) == null)
      shape++;
    return SHAPES.get(shape);
  }

  /** A page cannot show trailing white space. */
  private static String normalize(String output) {
    return output.stripTrailing().lines().map(line -> line.stripTrailing() + "\n").collect(Collectors.joining());
  }
}
