package io.spike.cli.audit;

import io.spike.api.AuditQuery;
import io.spike.api.SecretUse;
import io.spike.api.SecretUse.State;
import io.spike.api.SecretUsesRequest;
import io.spike.cli.command.ClusterVerb;
import io.spike.cli.command.Console;
import io.spike.cli.command.Span;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.Flag;
import io.spike.cli.line.Parsed;
import io.spike.cli.output.Format;
import io.spike.client.Audit;
import io.spike.identity.SpiffeId;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The commands {@code spike audit who-read}, {@code blast-radius} and {@code rotation-debt}: report which identity has
 * seen which version of which secret. A {@link SecretUse} sums up one identity's reads or writes of one version; its
 * {@code carried} field says which of those values a later version still has.
 */
public final class AuditUses extends ClusterVerb {

  private static final String IGNORE_KEY = "--ignore-key";
  private static final int TABLE_COLUMNS = 9;

  private final Supplier<Command> command;
  private final int arguments;
  private final String emptyMessage;
  private final Query query;

  /** The audit query to run. */
  private interface Query {
    List<SecretUse> run(QueryContext context) throws CommandException;
  }

  /** @param audit reports to {@code gaps} */
  private record QueryContext(Audit audit, Gaps gaps, Console console, List<String> arguments, Span span,
      List<String> ignoredKeys) {

    List<SecretUse> uses(String path, String actor) {
      return audit.uses(new SecretUsesRequest(path, actor, span.since(), span.until(), "", ignoredKeys));
    }
  }

  private AuditUses(Supplier<Command> command, int arguments, String emptyMessage, Query query) {
    super(/* write= */ false);
    this.command = command;
    this.arguments = arguments;
    this.emptyMessage = emptyMessage;
    this.query = query;
  }

  /** {@code who-read}. */
  public static AuditUses whoRead() {
    return new AuditUses(() -> Span.addTo(Command.named("who-read", "<path>",
        "Show who read a secret: which version, how often and under which policy.",
        "The GRANT column is the log position at which the policy was written; 'spike operator log' shows its author."
            + "\n\nExample:" + "\n  spike audit who-read tenants/acme/db/creds --since 7d")),
        1,
        "no reads of this secret are recorded",
        AuditUses::readers);
  }

  /** {@code blast-radius}. */
  public static AuditUses blastRadiusCommand() {
    return new AuditUses(() -> Span.addTo(Command.named("blast-radius", "<spiffe-id>",
        "List the secrets exposed to an identity, and which of them to rotate.",
        "STATE is 'current' if the current version still contains an exposed value, and 'live' if an older",
        "version that is still readable does." + "\n\nExample:"
            + "\n  spike audit blast-radius spiffe://example.org/workload/shop --since 1d")),
        1, "no secrets are recorded as exposed to this identity", AuditUses::blastRadius);
  }

  /** {@code rotation-debt}. */
  public static AuditUses rotationDebt() {
    return new AuditUses(() -> Span.addSinceTo(Command.named("rotation-debt", "",
        "List secrets to rotate because an identity that knows them has lost access.",
        "A secret leaves the list once a new version changes all of the exposed values.")), 0,
        "no secrets need rotation", context -> context.uses("", ""));
  }

  private static List<SecretUse> readers(QueryContext context) throws CommandException {
    String path = context.arguments.getFirst();
    if (path.isEmpty())
      throw CommandException.usage("the path is empty.");
    return context.uses(path, "").stream().filter(SecretUse::read).toList();
  }

  /** Rejects an invalid SPIFFE ID, for which an empty result would be misleading. */
  static String spiffeId(String text) throws CommandException {
    try {
      return SpiffeId.parse(text).toString();
    } catch (IllegalArgumentException e) {
      throw CommandException.usage("invalid SPIFFE ID: " + e.getMessage() + ".");
    }
  }

  private static List<SecretUse> blastRadius(QueryContext context) throws CommandException {
    String id = spiffeId(context.arguments.getFirst());
    Console console = context.console;
    Span span = context.span;
    List<SecretUse> uses = context.uses("", id);
    Map<String, Long> operations = context.audit.count(new AuditQuery(null, id, "", "", "", "", "", "", "",
        span.since(), span.until(), 0, 0, "", 0, "operation"));
    boolean complete = context.gaps.isEmpty();
    if (!operations.isEmpty()) {
      console.notice((complete ? "requests by this identity: " : "requests by this identity (incomplete): ")
          + operations.entrySet().stream()
              .map(each -> each.getKey() + " " + each.getValue()).collect(Collectors.joining(", ")));
    } else if (complete) {
      console.notice("no requests by " + id + " are recorded");
    }
    List<SecretUse> rotate = uses.stream().filter(use -> use.state() == State.CURRENT).toList();
    List<SecretUse> tenants = rotate.stream().filter(use -> use.exported() && use.version() == 0).toList();
    tenants.forEach(use -> console.notice(
        "this identity exported " + use.path() + ", most recently at " + use.last().truncatedTo(ChronoUnit.SECONDS)
            + "; rotate every secret there that still has a value from that time"));
    long secrets = rotate.stream().filter(use -> !tenants.contains(use)).map(SecretUse::path).distinct().count();
    if (secrets > 0) {
      console.notice("secrets to rotate: " + (complete ? "" : "at least ") + secrets);
    } else if (tenants.isEmpty()) {
      console.notice(complete
          ? "no secrets need rotation"
          : "cannot determine whether secrets need rotation: the records are incomplete");
    }
    return uses;
  }

  private static @Nullable String remark(SecretUse use) {
    String carried = carried(use);
    if (use.tokenOf().isEmpty())
      return carried;
    return "with the token of " + use.tokenOf() + (carried == null ? "" : "; " + carried);
  }

  /** Why a version shares another version's state. */
  private static @Nullable String carried(SecretUse use) {
    SecretUse.Carried carried = use.carried();
    if (carried == null)
      return null;
    if (carried.assumed())
      return "assumed in version " + carried.version() + ": version " + use.version()
          + " was destroyed or pruned, so values cannot be compared";
    return "still in version " + carried.version() + ": " + (carried.keys().isEmpty()
        ? carried.keyCount() + (carried.keyCount() == 1 ? " key" : " keys")
        : String.join(", ", carried.keys()));
  }

  @Override
  protected Command declare() {
    return Rows.addTo(command.get()
        .with(Flag.value("KEY", "ignore a key whose value is not sensitive, such as user; repeatable", IGNORE_KEY)
            .repeatable()));
  }

  @Override
  protected Call prepare(Parsed parsed, Console console) throws CommandException {
    List<String> given = parsed.arguments(arguments, arguments);
    Format format = Rows.format(parsed);
    Span span = Span.of(parsed);
    return client -> {
      Gaps gaps = new Gaps();
      List<SecretUse> uses = query
          .run(new QueryContext(client.audit().onGap(gaps), gaps, console, given, span, parsed.values(IGNORE_KEY)));
      Rows rows = new Rows(console.out(), format, TABLE_COLUMNS, "path", "version", "state", "how", "count", "last",
          "actor",
          "policy", "grant", "first", "allowed", "note");
      if (uses.stream().anyMatch(use -> remark(use) != null))
        rows.showLastColumn();
      for (SecretUse use : uses) {
        rows.row(use.path(), use.version(), use.state().wire(),
            use.exported() ? "exported" : use.read() ? "read" : "wrote", use.count(), use.last(),
            use.actor(), use.policy(), use.grant().sequence() == 0 ? null : use.grant(), use.first(), use.allowed(),
            remark(use));
      }
      return rows.end(console, emptyMessage, gaps);
    };
  }
}
