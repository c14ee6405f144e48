package io.spike.cli.secret;

import io.spike.api.UndoPlanRequest;
import io.spike.api.UndoStep;
import io.spike.cli.command.ClusterVerb;
import io.spike.cli.command.Console;
import io.spike.cli.command.ReadArguments;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import io.spike.client.SpikeClient;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Runs {@code spike secret undelete --recursive}: undoes one deletion in a folder, or all since some time. */
record FolderUndelete(UndoPlanRequest request, ParsedArguments parsed, Console console) implements ClusterVerb.Call {

  static final String DELETION = "--deletion";
  static final String SINCE = "--since";
  private static final int MAX_LISTED = 5;

  static Command addTo(Command command) {
    return UndoRun.addDryRun(command
        .with(Flag.toggle("undo the latest deletion in the folder <path>, after a preview", "-r",
            FolderOperations.RECURSIVE))
        .with(Flag.value("ID", "with -r, undo this deletion; 'delete -r' prints its ID", DELETION))
        .with(Flag.value("MOMENT",
            "with -r, undo each secret's latest deletion after a log position, a time or a time ago (2h)", SINCE)));
  }

  static FolderUndelete of(String prefix, ParsedArguments parsed, Console console) throws CommandException {
    parsed.rejectTogether(DELETION, SINCE);
    parsed.rejectTogether(FolderOperations.RECURSIVE, "--all");
    String since = parsed.has(SINCE) ? ReadArguments.parseRangeStart(parsed, SINCE).toString() : "";
    return new FolderUndelete(new UndoPlanRequest(prefix, true, since, "", "", false, ""), parsed, console);
  }

  @Override
  public int run(SpikeClient client) throws CommandException {
    UndoPlan plan = UndoPlan.fetch(client, console, List.of(request.prefix()), request);
    return new UndoRun(client, parsed, console, "undelete and roll back their versions with -v")
        .run(parsed.has(SINCE) ? plan : selectDeletion(plan), List.of(request.prefix()), request);
  }

  private UndoPlan selectDeletion(UndoPlan plan) throws CommandException {
    List<UndoStep> newestFirst = plan.steps().stream().sorted(Comparator.comparing(UndoStep::before).reversed())
        .toList();
    String id = parsed.value(DELETION, newestFirst.isEmpty() ? "" : newestFirst.getFirst().deletion());
    UndoPlan selected = plan.filter(step -> step.deletion().equals(id));
    if (!parsed.has(DELETION))
      listDeletions(newestFirst.stream()
          .filter(step -> !step.deletion().equals(id) && step.status() == UndoStep.Status.READY).toList());
    else if (selected.steps().isEmpty() && plan.unchecked().isEmpty())
      throw new CommandException(ExitCode.NOT_FOUND, "No secret under " + request.prefix() + " has " + id
          + " as its latest deletion; to list the deletions, use --dry-run without " + DELETION + ".");
    return selected;
  }

  private void listDeletions(List<UndoStep> steps) {
    Map<String, List<UndoStep>> deletions = steps.stream()
        .collect(Collectors.groupingBy(UndoStep::deletion, LinkedHashMap::new, Collectors.toList()));
    deletions.values().stream().limit(MAX_LISTED)
        .forEach(deleted -> console.notice("not undoing the earlier deletion of "
            + (deleted.size() == 1 ? deleted.getFirst().path() : deleted.size() + " secrets") + " at "
            + deleted.getFirst().time() + "; select it with " + DELETION + " " + deleted.getFirst().deletion()));
    if (deletions.size() > MAX_LISTED)
      console.notice("there are " + deletions.size() + " earlier deletions; select several with " + SINCE);
  }
}
