package io.spike.cli.tenant;

import io.spike.api.AsOf;
import io.spike.api.ListNamesAnswer;
import io.spike.api.ListNamesRequest;
import io.spike.api.TenantRestoreAnswer;
import io.spike.api.TenantRestoreAnswer.Becomes;
import io.spike.api.TenantRestoreAnswer.Change;
import io.spike.api.TenantRestoreRequest;
import io.spike.api.text.ShellWord;
import io.spike.cli.command.CallErrors;
import io.spike.cli.command.ClusterVerb;
import io.spike.cli.command.Confirmation;
import io.spike.cli.command.Console;
import io.spike.cli.command.ReadArguments;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import io.spike.cli.output.Table;
import io.spike.client.SpikeClient;
import io.spike.client.SpikeException;
import java.util.ArrayList;
import java.util.List;

/**
 * The {@code spike tenant restore} command: previews and then rolls back a tenant's secrets to an earlier point in
 * time. Each {@link Change} has the secret's current version ({@code now}), its earlier version ({@code then}) and the
 * outcome ({@code becomes}).
 */
public final class TenantRestore extends ClusterVerb {

  private static final String AS_OF = "--as-of";
  private static final String DRY_RUN = "--dry-run";
  private static final String SECRET = "--secret";

  public TenantRestore() {
    super(/* write= */ true);
  }

  @Override
  protected Command declareCommand() {
    return Confirmation.addTo(Command.named("restore", "<name>",
        "Roll back a tenant's secrets to an earlier point in time.",
        "Accepts a tenant, a folder such as tenants/acme/team-a/, or one secret. Shows the differences without",
        "values and prompts for confirmation. Each changed secret gets a new version with the earlier values.",
        "Secrets that did not exist then are deleted; 'spike secret undelete' restores them. Policies are not\n"
            + "changed. Lists any secrets that cannot be rolled back and then exits with 5." + "\n\nExample:"
            + "\n  spike tenant restore acme --as-of 2h --dry-run")
        .with(Flag.value("MOMENT", "a log position (1.42), a timestamp, a date or a time ago (2h); required", AS_OF))
        .with(Flag.toggle("treat a name without a slash as the path of a secret, not as a tenant", SECRET))
        .with(Flag.toggle("show the differences without changing anything; exit with 10 if any can be rolled back",
            DRY_RUN)));
  }

  @Override
  protected Call prepareCall(ParsedArguments parsed, Console console) throws CommandException {
    String name = TenantArguments.name(parsed);
    String path = name.indexOf('/') < 0 && !parsed.has(SECRET) ? "tenants/" + name + "/" : name;
    if (!parsed.has(AS_OF))
      throw CommandException.usage(AS_OF + " is required; give a log position (1.42), a timestamp, a date or a time "
          + "ago (2h).");
    AsOf asOf = ReadArguments.parseAsOf(parsed, AS_OF);
    return client -> {
      Plan plan = preview(client, name, path, asOf.toString());
      plan.warnings.forEach(console::notice);
      if (plan.changes.isEmpty()) {
        console.out().println("Nothing to roll back: all " + (plan.warnings.isEmpty() ? "" : "other ")
            + "secrets match their state at " + plan.targetPosition + ".");
        return ExitCode.OK;
      }
      print(console, plan.changes);
      long restorableCount = plan.changes.stream().filter(change -> !isUnrestorable(change)).count();
      if (parsed.has(DRY_RUN))
        return restorableCount == 0 ? ExitCode.CONFLICT : ExitCode.CHANGES;
      if (restorableCount == 0 || !Confirmation.confirm(parsed, console,
          "Roll back " + restorableCount + (restorableCount == 1 ? " secret" : " secrets") + " to "
              + plan.targetPosition + "?"))
        return restorableCount == 0 ? ExitCode.CONFLICT : ExitCode.OK;
      Plan result = sendPaged(client,
          new TenantRestoreRequest(plan.path, plan.targetPosition, plan.plannedAtPosition, "", false));
      List<Change> conflicts = result.changes.stream().filter(change -> change.becomes() == Becomes.CONFLICT).toList();
      if (!conflicts.isEmpty())
        print(console, conflicts);
      console.out().println(result.changes.stream().filter(change -> !isUnrestorable(change)).count() + " of "
          + result.changes.size() + " rolled back to " + plan.targetPosition + ".");
      return result.changes.stream().anyMatch(TenantRestore::isUnrestorable) ? ExitCode.CONFLICT : ExitCode.OK;
    };
  }

