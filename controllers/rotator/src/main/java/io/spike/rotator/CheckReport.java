package io.spike.rotator;

import io.spike.api.text.Printable;
import java.util.Collection;
import java.util.function.Consumer;

/** The output of {@code spike rotator check}: an SQL script, in which all but the repairs is a comment. */
final class CheckReport {

  private static final int EXIT_INCOMPLETE = 9;
  private static final int EXIT_PROBLEM = 10;

  private final Consumer<String> out;
  private int problems;
  private int unchecked;

  CheckReport(Consumer<String> out) {
    this.out = out;
  }

  void addComment(String text) {
    out.accept("-- " + Printable.line(text));
  }

  void addSuccess(String text) {
    addComment("ok: " + text);
  }

  /** For a risk that a correct set-up can have, so that it does not change the exit code. */
  void addWarning(String text) {
    addComment("WARNING: " + text);
  }

  void addUnchecked(String subject, String cause) {
    unchecked++;
    addComment("NOT CHECKED: " + subject + ": " + cause);
  }

  void add(Problem problem) {
    problems++;
    addComment("PROBLEM: " + problem.description());
    problem.repair().forEach(statement -> out.accept(Printable.line(statement) + ";"));
  }

  void add(Collection<Problem> found, String success) {
    found.forEach(this::add);
    if (found.isEmpty()) {
      addSuccess(success);
    }
  }

  /** Prints the summary, and returns the exit code. */
  int finish() {
    addComment("Problems: " + problems + ". Not checked: " + unchecked + ".");
    if (problems > 0) {
      addComment("Review any SQL above, run it as the owner of its target's database, and check again.");
      return EXIT_PROBLEM;
    }
    return unchecked > 0 ? EXIT_INCOMPLETE : 0;
  }
}
