package io.spike.cli.access;

import io.spike.api.AccessEntry;
import io.spike.api.ListAccessRequest;
import io.spike.api.ListAccessResponse;
import io.spike.api.RevokeAccessRequest;
import io.spike.api.RevokeAccessResponse;
import io.spike.api.endpoint.PolicyEndpoints;
import io.spike.api.text.ShellWord;
import io.spike.cli.command.CallErrors;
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
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** {@code spike access revoke}: removes a grant, and checks whether the subject has access all the same. */
final class AccessRevoke extends ClusterVerb {

  AccessRevoke() {
    super(/* write= */ true);
  }

  @Override
  protected Command declareCommand() {
    return Format.addTo(Command.named("revoke", "<subject> <path>",
        "Remove a grant, and show any access that remains and what the subject has read.",
        AccessCommands.NAMES_HELP
            + """


                Exits with 0 if the subject has no access left there, with 10 if it still has some, with 9 if that cannot be
                determined, and otherwise with 4 if there never was such a grant. When someone leaves, use 'spike incident open'.

                Example:
                  spike access revoke ann@example.org tenants/shop/"""));
  }

  @Override
  protected Call prepareCall(ParsedArguments parsed, Console console) throws CommandException {
    List<String> arguments = parsed.arguments(2, 2);
    RevokeAccessRequest request = new RevokeAccessRequest(arguments.getFirst(), arguments.getLast());
    Renderer renderer = new Renderer(console.out(), Format.of(parsed));
    return client -> {
      RevokeAccessResponse revoked = client.call(PolicyEndpoints.REVOKE_ACCESS, request);
      ListAccessResponse remaining = findRemaining(client, request);
      renderer.print(
          new TreeMap<>(Map.of("removed", revoked.removed(), "everGranted", revoked.everGranted(), "remaining",
              AccessPrinter.json(remaining))),
          () -> print(console, request, revoked, remaining));
      AccessPrinter.printGaps(console, remaining);
      return switch (remaining.access()) {
        case ListAccessResponse.YES -> ExitCode.CHANGES;
        case ListAccessResponse.NO -> revoked.everGranted() ? ExitCode.OK : ExitCode.NOT_FOUND;
        default -> ExitCode.INCOMPLETE;
      };
    };
  }

  /** The grant is gone by now, so a failure here must not look like a failed revocation. */
  private static ListAccessResponse findRemaining(SpikeClient client, RevokeAccessRequest request) {
    try {
      return client.call(PolicyEndpoints.LIST_ACCESS, new ListAccessRequest(request.subject(), request.path()));
    } catch (SpikeException e) {
      return new ListAccessResponse(ListAccessResponse.UNKNOWN, List.of(),
          List.of("the remaining access was not checked: " + CallErrors.of(e, false).getMessage()), List.of(),
          List.of("past reads were not checked"), List.of(), null);
    }
  }

  private static void print(Console console, RevokeAccessRequest request, RevokeAccessResponse revoked,
      ListAccessResponse remaining) {
    PrintStream out = console.out();
    String grant = "grant to " + request.subject() + " on " + request.path();
    out.println(!revoked.removed().isEmpty()
        ? "Revoked the " + grant + "."
        : revoked.everGranted()
            ? "The " + grant + " was already revoked."
            : "Nothing was revoked: there is no " + grant + ".");
    out.println(switch (remaining.access()) {
      case ListAccessResponse.YES -> request.subject() + " still has access there:";
      case ListAccessResponse.NO -> request.subject() + " has no access there" + (request.subject().startsWith("group:")
          ? ", and neither has any member who has logged in."
          : ".");
      default -> "It cannot be determined whether " + request.subject() + " still has access there.";
    });
    AccessPrinter.printEntries(out, remaining);
    remaining.entries().stream()
        .filter(entry -> entry.kind().equals(AccessEntry.GRANT) && entry.state().equals(AccessEntry.ACTIVE))
        .forEach(
            entry -> out.println((entry.subject().startsWith("group:") ? "To end it for the whole group" : "To end it")
                + ": spike access revoke "
                + ShellWord.of(entry.subject()) + " " + ShellWord.of(entry.path())));
    AccessPrinter.printReads(out, remaining);
    if (!remaining.reads().isEmpty() && remaining.access().equals(ListAccessResponse.NO))
      out.println("These values stay known until you replace them; see: spike audit rotation-debt --path "
          + ShellWord.of(request.path()));
  }
}
