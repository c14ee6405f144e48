package io.spike.cli.audit;

import io.spike.api.ResolveSubjectResponse;
import io.spike.api.SecretUse;
import io.spike.api.SecretUsesAnswer;
import io.spike.api.SecretUsesRequest;
import io.spike.api.access.EscapedIds;
import io.spike.cli.auditfilter.AuditSubject;
import io.spike.cli.command.ClusterVerb;
import io.spike.cli.command.Console;
import io.spike.cli.command.TimeRangeFlags;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import io.spike.cli.output.Format;
import io.spike.client.Audit;
import io.spike.client.SpikeClient;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The commands {@code spike audit who-read} and {@code rotation-debt}: report which identity has
 * seen which version of which secret. A {@link SecretUse} sums up one identity's reads or writes of one version; its
 * {@code carried} field says which of those values another version still has.
 */
public final class AuditExposureReport extends ClusterVerb {

  private static final String IGNORE_KEY = "--ignore-key";
  static final String ALL_KEYS = "--all-keys";
  private static final String COPIES = "--copies";
  private static final String NO_COPIES = "--no-copies";
  private static final int TABLE_COLUMNS = 9;

  private final Supplier<Command> command;
  private final int argumentCount;
  private final String emptyMessage;
  private final Query query;

  /** The audit query to run. */
  private interface Query {
    List<SecretUse> run(QueryContext context) throws CommandException;
  }

  /** @param audit reports to {@code gaps} */
  private record QueryContext(Audit audit, AuditGapCollector gaps, Console console,
      List<String> arguments,
      TimeRangeFlags timeRange,
      List<String> ignoredKeys, @Nullable Boolean copies, boolean allKeys, ReportNotes notes) {

    List<SecretUse> fetchDebt(DebtFilter filter) {
      return fetch(audit, console, filter.narrow(request("")), notes);
    }

    List<SecretUse> fetchUsesOf(String actor, String login) {
      return fetch(audit, console,
          new SecretUsesRequest("", actor, timeRange.since(), timeRange.until(), "", ignoredKeys, login,
              copies, allKeys, 0),
          notes);
    }

    SecretUsesRequest request(String path) {
      return new SecretUsesRequest(path, "", timeRange.since(), timeRange.until(), "", ignoredKeys, "", copies,
          allKeys, 0);
    }
  }

  private AuditExposureReport(Supplier<Command> command, int argumentCount, String emptyMessage, Query query) {
    super(/* write= */ false);
    this.command = command;
    this.argumentCount = argumentCount;
    this.emptyMessage = emptyMessage;
    this.query = query;
  }

  /** {@code who-read}. */
  public static AuditExposureReport whoRead() {
    return new AuditExposureReport(() -> TimeRangeFlags.addTo(Command.named("who-read", "<path>",
        "Show who read a secret: which version, how often and under which policy.",
        "The GRANT column is the log position at which the policy was written; 'spike audit query --entries' shows its author."
            + "\nWith the policy path of a transit action or of the cipher, it shows who used that."
            + "\n\nExamples:" + "\n  spike audit who-read tenants/acme/db/creds --since 7d"
            + "\n  spike audit who-read tenants/acme/spike/system/transit/decrypt/orders")),
        1,
        "no reads of this secret are recorded",
        AuditExposureReport::readers);
  }

  /** {@code rotation-debt}. */
  public static AuditExposureReport rotationDebt() {
    return new AuditExposureReport(() -> GapAcknowledgment.addTo(DebtRotation.addTo(DebtFilter.addTo(TimeRangeFlags
        .addSinceTo(Command.named("rotation-debt", "",
            "List secrets to rotate because an identity that knows them has lost access.",
            "A secret leaves the list once a new version changes all of the exposed credentials, which revokes nothing;",
            "'spike incident' tracks that. The list also has every exposed item of an incident.",
            "--rotate prints its plan and prompts first.",
            "\nExample:\n  spike audit rotation-debt --rotate --dry-run --path tenants/shop")))))
        .with(Flag.toggle("exit with 10 if there is debt, or an incident is open", IncidentGet.CHECK)),
        0,
        "no secrets need rotation", context -> context.fetchDebt(DebtFilter.NONE));
  }

  private static List<SecretUse> fetch(Audit audit, Console console, SecretUsesRequest request,
      Consumer<SecretUsesAnswer> pages) {
    try (ScanProgressLine line = new ScanProgressLine(console)) {
      return audit.uses(console.terminal() ? request.withProgress() : request,
          pages.andThen(page -> line.show(page.progress())));
    }
  }

