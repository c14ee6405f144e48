package io.spike.cli.policy;

import io.spike.api.PutPolicyRequest;
import io.spike.cli.audit.AuditGapCollector;
import io.spike.cli.command.ClusterVerb;
import io.spike.cli.command.Console;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import io.spike.cli.output.Format;
import java.time.Instant;
import java.util.List;
import java.util.SortedMap;

/**
 * The {@code spike policy simulate} command: shows who would gain or lose access after a policy change, by evaluating
 * recorded requests against it.
 */
public final class PolicySimulate extends ClusterVerb {

  private static final String FILE = "--file";
  private static final String MATCHES = "--matches";

  public PolicySimulate() {
    super(/* write= */ false);
  }

  @Override
  protected Command declareCommand() {
    return Format.addLongTo(PolicyChangeSimulator.addTo(Command.named("simulate", "",
        "Show what a policy change matches, and which recent requests it would allow or deny.",
        "Changes nothing. Exits with 10 if any access would change, otherwise with 9 if audit records were\n"
            + "unavailable, otherwise with 0." + "\n\nExamples:" + "\n  spike policy simulate -f policies/ --since 7d"
            + "\n  spike policy simulate --without old-readers")
        .with(
            Flag.value("FILE", "policy file, or directory of .yaml, .yml and .json files; repeatable", "-f", FILE)
                .repeatable())
        .with(
            Flag.value("NAME", "simulate deleting this policy; repeatable", PolicyChangeSimulator.WITHOUT)
                .repeatable())
        .with(Flag.toggle("with --format json, also print what each policy matches", MATCHES))));
  }

  @Override
  protected Call prepareCall(ParsedArguments parsed, Console console) throws CommandException {
    parsed.arguments(0, 0);
    Format format = Format.of(parsed);
    if (format == Format.YAML)
      throw CommandException.usage("this command does not support YAML; use --format json for one object per line.");
    List<String> deleted = parsed.values(PolicyChangeSimulator.WITHOUT);
    if (!parsed.has(FILE) && deleted.isEmpty())
      throw CommandException
          .usage("specify changed policies with " + FILE + ", or deleted policies with " + PolicyChangeSimulator.WITHOUT
              + ".");
    List<PutPolicyRequest> written = parsed.has(FILE) ? read(parsed, console) : List.of();
    Instant since = PolicyChangeSimulator.since(parsed);
    return client -> {
      AuditGapCollector gaps = new AuditGapCollector();
      PolicyChangeSimulator.Simulation simulation = PolicyChangeSimulator.fetch(client, console, written, deleted,
          since, gaps);
      // Released scripts read every line of JSON as an effect.
      if (format == Format.HUMAN || parsed.has(MATCHES))
        PolicyChangeSimulator.printMatches(console, format, simulation.matches());
      return PolicyChangeSimulator.print(console, format, simulation.effects(), gaps);
    };
  }

  private static List<PutPolicyRequest> read(ParsedArguments parsed, Console console) throws CommandException {
    SortedMap<String, PutPolicyRequest> policies = PolicyFiles.read(console, parsed.values(FILE));
    return List.copyOf(policies.values());
  }
}
