package io.spike.cli.config.plan;

import io.spike.cli.config.model.ObjectChange;
import io.spike.cli.config.model.Step;
import io.spike.cli.line.CommandException;
import java.util.List;

/**
 * What makes a cluster match a configuration.
 *
 * @param steps in the order of execution
 * @param kept the objects that pruning leaves although the configuration omits them, each with the reason
 * @param notices what was not compared
 */
public record Plan(List<Step> steps, List<String> kept, List<String> notices, Problems problems) {

  public boolean hasDrift() {
    return !steps.isEmpty() || !kept.isEmpty();
  }

  public boolean removes() {
    return steps.stream()
        .anyMatch(step -> step.change().action() == ObjectChange.Action.REMOVE || step.has(Step.Impact.REMOVAL));
  }

  public boolean breaksClients() {
    return steps.stream().anyMatch(step -> step.has(Step.Impact.BREAKING));
  }

  public boolean isIrreversible() {
    return steps.stream().anyMatch(step -> step.has(Step.Impact.IRREVERSIBLE));
  }

  public void requireComplete() throws CommandException {
    problems.requireNone("Nothing was changed: the plan is incomplete.");
  }
}
