package io.spike.cli.access;

import io.spike.api.ListAccessRequest;
import io.spike.api.ListAccessResponse;
import io.spike.api.endpoint.PolicyEndpoints;
import io.spike.cli.audit.RowPrinter;
import io.spike.cli.command.ClusterVerb;
import io.spike.cli.command.Console;
import io.spike.cli.command.Progress;
import io.spike.cli.command.ReadArguments;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import io.spike.cli.output.Format;
import io.spike.cli.output.Renderer;
import io.spike.client.CallOptions;
import java.io.PrintStream;
import java.util.List;

/** {@code spike access list}: who has access to a path, or what a subject has access to. */
final class AccessList extends ClusterVerb {

  private static final String PATH = "--path";
  private static final String ACTION = "--action";
  private static final String STARTS = "--starts";

  AccessList() {
    super(/* write= */ false);
  }

  @Override
  protected Command declareCommand() {
    return ReadArguments.addTo(RowPrinter.addTo(Command.named("list", "[subject] [path]",
        "Show who has access to a path, or what a subject has access to.",
        "Includes grants, other policies, groups, login roles and administrators, and those who can obtain access by",
        "writing policies or by creating the secret IDs of a role. With both arguments, it also shows what the subject",
        "has read there. With --action or --as-of, it lists the identities, patterns and login roles that have one",
        "permission on one path. Exits with 9 if entries may be missing.\n\n" + AccessCommands.NAMES_HELP + """


            Examples:
              spike access list tenants/shop/stripe
              spike access list tenants/shop/ --csv > review.csv
              spike access list ann@example.org
              spike access list tenants/shop/stripe --action write --as-of 2d""")
        .with(Flag.value("PATH", "the path, if it could be taken for a subject", PATH))
        .with(Flag.toggle("list each start of on-demand access to the path, with its reason", STARTS))
        .with(Flag.value("ACTION", "list who has this permission on the path (default with --as-of: read)", ACTION)
            .withChoices("read", "get", "write", "put", "delete", "undelete", "list", "metadata", "execute"))));
  }

  @Override
  protected CallOptions options(ParsedArguments parsed, CallOptions common) throws CommandException {
    return ReadArguments.applyTo(parsed, common);
  }

  @Override
  protected Call prepareCall(ParsedArguments parsed, Console console) throws CommandException {
    List<String> arguments = parsed.arguments(0, parsed.has(PATH) ? 1 : 2);
    if (arguments.contains(""))
      throw CommandException.usage("an argument is empty; give a subject, a path or both.");
    String first = arguments.isEmpty() ? "" : arguments.getFirst();
    Format format = RowPrinter.format(parsed);
    if (parsed.has(STARTS)) {
      if (arguments.size() > (parsed.has(PATH) ? 0 : 1) || isSubject(first) || parsed.has(ACTION)
          || ReadArguments.isForThePast(parsed, console))
        throw CommandException.usage("with " + STARTS + ", give only a path, or nothing for all paths.");
      return new StartsCall(parsed.value(PATH, first), format, console);
    }
    if (parsed.has(ACTION) || ReadArguments.isForThePast(parsed, console)) {
      if (arguments.size() != (parsed.has(PATH) ? 0 : 1) || (!parsed.has(ACTION) && isSubject(first)))
        throw CommandException.usage("with " + ACTION
            + " or for an earlier time, give only a path; to check one subject, run 'spike why SUBJECT PATH'.");
      return new WhoCanCall(parsed.value(PATH, first), parsed.value(ACTION, "read"), format, console);
    }
    ListAccessRequest request = arguments.size() == 2 || parsed.has(PATH) || isSubject(first)
        ? new ListAccessRequest(first, arguments.size() == 2 ? arguments.getLast() : parsed.value(PATH, ""),
            /* allHolders= */ format == Format.CSV)
        : new ListAccessRequest("", first, /* allHolders= */ format == Format.CSV);
    Renderer renderer = new Renderer(console.out(), format);
    return client -> {
      ListAccessResponse response;
      try (Progress _ = Progress.start(console, "searching")) {
        response = client.call(PolicyEndpoints.LIST_ACCESS, request);
      }
      if (format == Format.CSV)
        AccessCsv.print(renderer, request.subject(), response);
      else
        renderer.print(AccessPrinter.json(response), () -> print(console.out(), request, response));
      response.notes().forEach(console::notice);
      AccessPrinter.printGaps(console, response);
      return response.gaps().isEmpty() ? ExitCode.OK : ExitCode.INCOMPLETE;
    };
  }

  private static void print(PrintStream out, ListAccessRequest request, ListAccessResponse response) {
    AccessPrinter.printEntries(out, response);
    if (response.access().equals(ListAccessResponse.NO))
      out.println("The subject " + request.subject() + " has no access"
          + (request.path().isEmpty() ? "." : " to " + request.path() + "."));
    if (!request.subject().isEmpty() && !request.path().isEmpty())
      AccessPrinter.printReads(out, response);
  }

  private static boolean isSubject(String text) {
    return !text.endsWith("/") && !text.matches("(tenants/[^/]+/)?transit:.*")
        && (text.contains(":") || (text.contains("@") && !text.contains("/")));
  }
}
