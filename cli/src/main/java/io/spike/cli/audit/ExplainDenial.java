package io.spike.cli.audit;

import io.spike.api.AuditQuery;
import io.spike.api.EscapedIds;
import io.spike.api.GrantAccessRequest;
import io.spike.api.ShellWord;
import io.spike.api.WhyAnswer;
import io.spike.api.wire.RawJson;
import io.spike.api.wire.ReportCodecs;
import io.spike.cli.command.ClusterVerb;
import io.spike.cli.command.Console;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.ParsedArguments;
import io.spike.cli.output.Format;
import io.spike.cli.output.Renderer;
import io.spike.client.SpikeClient;
import io.spike.client.SpikeException;
import java.io.PrintStream;
import java.time.temporal.ChronoUnit;

/** The {@code spike why} command: explains why a request was denied, from the audit record of the denial. */
public final class ExplainDenial extends ClusterVerb {

  public ExplainDenial() {
    super(/* write= */ false);
  }

  @Override
  protected Command declareCommand() {
    return Format.addTo(Command.named("why", "<reference>", "Explain why a request was denied.",
        "The reference is the request ID that the denied command printed. Shows the rule that applied, the",
        "closest policies and their authors, the change that revoked access, and the narrowest grant that would allow it."
            + "\n\nExample:"
            + "\n  spike why REQUEST_ID"));
  }

  @Override
  protected Call prepareCall(ParsedArguments parsed, Console console) throws CommandException {
    String reference = parsed.arguments(1, 1).getFirst();
    Format format = Format.of(parsed);
    if (format == Format.YAML)
      throw CommandException.usage("this command does not support YAML; use -f json.");
    return client -> {
      AuditGapCollector gaps = new AuditGapCollector();
      WhyAnswer response;
      try {
        response = find(client, reference);
      } catch (CommandException notFound) {
        client.audit().onGap(gaps)
            .query(AuditQuery.builder().outcome("denied").request(reference).limit(1).build(),
                _ -> false);
        if (gaps.isEmpty())
          throw notFound;
        console.notice("no denial with this reference was found");
        return gaps.finishOutput(console, format);
      }
      response.gaps().forEach(gaps);
      new Renderer(console.out(), format).print(RawJson.of(ReportCodecs.WHY_ANSWER.encode(response)),
          () -> print(console.out(), response));
      // The JSON object has its gaps already.
      return format == Format.JSON ? gaps.printNotices(console) : gaps.finishOutput(console, format);
    };
  }

  private static WhyAnswer find(SpikeClient client, String reference) throws CommandException {
    try {
      return client.reports().why(reference);
    } catch (SpikeException e) {
      if (e.kind() == SpikeException.Kind.NOT_FOUND)
        throw new CommandException(ExitCode.NOT_FOUND, "No denial with the reference '" + reference
            + "' was found. When a caller is denied more than ten times per second, most of its denials are recorded "
            + "without their request ID.");
      throw e;
    }
  }

  private static void print(PrintStream out, WhyAnswer response) {
    out.println("Denied: " + response.operation() + " of " + response.path());
    out.println("  to " + EscapedIds.toReadable(response.actor()));
    if (!response.login().isEmpty())
      out.println("  logged in as " + response.login());
    out.println("  at " + response.position() + ", " + response.time().truncatedTo(ChronoUnit.SECONDS));
    out.println("  because " + response.rule());
    if (response.count() > 1)
      out.print("  the last of " + response.count() + " denials counted in one record\n");
    WhyAnswer.Lost revokedAccess = response.lost();
    if (revokedAccess != null)
      out.print("Revoked: policy " + revokedAccess.policy() + " version " + revokedAccess.version()
          + " allowed it until it was "
          + revokedAccess.change() + "\n  at " + revokedAccess.position() + ", "
          + revokedAccess.time().truncatedTo(ChronoUnit.SECONDS) + ", by "
          + revokedAccess.author() + "\n");
    response.near()
        .forEach(closeMatch -> out
            .print("Close match: policy " + closeMatch.policy() + " version " + closeMatch.version() + " "
                + closeMatch.missing() + "\n  it applies to " + closeMatch.pathPattern() + " and "
                + closeMatch.spiffeIdPattern()
                + "\n  written at " + closeMatch.position() + " by " + closeMatch.author() + "\n"));
    GrantAccessRequest grant = response.grant();
    if (grant != null)
      out.println("To allow it: spike access grant " + ShellWord.of(grant.subject()) + " " + ShellWord.of(grant.path())
          + " --as " + grant.level());
    if (response.allowedNow())
      out.print("The request would now be allowed.\n");
  }
}
