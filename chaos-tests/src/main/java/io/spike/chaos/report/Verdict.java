package io.spike.chaos.report;

import java.util.List;
import java.util.SequencedMap;
import java.util.stream.Collectors;

/** The result of one fault test: its statistics, and the violations by the name of each checker that ran. */
public record Verdict(Totals totals, List<String> notes, SequencedMap<String, List<String>> violations) {

  private static final int SHOWN_PER_CHECKER = 10;

  /** The names of the checkers that found a violation. */
  public List<String> failedCheckers() {
    return violations.keySet().stream().filter(name -> !violations.getOrDefault(name, List.of()).isEmpty()).toList();
  }

  public String summary() {
    return totals + notes.stream().map(note -> "; " + note).collect(Collectors.joining());
  }

  public String text() {
    StringBuilder text = new StringBuilder(summary() + "\n");
    violations.forEach((checker, found) -> {
      text.append(checker).append(found.isEmpty() ? ": passed\n" : ": FAILED (" + found.size() + ")\n");
      found.stream().limit(SHOWN_PER_CHECKER).forEach(violation -> text.append("  ").append(violation).append('\n'));
    });
    return text.toString();
  }
}
