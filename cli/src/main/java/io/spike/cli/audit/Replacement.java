package io.spike.cli.audit;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.spike.api.PlannedPlace;
import io.spike.api.RewritePlan;
import io.spike.api.RewritePlan.Edit;
import io.spike.api.RewritePlanRequest;
import io.spike.api.RewritePlanResponse;
import io.spike.api.WriteJsonRequest;
import io.spike.api.WriteSecretAnswer;
import io.spike.api.endpoint.IncidentEndpoints;
import io.spike.api.text.Printable;
import io.spike.cli.command.Confirmation;
import io.spike.cli.command.Console;
import io.spike.cli.line.CommandException;
import io.spike.client.SpikeException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;

/** Shows and carries out the server's plan for one credential. Not thread-safe. */
final class Replacement {

  private final IncidentCalls calls;
  private final Console console;
  private final String id;
  private final String credential;
  private final boolean isRotated;
  private final List<String> selected;
  private final List<PlannedPlace> reviewed = new ArrayList<>();

  Replacement(IncidentCalls calls, Console console, String id, String credential, boolean isRotated,
      PlaceSelection selection) {
    this.calls = calls;
    this.console = console;
    this.id = id;
    this.credential = credential;
    this.isRotated = isRotated;
    this.selected = new ArrayList<>(selection.names());
  }

  /** It has writes only after {@link #review}. */
  RewritePlan plan(String value) {
    return Objects.requireNonNull(calls.await(
        after -> calls.client().call(IncidentEndpoints.PLAN_REWRITE,
            new RewritePlanRequest(id, credential, value, isRotated, selected, reviewed, after)),
        RewritePlanResponse::next).plan());
  }

  /** Whether a person selects a doubtful place. */
  boolean offer(String action, Edit edit) throws CommandException {
    return Confirmation.offer(console, Printable.line(action + " " + edit.label()
        + (edit.doubt().isEmpty() ? "" : ", although " + edit.doubt()) + "?")) && selected.add(edit.label());
  }

  /** Prints the plan, and returns whether there is a place to write. */
  boolean review(String name, RewritePlan plan, boolean offersDoubtful) throws CommandException {
    List<Edit> edits = plan.edits();
    console.out().println(name + " is in " + edits.size() + (edits.size() == 1 ? " place:" : " places:"));
    for (Edit edit : edits) {
      console.out().println((edit.isWritable() ? "  replace  " : "  skip     ") + describe(edit));
      if (edit.isWritable() && !edit.planned().doubts().isEmpty())
        console.out().println("           selected, although " + String.join("; ", edit.planned().doubts()));
      console.out().println("           writer:  " + edit.planned().writer());
      console.out().println("           readers: " + String.join(", ", edit.planned().readers()));
    }
    console.out().flush();
    for (Edit edit : edits) {
      if (edit.isWritable() || (offersDoubtful && edit.obstacle().isEmpty() && offer("Also write", edit)))
        reviewed.add(edit.planned());
    }
    return !reviewed.isEmpty();
  }

  /** The place, with its syntax or with why it is skipped. */
  private static String describe(Edit edit) {
    if (edit.isWritable())
      return edit.label() + " (" + edit.syntax() + ")";
    return edit.label() + ": " + (edit.obstacle().isEmpty()
        ? edit.doubt() + "; to write it anyway, add " + PlaceSelection.argumentFor(edit.label())
        : edit.obstacle());
  }

  /** A rejected write does not stop the others. Throws if the cluster is unavailable. */
  void write(RewritePlan plan) {
    plan.writes().forEach(write -> write(write, plan.edits().stream()
        .filter(each -> each.isWritable() && each.planned().place().path().equals(write.path())).toList()));
    plan.edits().stream().filter(each -> !each.isWritable())
        .forEach(each -> console.out().println("unchanged " + describe(each)));
  }

  private void write(RewritePlan.Write write, List<Edit> edits) {
    try {
      WriteSecretAnswer written = calls.client()
          .writeJson(
              new WriteJsonRequest(write.path(), write.data().getBytes(UTF_8), false, OptionalLong.of(write.cas())));
      edits.forEach(each -> console.out().println("replaced " + describe(each) + " in version " + written.version()));
      console.out().flush();
      if (!written.warning().isEmpty())
        console.notice(write.path() + ": " + written.warning());
    } catch (SpikeException e) {
      if (e.outcomeUnknown() || e.status() == 0 || e.status() >= 500) {
        console.notice("stopped at " + write.path() + "; to resume, repeat the command with the same value");
        throw e;
      }
      edits.forEach(each -> console.out().println("unchanged " + each.label() + ": " + (e.currentVersion().isPresent()
          ? "the secret has changed since the plan"
          : "the write failed: " + e.getMessage())));
    }
  }
}
