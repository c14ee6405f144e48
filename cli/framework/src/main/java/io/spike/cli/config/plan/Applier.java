package io.spike.cli.config.plan;

import io.spike.cli.command.CallErrors;
import io.spike.cli.config.model.ObjectChange;
import io.spike.cli.config.model.Step;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.client.SpikeException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Makes the changes of a plan that the caller has had confirmed. */
public final class Applier {

  private Applier() {}

  /** Stops at the first failure. Also throws, after all other steps, if some are waiting. */
  public static void apply(Plan plan, Consumer<ObjectChange> onDone) throws CommandException {
    plan.requireComplete();
    List<String> waiting = new ArrayList<>();
    int done = 0;
    for (Step step : plan.steps()) {
      String title = step.change().object().title();
      if (step.has(Step.Impact.WAITING)) {
        step.effects().forEach(effect -> waiting.add(title + ": " + effect.text() + "."));
        continue;
      }
      try {
        run(step);
      } catch (CommandException e) {
        throw e.withDetail(progress(plan, done) + ", and stopped at " + title
            + ", which may have changed too. Apply again to continue.");
      }
      done++;
      onDone.accept(step.change());
    }
    if (!waiting.isEmpty())
      throw new CommandException(ExitCode.NOT_FOUND, progress(plan, done) + "; the rest is waiting.", waiting);
  }

  private static void run(Step step) throws CommandException {
    try {
      step.write().run();
    } catch (SpikeException e) {
      // The retry is a new plan, so the advice on request IDs does not apply.
      throw CallErrors.of(e, false);
    }
  }

  private static String progress(Plan plan, int done) {
    return "Made " + done + " of " + plan.steps().size() + " changes";
  }
}
