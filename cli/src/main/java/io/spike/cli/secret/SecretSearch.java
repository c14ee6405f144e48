package io.spike.cli.secret;

import io.spike.api.AsOf;
import io.spike.api.Renewal;
import io.spike.api.SearchSecretsRequest;
import io.spike.api.SearchSecretsResponse;
import io.spike.api.SecretInfo;
import io.spike.api.SecretType;
import io.spike.api.endpoint.SecretEndpoints;
import io.spike.api.wire.GoTime;
import io.spike.cli.command.ClusterVerb;
import io.spike.cli.command.Console;
import io.spike.cli.command.PointInTimeParser;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import io.spike.cli.output.Fields;
import io.spike.cli.output.Format;
import io.spike.cli.output.Renderer;
import io.spike.cli.output.Table;
import io.spike.client.SpikeClient;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * {@code spike secret list} with filters: searches a folder recursively by type, label selector or expiry.
 *
 * @param expiresWithin the value of {@code --expires-within}; empty for none
 */
record SecretSearch(String folder, @Nullable SecretType type, String selector, String expiresWithin, boolean due,
    Format format,
    Console console) implements ClusterVerb.Call {

  static final String SELECTOR = "--selector";
  static final String EXPIRES_WITHIN = "--expires-within";
  static final String DUE = "--due";

  static Command addTo(Command command) {
    return AttributeFlags.addTypeTo(command, "list only secrets of this type: workload, kubernetes or raw")
        .with(Flag.value("SELECTOR", "list only secrets with matching labels, such as 'app=shop,tier in (web,db)'",
            "-l", SELECTOR).commaSeparated())
        .with(Flag.value("TIME", "list only secrets whose expiry or renewal date has passed, or is within a time (30d) "
            + "or before a date", EXPIRES_WITHIN))
        .with(Flag.toggle("list only the expired and due secrets that 'spike status' counts; for a closed tenant, a "
            + "superuser must name its folder", DUE));
  }

  static boolean isRequested(ParsedArguments parsed) {
    return parsed.has(AttributeFlags.TYPE) || parsed.has(SELECTOR) || parsed.has(EXPIRES_WITHIN) || parsed.has(DUE);
  }

  static SecretSearch of(String folder, ParsedArguments parsed, Console console) throws CommandException {
    SecretSearch search = new SecretSearch(folder, AttributeFlags.type(parsed), parsed.value(SELECTOR, ""),
        parsed.value(EXPIRES_WITHIN, ""), parsed.has(DUE), Format.of(parsed), console);
    search.request(Instant.now());
    return search;
  }

  private SearchSecretsRequest request(Instant now) throws CommandException {
    return new SearchSecretsRequest(folder, type, selector,
        expiresWithin.isEmpty() ? null : PointInTimeParser.parseFuture(EXPIRES_WITHIN, expiresWithin, now), "", 0, due);
  }

  @Override
  public int run(SpikeClient client) throws CommandException {
    Instant now = client.options().asOf() instanceof AsOf.When(Instant time) ? time : Instant.now();
    Renderer renderer = new Renderer(console.out(), format);
    Table table = new Table("PATH", "TYPE", "STATUS", "EXPIRES", "RENEW BY", "LABELS");
    boolean foundAny = false;
    Set<String> skipped = new TreeSet<>();
    for (SearchSecretsRequest request = request(now);;) {
      SearchSecretsResponse page = client.call(SecretEndpoints.SEARCH_SECRETS, request);
      // Earlier releases ignore the filter.
      if (due && page.secrets().stream().anyMatch(secret -> secret.renewal() == null))
        throw new CommandException(ExitCode.INCOMPLETE, "The server does not support " + DUE + "; upgrade all nodes.");
      page.secrets().forEach(secret -> renderer.printListElement(document(secret), () -> table.row(row(secret, now))));
      console.flush();
      foundAny |= !page.secrets().isEmpty();
      skipped.addAll(page.skippedTenants());
      if (page.next().isEmpty())
        break;
      request = request.next(page);
    }
    if (!foundAny)
      SecretList.requireTenant(client, folder);
    if (foundAny && format == Format.HUMAN)
      table.print(console.out());
    renderer.endList(() -> console.out().print("No secrets found.\n"));
    if (!skipped.isEmpty())
      console.notice("these tenants are sealed or suspended, and were not searched: " + String.join(", ", skipped));
    return skipped.isEmpty() ? ExitCode.OK : ExitCode.INCOMPLETE;
  }

  private static Fields document(SecretInfo secret) {
    Fields fields = SecretMetadataGet
        .addAttributes(new Fields().add("path", secret.path()).add("version", secret.version()), secret.attributes())
        .add("expiryTime", secret.expiryTime()).add("creationTimestamp", secret.creationTimestamp())
        .add("lastUpdated", secret.lastUpdated());
    return SecretMetadataGet.addRenewal(fields, secret.renewal());
  }

  static String dueState(Renewal renewal, Instant now) {
    return renewal.isOverdue(now) ? "overdue" : "due";
  }

  private static String[] row(SecretInfo secret, Instant now) {
    Instant expiry = secret.expiryTime();
    Renewal renewal = secret.renewal();
    Instant renewBy = renewal == null ? null : renewal.renewBy();
    String status = secret.attributes().isExpired(now)
        ? "expired"
        : secret.attributes().isNotYetValid(now)
            ? "not-yet-valid"
            : renewal != null && renewal.isDue(now) ? dueState(renewal, now) : "valid";
    return new String[]{secret.path(), secret.attributes().type().wire(), status,
        expiry == null ? "never" : GoTime.format(expiry.truncatedTo(ChronoUnit.SECONDS)),
        renewBy == null ? "-" : GoTime.format(renewBy.truncatedTo(ChronoUnit.SECONDS)),
        secret.attributes().labels().entrySet().stream().map(label -> label.getKey() + "=" + label.getValue())
            .collect(Collectors.joining(","))};
  }
}
