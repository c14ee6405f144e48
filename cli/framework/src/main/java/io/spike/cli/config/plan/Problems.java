package io.spike.cli.config.plan;

import io.spike.cli.command.CallErrors;
import io.spike.cli.config.model.Step;
import io.spike.cli.line.CommandException;
import io.spike.client.SpikeException;
import java.util.ArrayList;
import java.util.List;

/** Collects what cannot be read or changed, so that one run reports all of it. */
public final class Problems {

  private final List<String> messages = new ArrayList<>();
  private int exitCode;

  /** Returns whether the task succeeded. */
  boolean attempt(String subject, Step.Task task) {
    try {
      task.run();
      return true;
    } catch (CommandException e) {
      add(subject, e);
    } catch (SpikeException e) {
      // Every further request would wait for its timeout too.
      if (e.kind() == SpikeException.Kind.UNAVAILABLE || e.kind() == SpikeException.Kind.NOT_READY)
        throw e;
      add(subject, CallErrors.of(e, false));
    }
    return false;
  }

  private void add(String subject, CommandException error) {
    if (messages.isEmpty())
      exitCode = error.exitCode();
    messages.add(subject + ": " + error.getMessage());
  }

  void addAll(Problems later) {
    if (messages.isEmpty())
      exitCode = later.exitCode;
    messages.addAll(later.messages);
  }

  /** Throws with the exit code of the first problem. */
  public void requireNone(String message) throws CommandException {
    if (!messages.isEmpty())
      throw new CommandException(exitCode, message, messages);
  }

  static String describe(String tenant) {
    return tenant.isEmpty() ? "the system tenant" : "tenant " + tenant;
  }
}
