package io.spike.cli.policy;

import io.spike.api.PutPolicyRequest;
import io.spike.cli.ClusterVerb;
import io.spike.cli.CommandException;
import io.spike.cli.Console;
import io.spike.cli.Format;
import io.spike.cli.audit.Gaps;
import io.spike.cli.line.Command;
import io.spike.cli.line.Flag;
import io.spike.cli.line.Parsed;
import java.time.Instant;
import java.util.List;
import java.util.SortedMap;

/** {@code spike policy simulate}. */
public final class PolicySimulate extends ClusterVerb {

  private static final String FILE = "--file";

  /** Reads. */
  public PolicySimulate() {
    super(false);
  }

  @Override
  protected Command declare() {
    return Format.addLongTo(Rehearsal.addTo(Command.named("simulate", "",
        "Tells who would lose or gain access by changed policies, from what was asked for lately.",
        "Exits with 10 if anybody would, else with 9 if records were unavailable, else with 0. Changes nothing.")
        .with(
            Flag.value("FILE", "a file, or a directory of .yaml, .yml and .json files; may be given again", "-f", FILE)
                .repeatable())
        .with(
            Flag.value("NAME", "as if this policy were deleted; may be given again", Rehearsal.WITHOUT).repeatable())));
  }

  @Override
  protected Call prepare(Parsed parsed, Console console) throws CommandException {
    parsed.arguments(0, 0);
    Format format = Format.of(parsed);
    if (format == Format.YAML)
      throw CommandException.usage("effects are not available as YAML; --format json gives one object a line.");
    List<String> deleted = parsed.values(Rehearsal.WITHOUT);
    if (!parsed.has(FILE) && deleted.isEmpty())
      throw CommandException.usage("name changed policies by " + FILE + ", or those to do without by "
          + Rehearsal.WITHOUT + ".");
    List<PutPolicyRequest> written = parsed.has(FILE) ? read(parsed, console) : List.of();
    Instant since = Rehearsal.since(parsed);
    return client -> {
      Gaps gaps = new Gaps();
      return Rehearsal.print(console, format, Rehearsal.effects(client, written, deleted, since, gaps), gaps);
    };
  }

  private static List<PutPolicyRequest> read(Parsed parsed, Console console) throws CommandException {
    SortedMap<String, PutPolicyRequest> policies = PolicyFiles.read(console, parsed.values(FILE));
    return List.copyOf(policies.values());
  }
}
