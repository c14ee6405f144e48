package io.spike.cli.config.model;

import io.spike.cli.line.CommandException;
import java.util.List;
import java.util.stream.Stream;

/** A checked change, its effects, and the calls that make it. */
public record Step(ObjectChange change, Task write, boolean mayWiden, List<Effect> effects) {

  @FunctionalInterface
  public interface Task {
    void run() throws CommandException;
  }

  public enum Impact {
    NOTE,
    /** Removes a part of the object, which needs the same confirmation as pruning. */
    REMOVAL,
    /** Changes what clients' requests mean, which needs a confirmation. */
    BREAKING,
    /** May revoke the caller's token, so no other step can follow. */
    LOGOUT,
    /** Deletes data, or cannot be undone. */
    IRREVERSIBLE,
    /** Cannot be made yet, and does not hold up the other steps. */
    WAITING
  }

  public record Effect(Impact impact, String text) {}

  /** A step that may widen access. */
  public static Step of(ObjectChange change, Task write) {
    return new Step(change, write, true, List.of());
  }

  public Step wideningIf(boolean condition) {
    return new Step(change, write, condition, effects);
  }

  public Step withEffectIf(boolean condition, Impact impact, String text) {
    return condition
        ? new Step(change, write, mayWiden,
            Stream.concat(effects.stream(), Stream.of(new Effect(impact, text))).toList())
        : this;
  }

  public boolean has(Impact impact) {
    return effects.stream().anyMatch(effect -> effect.impact == impact);
  }
}