  /**
   * The combined result of all pages. {@code plannedAtPosition} is the log position of the current state that was
   * compared with {@code targetPosition}.
   */
  private record Plan(String path, String targetPosition, String plannedAtPosition, List<Change> changes,
      List<String> warnings) {}

  private static Plan preview(SpikeClient client, String name, String path, String to) throws CommandException {
    try {
      return differences(client, path, to);
    } catch (SpikeException e) {
      if (e.kind() == SpikeException.Kind.NOT_FOUND && !name.equals(path))
        throw CallErrors.of(e, false).withDetail("There is no tenant '" + name + "'. For a folder, write '" + name
            + "/'; for a secret, add " + SECRET + ".");
      if (e.kind() == SpikeException.Kind.DENIED && !e.invalidToken() && !CallErrors.hasDenialReason(e))
        throw CallErrors.of(e, false).withDetail("To roll back a folder with your own permissions, run: "
            + "spike secret rollback -r " + ShellWord.of(path) + " --as-of " + to);
      throw e;
    }
  }

  /** The differences for the secret at this path or, if there is none, for the folder. */
  private static Plan differences(SpikeClient client, String path, String to) throws CommandException {
    Plan plan = sendPaged(client, new TenantRestoreRequest(path, to, "", "", true));
    if (!plan.changes.isEmpty() || exists(client, path))
      return plan;
    if (path.endsWith("/"))
      throw new CommandException(ExitCode.NOT_FOUND, "No secrets found in " + path + ".");
    return differences(client, path + "/", to);
  }

  /** Whether a secret exists or existed there; a tenant's root may be empty. */
  private static boolean exists(SpikeClient client, String path) {
    if (path.matches("tenants/[^/]*/"))
      return true;
    // The path itself sorts before all longer paths.
    ListNamesAnswer first = client.names(new ListNamesRequest(path, true, "", true, "", 1));
    return path.endsWith("/")
        ? !first.names().isEmpty()
        : first.names().stream().anyMatch(name -> name.path().equals(path));
  }

  private static Plan sendPaged(SpikeClient client, TenantRestoreRequest first) {
    List<Change> changes = new ArrayList<>();
    List<String> warnings = new ArrayList<>();
    TenantRestoreRequest request = first;
    while (true) {
      TenantRestoreAnswer page = client.tenants().restore(request);
      changes.addAll(page.changes());
      warnings.addAll(page.warnings());
      // Pin the same positions for all pages, despite new writes.
      request = new TenantRestoreRequest(first.path(), page.to().toString(), page.seen().toString(), page.next(),
          first.dryRun());
      if (page.next().isEmpty())
        return new Plan(first.path(), request.to(), request.seen(), changes, warnings);
    }
  }

  private static boolean isUnrestorable(Change change) {
    return change.becomes() == Becomes.LOST || change.becomes() == Becomes.CONFLICT;
  }

  private static void print(Console console, List<Change> changes) {
    Table table = new Table("SECRET", "CURRENT", "TARGET", "RESULT");
    changes.forEach(change -> table.row(change.path(), formatVersion(change.now()), formatVersion(change.then()),
        switch (change.becomes()) {
          case WRITE -> "a new version with the values of " + formatVersion(change.then());
          case DELETE -> "deleted";
          case LOST, CONFLICT -> "unchanged: " + change.why();
        }));
    table.print(console.out());
  }

  private static String formatVersion(long number) {
    return number == 0 ? "none" : "version " + number;
  }
}
