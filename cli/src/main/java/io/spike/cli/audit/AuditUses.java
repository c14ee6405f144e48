package io.spike.cli.audit;

import io.spike.api.AuditQuery;
import io.spike.api.SecretUse;
import io.spike.api.SecretUse.State;
import io.spike.api.SecretUsesRequest;
import io.spike.cli.ClusterVerb;
import io.spike.cli.CommandException;
import io.spike.cli.Console;
import io.spike.cli.Format;
import io.spike.cli.Span;
import io.spike.cli.line.Command;
import io.spike.cli.line.Flag;
import io.spike.cli.line.Parsed;
import io.spike.client.Audit;
import io.spike.identity.SpiffeId;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** {@code spike audit who-read}, {@code blast-radius} and {@code rotation-debt}: who knows which version of which secret. */
public final class AuditUses extends ClusterVerb {

  private static final String IGNORE_KEY = "--ignore-key";
  private static final int SHOWN = 9;

  private final Supplier<Command> command;
  private final int arguments;
  private final String none;
  private final PeerRpc question;

  /** What is asked of the cluster. */
  private interface PeerRpc {
    List<SecretUse> ask(Asked asked) throws CommandException;
  }

  /** @param audit reports to {@code gaps} */
  private record Asked(Audit audit, Gaps gaps, Console console, List<String> arguments, Span span,
      List<String> ignoredKeys) {

    List<SecretUse> uses(String path, String actor) {
      return audit.uses(new SecretUsesRequest(path, actor, span.since(), span.until(), "", ignoredKeys));
    }
  }

  private AuditUses(Supplier<Command> command, int arguments, String none, PeerRpc question) {
    super(false);
    this.command = command;
    this.arguments = arguments;
    this.none = none;
    this.question = question;
  }

  /** {@code who-read}. */
  public static AuditUses ofPath() {
    return new AuditUses(() -> Span.addTo(Command.named("who-read", "<path>",
        "Tells who read a secret: which version, how often, and by which policy.",
        "GRANT is the position of the entry that brought the policy; 'spike operator log' shows who wrote it.")), 1,
        "nobody is on record to have read it",
        AuditUses::readers);
  }

  /** {@code blast-radius}. */
  public static AuditUses byIdentity() {
    return new AuditUses(() -> Span.addTo(Command.named("blast-radius", "<spiffe-id>",
        "Tells which secrets an identity knows, and which of them must be rotated.",
        "STATE is current while the current version holds any value of the known one, and live while an older version",
        "that can still be read does.")),
        1, "no secret is on record to be known to it", AuditUses::radius);
  }

  /** {@code rotation-debt}. */
  public static AuditUses debt() {
    return new AuditUses(() -> Span.addSinceTo(Command.named("rotation-debt", "",
        "Lists secrets that still serve values known to an identity that may no longer read them.",
        "A new version in which all of these values differ takes the secret off the list.")), 0,
        "no secret has to be rotated", asked -> asked.uses("", ""));
  }

  private static List<SecretUse> readers(Asked asked) throws CommandException {
    String path = asked.arguments.getFirst();
    if (path.isEmpty())
      throw CommandException.usage("the path is empty.");
    return asked.uses(path, "").stream().filter(SecretUse::read).toList();
  }

  /** Refuses what no caller can be called: that nothing is on record of it would be no comfort. */
  static String spiffeId(String text) throws CommandException {
    try {
      return SpiffeId.parse(text).toString();
    } catch (IllegalArgumentException e) {
      throw CommandException.usage("this is not a SPIFFE ID: " + e.getMessage() + ".");
    }
  }

  private static List<SecretUse> radius(Asked asked) throws CommandException {
    String id = spiffeId(asked.arguments.getFirst());
    Console console = asked.console;
    Span span = asked.span;
    List<SecretUse> uses = asked.uses("", id);
    Map<String, Long> operations = asked.audit.count(new AuditQuery(null, id, "", "", "", "", "", "", "",
        span.since(), span.until(), 0, 0, "", 0, "operation"));
    boolean complete = asked.gaps.isEmpty();
    if (!operations.isEmpty()) {
      console.notice((complete ? "all that it asked for: " : "it asked for at least: ") + operations.entrySet().stream()
          .map(each -> each.getKey() + " " + each.getValue()).collect(Collectors.joining(", ")));
    } else if (complete) {
      console.notice("nothing that " + id + " asked for is on record");
    }
    List<SecretUse> rotate = uses.stream().filter(use -> use.state() == State.CURRENT).toList();
    List<SecretUse> tenants = rotate.stream().filter(use -> use.exported() && use.version() == 0).toList();
    tenants.forEach(use -> console.notice("it exported " + use.path() + ", last at "
        + use.last().truncatedTo(ChronoUnit.SECONDS)
        + ": all secrets there that still hold a value of that time must be rotated"));
    long secrets = rotate.stream().filter(use -> !tenants.contains(use)).map(SecretUse::path).distinct().count();
    if (secrets > 0) {
      console.notice("secrets to rotate: " + (complete ? "" : "at least ") + secrets);
    } else if (tenants.isEmpty()) {
      console.notice(complete ? "nothing has to be rotated" : "it is not known whether secrets have to be rotated");
    }
    return uses;
  }

  private static @Nullable String note(SecretUse use) {
    String carried = carried(use);
    if (use.tokenOf().isEmpty())
      return carried;
    return "with the token of " + use.tokenOf() + (carried == null ? "" : "; " + carried);
  }

  /** Why a version has the state of another one. */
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
        .with(Flag.value("KEY", "a key that holds nothing secret, such as user; may be given again", IGNORE_KEY)
            .repeatable()));
  }

  @Override
  protected Call prepare(Parsed parsed, Console console) throws CommandException {
    List<String> given = parsed.arguments(arguments, arguments);
    Format format = Rows.format(parsed);
    Span span = Span.of(parsed);
    return client -> {
      Gaps gaps = new Gaps();
      List<SecretUse> uses = question
          .ask(new Asked(client.audit().onGap(gaps), gaps, console, given, span, parsed.values(IGNORE_KEY)));
      Rows rows = new Rows(console.out(), format, SHOWN, "path", "version", "state", "how", "count", "last", "actor",
          "policy", "grant", "first", "allowed", "note");
      if (uses.stream().anyMatch(use -> note(use) != null))
        rows.showLastColumn();
      for (SecretUse use : uses) {
        rows.row(use.path(), use.version(), use.state().wire(),
            use.exported() ? "exported" : use.read() ? "read" : "wrote", use.count(), use.last(),
            use.actor(), use.policy(), use.grant().sequence() == 0 ? null : use.grant(), use.first(), use.allowed(),
            note(use));
      }
      return rows.end(console, none, gaps);
    };
  }
}
