package io.spike.cli.secret;

import io.spike.api.ListKeysRequest;
import io.spike.api.ListKeysResponse;
import io.spike.cli.command.ClusterVerb;
import io.spike.cli.command.Console;
import io.spike.cli.command.Progress;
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
import java.util.Set;
import java.util.TreeSet;

/** {@code spike secret search}. */
public final class SecretWordSearch extends ClusterVerb {

  private static final String FOLDER = "--folder";

  public SecretWordSearch() {
    super(/* write= */ false);
  }

  @Override
  protected Command declareCommand() {
    return ReadArguments.addTo(Format.addTo(Command
        .named("search", "<word>...", "Search paths and key names for several words, ignoring case.",
            "Each word must occur in the path or in a top-level key name of the current version. Values are neither",
            "searched nor read. Covers only what you may see. Exits with 9 if it skipped a tenant or hidden key names.",
            "\nExamples:\n  spike secret search STRIPE_SECRET_KEY\n  spike secret search prod api --folder tenants/shop")
        .with(Flag.value("FOLDER", "search only this folder", FOLDER))
        .with(Flag.toggle("also search the paths of deleted secrets that can be undeleted", SecretList.DELETED))));
  }

  @Override
  protected CallOptions options(ParsedArguments parsed, CallOptions common) throws CommandException {
    return ReadArguments.applyTo(parsed, common);
  }

  @Override
  protected Call prepareCall(ParsedArguments parsed, Console console) throws CommandException {
    String words = String.join(" ", parsed.arguments(1, Integer.MAX_VALUE));
    if (words.isBlank())
      throw CommandException.usage("the search text is empty; use 'spike secret list' to list all secrets.");
    String prefix = parsed.has(FOLDER) ? FolderOperations.prefix(parsed.value(FOLDER, "")) : "";
    Renderer renderer = new Renderer(console.out(), Format.of(parsed));
    ListKeysRequest request = new ListKeysRequest(prefix, words, "", null, parsed.has(SecretList.DELETED), "", 0);
    return client -> {
      try (Progress progress = Progress.start(console, "searching", "pages", 0)) {
        return search(client, request, renderer, console, progress);
      }
    };
  }

  private static int search(SpikeClient client, ListKeysRequest first, Renderer renderer, Console console,
      Progress progress) throws CommandException {
    Set<String> skipped = new TreeSet<>();
    int unsearched = 0;
    for (ListKeysRequest request = first;;) {
      ListKeysResponse page = FolderKeys.fetchPage(client, request);
      progress.advance(1);
      // From the first match on, the output shows the progress.
      if (!page.secrets().isEmpty() || page.next().isEmpty())
        progress.close();
      for (ListKeysResponse.SecretKeys secret : page.secrets()) {
        Fields fields = new Fields().add("path", secret.path()).add("keys", secret.keys());
        String note = secret.deleted() ? "deleted" : String.join(", ", secret.keys());
        renderer.printListElement(first.withDeleted() ? fields.add("deleted", secret.deleted()) : fields,
            () -> console.out().println("- " + secret.path() + (note.isEmpty() ? "" : " (" + note + ")")));
      }
      console.flush();
      skipped.addAll(page.skippedTenants());
      unsearched += (int) page.unsearched();
      if (page.next().isEmpty())
        break;
      request = request.next(page);
    }
    renderer.endList(() -> console.out().println("No path or key name that you may see matches."));
    if (unsearched > 0)
      console.notice("you may not see the key names of " + FolderOperations.formatSecretCount(unsearched)
          + ", so they were not searched");
    if (!skipped.isEmpty())
      console.notice("these tenants are sealed or suspended, and were not searched: " + String.join(", ", skipped));
    return skipped.isEmpty() && unsearched == 0 ? ExitCode.OK : ExitCode.INCOMPLETE;
  }
}
