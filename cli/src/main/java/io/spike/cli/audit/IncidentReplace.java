package io.spike.cli.audit;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.spike.api.CredentialPlace;
import io.spike.api.IncidentItem;
import io.spike.api.RewritePlan;
import io.spike.cli.command.ClusterVerb;
import io.spike.cli.command.Confirmation;
import io.spike.cli.command.Console;
import io.spike.cli.io.TextFile;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The {@code spike incident replace} command. */
final class IncidentReplace extends ClusterVerb {

  private static final String DRY_RUN = "--dry-run";

  IncidentReplace() {
    super(/* write= */ true);
  }

  @Override
  protected Command declareCommand() {
    return Confirmation.addTo(Command
        .named("replace", "<id> <credential>", "Replace a credential in every secret that has it.",
            """
                Name the credential by its ID, its name or one of its places. The new value comes from a hidden prompt or, with --yes,
                from standard input. A place that could be planted or a coincidence has its own prompt, or needs --place. Nothing is written
                where the subject can read, or to a rule's keys. Exits with 10 if a place keeps the old value; repeat it to resume.

                Example:
                  spike incident replace 3 STRIPE_SECRET_KEY
                  spike incident replace 3 private_key --yes < key.pem""")
        .with(Flag.toggle("print the plan and change nothing; exits with 10 if it skips a place", DRY_RUN))
        .with(PlaceSelection.flag()));
  }

  @Override
  protected boolean isLongRunning(ParsedArguments parsed) {
    return true;
  }

  @Override
  protected Call prepareCall(ParsedArguments parsed, Console console) throws CommandException {
    List<String> arguments = parsed.arguments(2, Integer.MAX_VALUE);
    // The usual errors would print the argument.
    if (arguments.size() > 2 || arguments.getLast().contains("="))
      throw CommandException.usage("name one credential, without a value; type that at the prompt, or pipe it in.");
    if (!parsed.has(DRY_RUN) && !Confirmation.isConfirmed(parsed) && !console.isInteractive())
      throw CommandException.usage("a value on standard input needs --yes; review the plan with --dry-run first.");
    return client -> replace(new IncidentCalls(client, console), arguments.getFirst(), arguments.getLast(), parsed);
  }

  private static int replace(IncidentCalls calls, String id, String name, ParsedArguments parsed)
      throws CommandException {
    Console console = calls.console();
    IncidentCalls.Scan scan = calls.get(id);
    IncidentItem row = findCredential(scan, name);
    PlaceSelection selection = PlaceSelection.of(parsed);
    Replacement replacement = new Replacement(calls, console, id, row.id(), false, selection);
    RewritePlan plan = replacement.plan("");
    selection.requireAmong(
        Stream.concat(plan.edits().stream().map(edit -> edit.planned().place()), plan.former().stream()).toList());
    scan.items().stream().filter(item -> item.isSecret() && item.isAccepted() && !isThroughCredential(scan, item))
        .forEach(item -> console
            .notice("warning: " + item.name() + " was accepted as a whole, so it keeps the old value if it has it"));
    boolean isDryRun = parsed.has(DRY_RUN);
    if (plan.edits().isEmpty()) {
      if (!isDryRun && !console.isInteractive())
        requireAccepted(replacement.plan(readValue(row.name(), console)));
      console.notice("nothing was written: no current secret that you may read has the old value");
      return report(console, id, row);
    }
    if (!replacement.review(row.name(), plan, !isDryRun && Confirmation.canPrompt(parsed, console)) || isDryRun)
      return plan.edits().stream().allMatch(RewritePlan.Edit::isWritable) ? ExitCode.OK : ExitCode.CHANGES;
    if (!Confirmation.confirm(parsed, console, "Replace it?"))
      return ExitCode.CONFLICT;
    plan = replacement.plan(readValue(row.name(), console));
    requireAccepted(plan);
    replacement.write(plan);
    return report(console, id, IncidentRows.find(calls.get(id), row.id()));
  }

  private static String readValue(String name, Console console) throws CommandException {
    Optional<byte[]> typed = console
        .readHiddenLines("New value of " + name + " (hidden; finish with Enter and Ctrl-D): ");
    if (typed.isEmpty() && console.isStdinTerminal())
      throw CommandException
          .usage("cannot hide terminal input; pipe the value in, or do not redirect standard output.");
    return typed.isPresent() ? new String(typed.get(), UTF_8) : TextFile.read("-", console);
  }

  private static void requireAccepted(RewritePlan plan) throws CommandException {
    if (plan.conflict())
      throw new CommandException(ExitCode.CONFLICT, "Nothing was changed: " + plan.rejection() + ".");
    if (!plan.rejection().isEmpty())
      throw CommandException.usage("nothing was changed: " + plan.rejection() + ".");
  }

  private static boolean isThroughCredential(IncidentCalls.Scan scan, IncidentItem accepted) {
    return scan.response().credentials().stream()
        .anyMatch(row -> !row.places().isEmpty() && Objects.equals(row.resolution(), accepted.resolution()));
  }

  private static IncidentItem findCredential(IncidentCalls.Scan scan, String name) throws CommandException {
    if (scan.response().credentials().isEmpty())
      throw new CommandException(ExitCode.NOT_FOUND,
          "The incident lists no credentials. That needs feature level 7, and an"
              + " administrator who may read its secrets; see 'spike incident get " + scan.incident().id() + "'.");
    IncidentItem row = IncidentRows.find(scan, name);
    if (!row.isCredential())
      throw CommandException.usage(
          row.name() + " is not a credential; name one that 'spike incident get " + scan.incident().id() + "' lists.");
    return row;
  }

  /** Only a scan can show that the old value is gone. */
  private static int report(Console console, String id, IncidentItem row) {
    if (!row.places().isEmpty()) {
      console.out().println("The old value is still in "
          + row.places().stream().map(CredentialPlace::label).distinct().collect(Collectors.joining(", ")) + ".");
      return ExitCode.CHANGES;
    }
    if (row.state() != IncidentItem.State.REPLACED) {
      console.out().println(row.name() + " is " + row.state().wire() + ": " + row.detail() + ".");
      return row.state() == IncidentItem.State.RESOLVED ? ExitCode.OK : ExitCode.CHANGES;
    }
    console.out().println(row.name()
        + " is replaced. Once applications have the new value, revoke the old one at its provider, and confirm that:");
    console.out().println("  spike incident resolve " + id + " " + row.id() + " --reason REASON");
    return ExitCode.OK;
  }
}
