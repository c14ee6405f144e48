package io.spike.cli.policy;

import io.spike.api.PolicyMatches;
import io.spike.api.PutPolicyRequest;
import io.spike.api.SimulateAnswer;
import io.spike.api.SimulateAnswer.Effect;
import io.spike.api.SimulateRequest;
import io.spike.api.access.EscapedIds;
import io.spike.api.wire.Codecs;
import io.spike.api.wire.RawJson;
import io.spike.api.wire.SimulateCodecs;
import io.spike.cli.audit.AuditGapCollector;
import io.spike.cli.command.Console;
import io.spike.cli.command.Progress;
import io.spike.cli.command.TimeRangeFlags;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import io.spike.cli.output.Format;
import io.spike.cli.output.Renderer;
import io.spike.cli.output.RoleGrants;
import io.spike.client.SpikeClient;
import java.io.PrintStream;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Has the cluster evaluate the requests in its audit log against changed policies, and prints who would gain or lose
 * access.
 */
final class PolicyChangeSimulator {

  /** The flag that names policies whose deletion is simulated. */
  static final String WITHOUT = "--without";

  private static final String SINCE = "--since";
  private static final Duration DEFAULT_WINDOW = Duration.ofDays(30);

  private PolicyChangeSimulator() {}

  static Command addTo(Command command) {
    return command
        .with(Flag.value("TIME", "use requests since a timestamp, a date or a time ago (7d) (default: 30d)", SINCE));
  }

  static Instant since(ParsedArguments parsed) throws CommandException {
    Instant since = TimeRangeFlags.of(parsed).since();
    return since == null ? Instant.now().minus(DEFAULT_WINDOW) : since;
  }

  /** What the written policies match now, and what would change for recorded requests. */
  record Simulation(List<PolicyMatches> matches, List<Effect> effects) {}

  static Simulation fetch(SpikeClient client, Console console, List<PutPolicyRequest> written, List<String> deleted,
      Instant since,
      AuditGapCollector gaps) {
    List<PolicyMatches> matches = new ArrayList<>();
    Map<List<Object>, Effect> all = new LinkedHashMap<>();
    SimulateRequest request = new SimulateRequest(written, deleted, since, "");
    try (Progress progress = Progress.start(console, "replaying requests", "pages", 0)) {
      while (true) {
        SimulateAnswer page = client.reports().simulate(request);
        for (Effect effect : page.effects()) {
          all.merge(List.of(effect.actor(), effect.operation(), effect.path()), effect,
              (newer, older) -> new Effect(newer.gains(), newer.actor(), newer.operation(), newer.path(), newer.rule(),
                  newer.count() + older.count(), newer.last()));
        }
        progress.advance(1);
        matches.addAll(page.matches());
        page.gaps().forEach(gaps);
        if (page.next().isEmpty())
          return new Simulation(matches, List.copyOf(all.values()));
        request = new SimulateRequest(written, deleted, since, page.next());
      }
    }
  }

  static void printMatches(Console console, Format format, List<PolicyMatches> all) {
    PrintStream out = console.out();
    for (PolicyMatches matches : all) {
      new Renderer(out, format).printRecord(RawJson.of(Codecs.of(PolicyMatches.class).encode(matches)), () -> {
        String atLeast = matches.truncated() ? "at least " : "";
        out.println("policy " + matches.policy() + " matches " + atLeast + matches.secretCount()
            + (matches.secretCount() == 1 ? " secret and " : " secrets and ") + atLeast + matches.identityCount()
            + (matches.identityCount() == 1 ? " known identity" : " known identities"));
        printList(out, "secret", matches.secrets(), matches.secretCount());
        printList(out, "operation", matches.operations(), 0);
        printList(out, "identity", matches.identities().stream().map(EscapedIds::toReadable).toList(),
            matches.identityCount());
        printList(out, "login role", matches.roles().stream().map(RoleGrants::describe).toList(), 0);
      });
    }
  }

  private static void printList(PrintStream out, String label, List<String> items, long total) {
    items.forEach(item -> out.println("  " + label + ": " + item));
    if (total > items.size())
      out.println("  and " + (total - items.size()) + " more");
  }

  /** Returns the exit code; a change takes precedence over a gap (unavailable audit records). */
  static int print(Console console, Format format, List<Effect> effects, AuditGapCollector gaps) {
    Renderer renderer = new Renderer(console.out(), format);
    for (Effect effect : effects) {
      renderer.printRecord(RawJson.of(SimulateCodecs.line(effect)), () -> console.out()
          .println((effect.gains() ? "+ " : "- ") + EscapedIds.toReadable(effect.actor())
              + (effect.gains() ? " gains " : " loses ")
              + effect.operation() + " of " + effect.path() + " by " + effect.rule() + "; requested " + effect.count()
              + (effect.count() == 1 ? " time" : " times") + ", last "
              + effect.last().truncatedTo(ChronoUnit.SECONDS)));
    }
    if (effects.isEmpty() && gaps.isEmpty())
      console.hint("no recorded request would be affected");
    int gapExitCode = gaps.finishOutput(console, format);
    return effects.isEmpty() ? gapExitCode : ExitCode.CHANGES;
  }
}