  private static List<SecretUse> readers(QueryContext context) throws CommandException {
    String path = context.arguments.getFirst();
    if (path.isEmpty())
      throw CommandException.usage("the path is empty.");
    // The API follows the copies of one path only on request.
    return fetch(context.audit, context.console, context.request(path).withCopies(context.copies == null),
        context.notes).stream().filter(SecretUse::read).toList();
  }

  private static @Nullable String noteColumn(SecretUse use) {
    if (!use.incident().isEmpty())
      return "see 'spike incident get " + use.incident() + "'";
    String note = Stream
        .of(use.tokenOf().isEmpty() ? null : "with the token of " + use.tokenOf(), describeOfflineCopy(use.keptUntil()),
            describeReusedValues(use))
        .filter(Objects::nonNull).collect(Collectors.joining("; "));
    return note.isEmpty() ? null : note;
  }

  /** Null if there is no copy. */
  static @Nullable String describeOfflineCopy(@Nullable Instant keptUntil) {
    return keptUntil == null ? null : "offline copy until " + keptUntil.truncatedTo(ChronoUnit.SECONDS);
  }

  /** Names the other version that still has the values that the identity saw; null if there is none. */
  private static @Nullable String describeReusedValues(SecretUse use) {
    SecretUse.Carried reusedValues = use.carried();
    if (reusedValues == null)
      return null;
    SecretUse.Source source = use.source();
    if (source != null && reusedValues.assumed())
      return "assumed moved from " + source.path() + ", whose version " + source.version() + " was destroyed or pruned";
    if (reusedValues.assumed())
      return "assumed in version " + reusedValues.version() + ": version " + use.version()
          + " was destroyed or pruned, so values cannot be compared";
    return (source == null
        ? "still in version " + reusedValues.version()
        : "known from " + source.path() + " version " + source.version()) + ": "
        + (reusedValues.keys().isEmpty()
            ? reusedValues.keyCount() + (reusedValues.keyCount() == 1 ? " key" : " keys")
            : String.join(", ", reusedValues.keys()));
  }

  @Override
  protected Command declareCommand() {
    return RowPrinter.addTo(command.get()
        .with(Flag.value("KEY", "ignore a key whose value is not sensitive, such as user; repeatable", IGNORE_KEY)
            .repeatable())
        .with(Flag.toggle("also count ordinary settings, and keys that are marked as not secret", ALL_KEYS))
        .with(Flag.toggle("follow values into other secrets (default)", COPIES))
        .with(Flag.toggle("compare only versions of the same secret", NO_COPIES)));
  }

  /** Only {@code rotation-debt} takes no argument. */
  private boolean isDebt() {
    return argumentCount == 0;
  }

  @Override
  protected boolean isLongRunning(ParsedArguments parsed) {
    return isDebt() && parsed.has(DebtRotation.ROTATE);
  }

  @Override
  protected Call prepareCall(ParsedArguments parsed, Console console) throws CommandException {
    List<String> given = parsed.arguments(argumentCount, argumentCount);
    Format format = RowPrinter.format(parsed);
    TimeRangeFlags timeRange = TimeRangeFlags.of(parsed);
    if (parsed.has(COPIES) && parsed.has(NO_COPIES))
      throw CommandException.usage("use either " + COPIES + " or " + NO_COPIES + ".");
    Boolean copies = parsed.has(NO_COPIES) ? Boolean.FALSE : null;
    BiFunction<SpikeClient, AuditGapCollector, QueryContext> contexts = (client, gaps) -> new QueryContext(
        gaps.listenTo(client.audit()), gaps,
        console, given, timeRange, parsed.values(IGNORE_KEY), copies, parsed.has(ALL_KEYS), new ReportNotes());
    if (isDebt())
      return debtCall(contexts, DebtFilter.of(parsed), DebtRotation.of(parsed, console),
          GapAcknowledgment.of(parsed, console), parsed.has(IncidentGet.CHECK), format);
    return client -> {
      AuditGapCollector gaps = new AuditGapCollector();
      QueryContext context = contexts.apply(client, gaps);
      int exitCode = print(console, format, query.run(context), emptyMessage, gaps);
      context.notes.print(console);
      return exitCode;
    };
  }

