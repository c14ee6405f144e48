package io.spike.cli.audit;

import io.spike.api.AsOf;
import io.spike.api.DiffAnswer;
import io.spike.api.DiffRequest;
import io.spike.api.Difference;
import io.spike.api.wire.RawJson;
import io.spike.api.wire.ReportCodecs;
import io.spike.cli.command.ClusterVerb;
import io.spike.cli.command.Console;
import io.spike.cli.command.ReadArguments;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import io.spike.cli.output.Format;
import io.spike.cli.output.Renderer;
import io.spike.client.SpikeClient;
import java.io.PrintStream;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The {@code spike audit diff} command: shows what changed between two points in time, and who changed it. */
public final class AuditDiff extends ClusterVerb {

  private static final String FROM = "--from";
  private static final String TO = "--to";

  public AuditDiff() {
    super(/* write= */ false);
  }

  @Override
  protected Command declareCommand() {
    return Format.addTo(Command.named("diff", "", "Show what changed between two points in time, and who changed it.",
        "Covers secret versions (without values), policies, issuers, tenants, keys, transit keys, mount aliases,",
        "groups, secret IDs and members. Lines start with + (added), - (removed) or ~ (changed).",
        "-f json prints one object per line." + "\n\nExample:"
            + "\n  spike audit diff --from 2026-01-02 --to 2h")
        .with(Flag.value("MOMENT", "start: a log position (1.42), a timestamp, a date or a time ago (2h); required",
            FROM))
        .with(Flag.value("MOMENT", "end, in the same formats (default: now)", TO)));
  }

  @Override
  protected Call prepareCall(ParsedArguments parsed, Console console) throws CommandException {
    parsed.arguments(0, 0);
    Format format = Format.of(parsed);
    if (format == Format.YAML)
      throw CommandException.usage("this command does not support YAML; use -f json for one object per line.");
    if (!parsed.has(FROM))
      throw CommandException.usage(FROM + " is required; give a log position (1.42), a timestamp, a date or a time "
          + "ago (2h).");
    AsOf from = ReadArguments.parseRangeStart(parsed, FROM);
    String to = parsed.has(TO) ? ReadArguments.parseAsOf(parsed, TO).toString() : "";
    return client -> {
      AuditGapCollector gaps = new AuditGapCollector();
      Collection<Difference> all = fetchDifferences(client, from.toString(), to, gaps);
      Renderer renderer = new Renderer(console.out(), format);
      all.forEach(each -> renderer.printRecord(RawJson.of(ReportCodecs.line(each)), () -> print(console.out(), each)));
      if (all.isEmpty() && gaps.isEmpty())
        console.hint("no changes");
      return gaps.finishOutput(console, format);
    };
  }

  private record SubjectKey(String subject, String name, String tenant) {}

  private static Collection<Difference> fetchDifferences(SpikeClient client, String from, String to,
      AuditGapCollector gaps) {
    Map<SubjectKey, Difference> all = new LinkedHashMap<>();
    DiffRequest request = new DiffRequest(from, to, 0);
    while (true) {
      DiffAnswer page = client.reports().diff(request);
      page.differences().forEach(each -> all.merge(new SubjectKey(each.subject(), each.name(), each.tenant()), each,
          AuditDiff::merge));
      page.gaps().forEach(gaps);
      if (page.next() == 0)
        return all.values();
      // Pin the end position for all pages, despite new writes.
      request = new DiffRequest(from, page.to().toString(), page.next());
    }
  }

  private static Difference merge(Difference first, Difference next) {
    return new Difference(first.subject(), first.name(), first.tenant(), first.before(), next.after(),
        union(first.kinds(), next.kinds()), union(first.actors(), next.actors()), first.entries() + next.entries(),
        next.position(), next.time());
  }

  private static List<String> union(List<String> first, List<String> next) {
    Set<String> all = new LinkedHashSet<>(first);
    all.addAll(next);
    return List.copyOf(all);
  }

  private static void print(PrintStream out, Difference difference) {
    boolean hasState = List
        .of("secret", "policy", "issuer", "transit-key", "mount", "groups", "login-roles", "secret-id", "id-block")
        .contains(difference.subject());
    String sign = difference.kinds().contains("TenantCreated")
        ? "+"
        : !hasState || difference.before().isEmpty() == difference.after().isEmpty()
            ? "~"
            : difference.after().isEmpty() ? "-" : "+";
    String name = difference.tenant().isEmpty() ? difference.name() : difference.name() + " of " + difference.tenant();
    out.println(sign + " " + difference.subject() + (name.isEmpty() ? "" : " " + name.strip()));
    if (!difference.before().isEmpty() && !difference.before().equals(difference.after()))
      out.println("    - " + difference.before());
    if (!difference.after().isEmpty())
      out.println("    + " + difference.after());
    out.println("    " + String.join(", ", difference.kinds()) + ", last at " + difference.position() + ", "
        + difference.time().truncatedTo(ChronoUnit.SECONDS) + ", by " + String.join(", ", difference.actors()));
  }
}
