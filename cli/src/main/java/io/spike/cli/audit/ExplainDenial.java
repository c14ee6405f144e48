package io.spike.cli.audit;

import io.spike.api.AuditQuery;
import io.spike.api.ExplainRequest;
import io.spike.api.GrantAccessRequest;
import io.spike.api.WhyAnswer;
import io.spike.api.access.EscapedIds;
import io.spike.api.text.ShellWord;
import io.spike.api.wire.RawJson;
import io.spike.api.wire.ReportCodecs;
import io.spike.cli.command.ClusterVerb;
import io.spike.cli.command.Console;
import io.spike.cli.command.ReadArguments;
import io.spike.cli.config.kind.PolicyFields;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import io.spike.cli.output.Format;
import io.spike.cli.output.Renderer;
import io.spike.client.CallOptions;
import io.spike.client.SpikeClient;
import io.spike.client.SpikeException;
import java.io.PrintStream;
import java.time.temporal.ChronoUnit;
import java.util.List;

/** The {@code spike why} command: explains a recorded denial, or checks the access of a subject. */
public final class ExplainDenial extends ClusterVerb {

  private static final String ACTION = "--action";

  public ExplainDenial() {
    super(/* write= */ false);
  }

  @Override
  protected Command declareCommand() {
    return ReadArguments.addTo(Format.addTo(Command.named("why", "<reference> | <subject> <path>",
        "Explain why a request was denied, or whether a subject has access to a path.",
        """
            The reference is the request ID that the denied command printed. The result has the rule that applied, the
            closest policies and their authors, the change that revoked access, and the narrowest grant that would allow it.
            With a subject, spelled as in 'spike access grant', and a path, it shows the policy that allows the action, or
            those that almost match, and exits with 3 if it is denied. The path can also be spike/system/acl (manage
            policies), spike/system/secret (list all secrets) or spike/system/cipher/exec (encrypt and decrypt).

            Examples:
              spike why REQUEST_ID
              spike why ann@example.org app/db --action write""")
        .with(Flag.value("ACTION",
            "permission to check: read or get (values), metadata, list, put (add versions), delete, undelete, "
                + "write (also destroy), execute (encrypt and decrypt) or super (all)",
            ACTION).withDefault("read"))));
  }

  @Override
  protected CallOptions options(ParsedArguments parsed, CallOptions common) throws CommandException {
    return ReadArguments.applyTo(parsed, common);
  }

  @Override
  protected Call prepareCall(ParsedArguments parsed, Console console) throws CommandException {
    List<String> arguments = parsed.arguments(1, 2);
    if (arguments.contains(""))
      throw CommandException.usage("an argument is empty; give a reference, or a subject and a path.");
    Format format = Format.of(parsed);
    if (arguments.size() == 2)
      return new PermissionCheck(new ExplainRequest(EscapedIds.fromReadable(arguments.getFirst()), arguments.getLast(),
          PolicyFields.requirePermission(parsed.value(ACTION, ""), "")), format, console);
    if (parsed.has(ACTION) || parsed.has(ReadArguments.AS_OF))
      throw CommandException.usage(ACTION + " and --as-of require a subject and a path: spike why SUBJECT PATH");
    String reference = arguments.getFirst();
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