  private Call debtCall(BiFunction<SpikeClient, AuditGapCollector, QueryContext> contexts, DebtFilter given,
      @Nullable DebtRotation rotation, @Nullable GapAcknowledgment acknowledgment, boolean isCheck, Format format) {
    return client -> {
      DebtFilter filter = given.resolve(client);
      if (acknowledgment != null) {
        QueryContext before = contexts.apply(client, new AuditGapCollector());
        query.run(before);
        acknowledgment.run(client, before.gaps);
      }
      boolean isDone = true;
      if (rotation != null && !rotation.isDryRun()) {
        QueryContext before = contexts.apply(client, new AuditGapCollector());
        isDone = rotation.run(client,
            DebtRotation.plan(client, filter.select(before.fetchDebt(filter), before::fetchUsesOf), List.of()));
      }
      QueryContext context = contexts.apply(client, new AuditGapCollector());
      List<SecretUse> all = context.fetchDebt(filter);
      List<SecretUse> debt = filter.select(all, context::fetchUsesOf);
      boolean mayHideRows = !all.isEmpty() || !filter.paths().isEmpty();
      if (mayHideRows)
        filter.reportUnknown(client, all, context.gaps);
      String empty = mayHideRows
          ? "no secrets match the filters"
          : context.notes.hasOpenIncidents() ? "no current value is known to be exposed" : emptyMessage;
      int exitCode = rotation != null && rotation.isDryRun()
          ? rotation.printPlan(DebtRotation.plan(client, debt, List.of()), format, empty, context.gaps)
          : print(context.console, format, debt, empty, context.gaps);
      if (!filter.paths().isEmpty())
        context.console.notice("the filters hide any debt outside the given paths");
      if (debt.size() < all.size())
        context.console.notice("rows of the debt that the filters hide: " + (all.size() - debt.size()));
      context.notes.print(context.console);
      if (!context.gaps.ids().isEmpty())
        context.console.notice("an administrator can accept a gap that has no remedy with --acknowledge REASON");
      if (isCheck && (!debt.isEmpty() || context.notes.hasOpenIncidents()))
        return ExitCode.CHANGES;
      return exitCode == ExitCode.OK && rotation != null && (!debt.isEmpty() || !isDone) ? ExitCode.CHANGES : exitCode;
    };
  }

  /** Prints each version that a subject has read or written, counting all its keys, and returns the exit code. */
  static int printAllKeys(SpikeClient client, Console console, Format format, AuditSubject who, TimeRangeFlags period)
      throws CommandException {
    ResolveSubjectResponse subject = who.resolve(client, "");
    AuditGapCollector gaps = new AuditGapCollector();
    ReportNotes notes = new ReportNotes();
    List<SecretUse> uses = fetch(gaps.listenTo(client.audit()), console, new SecretUsesRequest("", subject.actor(),
        period.since(), period.until(), "", List.of(), subject.login(), null, true, 0), notes);
    int exitCode = print(console, format, uses, "no secrets are recorded as exposed to this identity", gaps);
    notes.print(console);
    return exitCode;
  }

  /** Prints the blast radius of an actor or a login as a table, and returns the exit code. */
  public static int printFor(SpikeClient client, Console console, String actor, String login) {
    Set<String> notes = new LinkedHashSet<>();
    AuditGapCollector gaps = new AuditGapCollector();
    List<SecretUse> uses = fetch(gaps.listenTo(client.audit()), console,
        new SecretUsesRequest("", actor, null, null, "", List.of(), login), page -> notes.addAll(page.notes()));
    int exitCode = print(console, Format.HUMAN, uses,
        "no secrets are recorded as exposed to this "
            + (actor.isEmpty() ? "login" : AuditSubject.isId(actor) ? "ID" : "subject"),
        gaps);
    notes.forEach(console::notice);
    return exitCode;
  }

  /** A SPIFFE ID can be an opaque number, so a table also shows the login, unless the ID has that name. */
  public static String withLogin(Format format, String id, String login) {
    return format != Format.HUMAN || login.isEmpty()
        || EscapedIds.toReadable(id).endsWith("/" + login.substring(login.indexOf(':') + 1))
            ? id
            : id + " (login " + login + ")";
  }

  private static int print(Console console, Format format, List<SecretUse> uses, String emptyMessage,
      AuditGapCollector gaps) {
    RowPrinter rows = new RowPrinter(console.out(), format, TABLE_COLUMNS, "path", "version", "state", "how", "count",
        "last",
        "actor",
        "policy", "grant", "first", "allowed", "note");
    if (uses.stream().anyMatch(use -> noteColumn(use) != null))
      rows.showLastColumn();
    for (SecretUse use : uses) {
      rows.printRow(use.path(), use.version(), use.state().wire(),
          use.exported() ? "exported" : use.read() ? "read" : "wrote", use.count(), use.last(),
          withLogin(format, use.actor(), use.login()), use.policy(), use.grant().sequence() == 0 ? null : use.grant(),
          use.first(), use.allowed(),
          noteColumn(use));
    }
    return rows.finish(console, emptyMessage, gaps);
  }
}
