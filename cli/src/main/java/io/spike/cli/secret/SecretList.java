package io.spike.cli.secret;

import io.spike.api.ListNamesAnswer;
import io.spike.api.ListNamesRequest;
import io.spike.cli.command.ClusterVerb;
import io.spike.cli.command.Console;
import io.spike.cli.command.ReadArguments;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import io.spike.cli.output.Fields;
import io.spike.cli.output.Format;
import io.spike.cli.output.Renderer;
import io.spike.client.CallOptions;
import io.spike.client.SpikeClient;
import io.spike.client.SpikeException;
import java.util.List;

/** {@code spike secret list}. Names are printed page by page, however many there are. */
public final class SecretList extends ClusterVerb {

  private static final String RECURSIVE = "--recursive";
  static final String DELETED = "--deleted";

  public SecretList() {
    super(/* write= */ false);
  }

  @Override
  protected Command declareCommand() {
    Command command = SecretSearch.addTo(Command
        .named("list", "[folder]", "List all secret paths, or the contents of a folder.",
            "A folder is a path prefix up to a slash; '' is the top level. Subfolders are shown with a "
                + "trailing slash."
                + "\nWith --type, --selector, --expires-within or --due, searches recursively and prints a table."
                + "\n\nExamples:" + "\n  spike secret list tenants/acme -r"
                + "\n  spike secret list tenants/acme -l app=shop --expires-within 30d")
        .with(Flag.toggle("list the folder recursively", "-r", RECURSIVE)));
    return ReadArguments.addTo(Format.addTo(command
        .with(Flag.toggle("also list deleted secrets that can be undeleted, marked as deleted", DELETED))));
  }

  @Override
  protected CallOptions options(ParsedArguments parsed, CallOptions common) throws CommandException {
    return ReadArguments.applyTo(parsed, common);
  }

  @Override
  protected Call prepareCall(ParsedArguments parsed, Console console) throws CommandException {
    List<String> arguments = parsed.arguments(0, 1);
    String argument = arguments.isEmpty() ? "" : arguments.getFirst();
    boolean recursive = arguments.isEmpty() || parsed.has(RECURSIVE);
    String folder = argument.isEmpty() || argument.endsWith("/") ? argument : argument + "/";
    if (SecretSearch.isRequested(parsed)) {
      parsed.rejectTogether(DELETED, AttributeFlags.TYPE, SecretSearch.SELECTOR, SecretSearch.EXPIRES_WITHIN,
          SecretSearch.DUE);
      return SecretSearch.of(folder, parsed, console);
    }
    ListNamesRequest request = new ListNamesRequest(folder, recursive, "", parsed.has(DELETED), "", 0);
    Renderer renderer = new Renderer(console.out(), Format.of(parsed));
    return client -> {
      if (!print(client, request, renderer, console)) {
        // Report a denial, not an empty list, if the caller may not list anything.
        if (arguments.isEmpty())
          client.list();
        requireTenant(client, request.prefix());
      }
      renderer.endList(() -> console.out().print("No secrets found.\n"));
      return ExitCode.OK;
    };
  }

  /** Fails if an empty folder's tenant does not exist. Asks only for a caller who may know, which avoids a denial. */
  static void requireTenant(SpikeClient client, String folder) throws CommandException {
    if (!folder.matches("tenants/[^/]+/.*"))
      return;
    String tenant = folder.split("/", 3)[1];
    SpikeClient now = client.with(client.options().withAsOf(null));
    List<String> roles = now.whoAmI().roles();
    try {
      if (roles.contains("superuser") || roles.contains("scope tenants/" + tenant))
        now.tenants().get(tenant);
    } catch (SpikeException e) {
      if (e.kind() != SpikeException.Kind.NOT_FOUND)
        throw e;
      throw new CommandException(ExitCode.NOT_FOUND,
          "There is no such tenant; check the name '" + tenant + "' against 'spike tenant list'.");
    }
  }

  /** Whether any name was printed. */
  private static boolean print(SpikeClient client, ListNamesRequest first, Renderer renderer, Console console)
      throws CommandException {
    boolean printedAny = false;
    for (ListNamesRequest request = first;;) {
      ListNamesAnswer page = client.names(request);
      for (ListNamesAnswer.Name name : page.names()) {
        renderer.printListElement(
            first.withDeleted() ? new Fields().add("path", name.path()).add("deleted", name.deleted()) : name.path(),
            () -> console.out().print("- " + name.path() + (name.deleted() ? " (deleted)" : "") + "\n"));
      }
      console.flush();
      printedAny |= !page.names().isEmpty();
      if (page.next().isEmpty())
        return printedAny;
      request = request.next(page);
    }
  }
}
