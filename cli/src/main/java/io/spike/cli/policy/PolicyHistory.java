package io.spike.cli.policy;

import io.spike.api.PolicyHistoryAnswer;
import io.spike.api.PolicyHistoryAnswer.Change;
import io.spike.api.wire.Codecs;
import io.spike.api.wire.GoTime;
import io.spike.api.wire.RawJson;
import io.spike.cli.command.ClusterVerb;
import io.spike.cli.command.Console;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.ParsedArguments;
import io.spike.cli.output.Fields;
import io.spike.cli.output.Format;
import io.spike.cli.output.Renderer;
import io.spike.cli.output.Table;
import io.spike.client.SpikeClient;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;

/** {@code spike policy history}: who wrote and deleted the versions of a policy, and when. */
public final class PolicyHistory extends ClusterVerb {

  public PolicyHistory() {
    super(/* write= */ false);
  }

  @Override
  protected Command declareCommand() {
    return Format.addTo(PolicyArguments.addName(Command.named("history", "[name]",
        "Show who wrote or deleted each version of a policy, newest first.",
        "To see the contents of any version, use 'spike policy get --version'.")));
  }

  @Override
  protected Call prepareCall(ParsedArguments parsed, Console console) throws CommandException {
    String name = PolicyArguments.name(parsed);
    Format format = Format.of(parsed);
    return client -> {
      print(console.out(), format, fetchAllChanges(client, name));
      return ExitCode.OK;
    };
  }

  private static List<Change> fetchAllChanges(SpikeClient client, String name) {
    List<Change> changes = new ArrayList<>();
    long next = 0;
    do {
      PolicyHistoryAnswer page = client.policyHistory(name, next);
      changes.addAll(page.changes());
      next = page.next();
    } while (next != 0);
    return changes;
  }

  private static void print(PrintStream out, Format format, List<Change> changes) {
    RawJson json = RawJson.of(Codecs.of(PolicyHistoryAnswer.class).encode(new PolicyHistoryAnswer(changes, 0, null)));
    List<Fields> yaml = changes.stream()
        .map(change -> new Fields().add("version", change.version()).add("deleted", change.deleted())
            .add("position", change.position()).add("time", change.time()).add("actor", change.actor()))
        .toList();
    new Renderer(out, format).print(json, new Fields().add("changes", yaml), () -> {
      Table table = new Table("VERSION", "CHANGE", "POSITION", "TIME", "BY");
      changes.forEach(change -> table.row(Long.toString(change.version()), change.deleted() ? "deleted" : "written",
          change.position().toString(), GoTime.format(change.time()), change.actor()));
      table.print(out);
    });
  }
}
