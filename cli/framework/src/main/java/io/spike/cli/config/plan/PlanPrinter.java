package io.spike.cli.config.plan;

import io.spike.api.text.Printable;
import io.spike.cli.command.Console;
import io.spike.cli.config.model.FieldChange;
import io.spike.cli.config.model.ObjectChange;
import io.spike.cli.config.model.Step;
import io.spike.cli.line.CommandException;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Prints a plan for review. */
public final class PlanPrinter {

  private PlanPrinter() {}

  /** Throws in place of the summary if the plan is incomplete. */
  public static void print(Plan plan, Console console) throws CommandException {
    Consumer<String> out = line -> console.out().println(Printable.line(line));
    plan.notices().forEach(console::notice);
    plan.steps().forEach(step -> print(step, out));
    plan.kept().forEach(kept -> out.accept("! Not in the files, but kept: " + kept));
    plan.requireComplete();
    out.accept(plan.hasDrift() ? summary(plan) : "No changes.");
  }

  private static void print(Step step, Consumer<String> out) {
    String sign = step.change().action().sign() + " ";
    out.accept(sign + step.change().object().title() + (step.mayWiden() ? " (may widen access)" : ""));
    for (FieldChange field : step.change().fields()) {
      if (field.before() != null)
        out.accept("    - " + field.path() + ": " + field.before());
      if (field.after() != null)
        out.accept("    + " + field.path() + ": " + field.after());
    }
    step.effects()
        .forEach(effect -> out.accept("    " + effect.impact().name().toLowerCase(Locale.ROOT) + ": " + effect.text()));
  }

  private static String summary(Plan plan) {
    return Stream.of(ObjectChange.Action.values())
        .map(action -> plan.steps().stream().filter(step -> step.change().action() == action).count() + " to "
            + action.name().toLowerCase(Locale.ROOT))
        .collect(Collectors.joining(", ", "Plan: ",
            "; " + plan.steps().stream().filter(Step::mayWiden).count() + " may widen access."));
  }
}
