package io.spike.cli.audit;

import io.spike.api.AuditQuery;
import io.spike.api.AuditRecord;
import io.spike.cli.auditfilter.AuditFilterFlags;
import io.spike.cli.auditfilter.AuditSubject;
import io.spike.cli.command.ClusterVerb;
import io.spike.cli.command.Console;
import io.spike.cli.command.EntryPosition;
import io.spike.cli.export.EntryListing;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import io.spike.cli.output.Format;
import io.spike.client.Audit;
import io.spike.client.SpikeClient;
import io.spike.client.SpikeException;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The {@code spike audit query} command: lists or counts the audit records that match a filter, and can write a proof
 * of the result. A record's presenter is the client certificate that presented the actor's token.
 */
public final class AuditQueryCommand extends ClusterVerb {

  private static final String FROM = "--from";
  private static final String TO = "--to";
  private static final String LIMIT = "--limit";
  private static final String COUNT = "--count";
  private static final String GROUP_BY = "--group-by";
  private static final String PROVE = "--prove";
  private static final String ENTRIES = "--entries";
  private static final String KIND = "--kind";
  private static final String FOLLOW = "--follow";
  private static final String EMPTY_MESSAGE = "no matching records";
  private static final int LIMIT_DEFAULT = 100;
  private static final int TABLE_COLUMNS = 9;
  /** Records between checks for a closed output pipe. */
  private static final int RECORDS_PER_OUTPUT_CHECK = 100;

  public AuditQueryCommand() {
    super(/* write= */ false);
  }

  @Override
  protected Command declareCommand() {
    return WitnessCosigner.addTo(RowPrinter.addTo(AuditFilterFlags.addTo(Command.named("query", "",
        "Search the audit log, newest first.",
        "Reads appear after about a second. Repeated reads share one record with a count.",
        "--prove also writes the results to a file, with all other records in the same range of log entries",
        "(at most 1000 entries), so omissions are detectable. Check it offline with 'spike audit verify'.",
        "With --entries, --kind or --follow, it prints whole log entries instead of records, oldest first, and takes no other",
        "filter than --from and --to. -f json prints one entry per line, with all details. Secret values are never shown."
            + "\n\nExamples:" + "\n  spike audit query --path tenants/acme/db/creds --since 1h"
            + "\n  spike audit query --actor alice@example.com --since 1d"
            + "\n  spike audit query --outcome denied --since 1d --group-by actor"
            + "\n  spike audit query --kind SecretWritten --from 100" + "\n  spike audit query --follow -f json")
        .with(Flag.value("POSITION", "first log entry to search", FROM))
        .with(Flag.value("POSITION", "last log entry to search", TO))
        .with(Flag.value("N", "maximum number of records; 0 for no limit", LIMIT).withDefault(LIMIT_DEFAULT))
        .with(Flag.toggle("print only the number of matching records", COUNT))
        .with(Flag
            .value("FIELD",
                "count records by one of: " + String.join(", ", AuditQuery.GROUPS.subList(1, AuditQuery.GROUPS.size())),
                GROUP_BY)
            .withChoices(AuditQuery.GROUPS.subList(1, AuditQuery.GROUPS.size()).toArray(String[]::new)))
        .with(Flag.toggle("print log entries instead of records", ENTRIES))
        .with(Flag.value("KIND", "print the log entries of one kind, such as SecretWritten", KIND))
        .with(Flag.toggle("print new log entries until interrupted, or those since --from", FOLLOW))
        .with(Flag.value("FILE", "write a proof of the results to this file", PROVE)))));
  }

  @Override
  protected boolean isLongRunning(ParsedArguments parsed) {
    return parsed.has(FOLLOW);
  }

  @Override
  protected Call prepareCall(ParsedArguments parsed, Console console) throws CommandException {
    parsed.arguments(0, 0);
    Format format = RowPrinter.format(parsed);
    EntryPosition from = EntryPosition.of(parsed, FROM);
    EntryPosition to = EntryPosition.of(parsed, TO);
    from.requireNotAfter(to);
    if (parsed.has(ENTRIES) || parsed.has(KIND) || parsed.has(FOLLOW))
      return prepareEntryCall(parsed, console, format, from, to);
    int limit = parsed.number(LIMIT);
    if (limit < 0)
      throw CommandException.usage(LIMIT + " must be 0 or more.");
    AuditFilterFlags filters = new AuditFilterFlags(parsed);
    String group = parsed.value(GROUP_BY, parsed.has(COUNT) ? AuditQuery.ALL : "");
    if (!group.isEmpty() && !AuditQuery.GROUPS.contains(group))
      throw CommandException.usage(GROUP_BY + " must be one of " + String.join(", ", AuditQuery.GROUPS) + ".");
    if (parsed.has(LIMIT) && !group.isEmpty())
      throw CommandException
          .usage(LIMIT + " cannot be used with " + COUNT + " or " + GROUP_BY + ", which count all records.");
    String file = parsed.value(PROVE, "");
    WitnessCosigner cosigner = WitnessCosigner.of(parsed, console);
    if (file.isEmpty() && cosigner != WitnessCosigner.NONE)
      throw CommandException.usage("--witness requires " + PROVE + ": a witness signs only proofs.");
    if (!file.isEmpty() && (parsed.has(LIMIT) || !group.isEmpty()))
      throw CommandException.usage(PROVE + " covers all matching records and cannot be used with " + LIMIT + ", "
          + COUNT + " or " + GROUP_BY + ".");
    return client -> {
      AuditQuery query = filters.toQuery(client).toBuilder().from(from.sequence()).to(to.sequence())
          .limit(group.isEmpty() && limit < 1000 ? limit : 0).groupBy(group).build();
      if (!file.isEmpty() && !query.actor().isEmpty() && !AuditSubject.isId(query.actor()))
        throw CommandException.usage(PROVE + " covers one SPIFFE ID or login pattern, and " + query.actor()
            + " can have several; find them with " + GROUP_BY + " actor or login, and prove each.");
      from.requireInLog(client);
      to.requireInLog(client);
      try (QueryProgress progress = new QueryProgress(console)) {
        if (!file.isEmpty())
          return prove(client, console, format, query, progress, cosigner, file);
        return group.isEmpty()
            ? printRecords(client.audit().onPage(progress), console, format, query, limit)
            : printCounts(client.audit().onPage(progress), console, format, query);
      } catch (SpikeException e) {
        // Only the tenant can be missing.
        if (e.kind() == SpikeException.Kind.NOT_FOUND)
          throw new CommandException(ExitCode.NOT_FOUND, query.tenant() == null
              ? "Your tenant does not exist yet."
              : "Tenant '" + query.tenant() + "' does not exist.");
        throw e;
      }
    };
  }

  private static Call prepareEntryCall(ParsedArguments parsed, Console console, Format format, EntryPosition from,
      EntryPosition to) throws CommandException {
    for (String flag : List.of(ENTRIES, KIND, FOLLOW)) {
      parsed.rejectTogether(flag, AuditFilterFlags.NAMES.toArray(String[]::new));
      parsed.rejectTogether(flag, LIMIT, COUNT, GROUP_BY, PROVE, "--witness");
    }
    parsed.rejectTogether(FOLLOW, TO);
    if (format == Format.YAML || format == Format.CSV)
      throw CommandException
          .usage("log entries cannot be printed as YAML or CSV; use -f json for one object per line.");
    return client -> {
      from.requireInLog(client);
      to.requireInLog(client);
      EntryListing listing = new EntryListing(client, console, format, parsed.value(KIND, ""));
      return parsed.has(FOLLOW) ? listing.follow(from.sequence()) : listing.list(from.sequence(), to.sequence());
    };
  }

  private static int prove(SpikeClient client, Console console, Format format, AuditQuery query,
      QueryProgress progress, WitnessCosigner cosigner, String file) throws CommandException {
    AuditGapCollector gaps = new AuditGapCollector();
    List<AuditRecord> records = QueryProofWriter.write(client, query, gaps, progress, cosigner, file, console);
    RowPrinter rows = newRowPrinter(console, format);
    records.forEach(record -> print(rows, format, record));
    return rows.finish(console, EMPTY_MESSAGE, gaps);
  }

  private static RowPrinter newRowPrinter(Console console, Format format) {
    return new RowPrinter(console.out(), format, TABLE_COLUMNS, "time", "operation", "path", "version", "count",
        "outcome",
        "actor",
        "policy", "position", "last", "tenant", "node", "request", "address", "presenter", "login", "recordKind",
        "keptUntil");
  }

  private static int printRecords(Audit audit, Console console, Format format, AuditQuery query, int limit)
      throws CommandException {
    RowPrinter rows = newRowPrinter(console, format);
    int[] printed = {0};
    AuditGapCollector gaps = new AuditGapCollector();
    audit.onGap(gaps).query(query, record -> {
      if (limit > 0 && printed[0] == limit) {
        console.notice("showing the newest " + limit + " records; use " + LIMIT + " 0 to show all");
        return false;
      }
      printed[0]++;
      print(rows, format, record);
      return printed[0] % RECORDS_PER_OUTPUT_CHECK != 0 || !console.out().checkError();
    });
    int exitCode = rows.finish(console, EMPTY_MESSAGE, gaps);
    console.flush();
    return exitCode;
  }

  private static void print(RowPrinter rows, Format format, AuditRecord record) {
    // The table has no column for the presenter or the login.
    String actor = format == Format.HUMAN
        ? record.actor() + optionalSuffix("presented by", record.presenter()) + optionalSuffix("login", record.login())
        : record.actor();
    // Several kinds share this operation name.
    String operation = format == Format.HUMAN && record.operation().equals("token change")
        && !record.recordKind().isEmpty()
            ? record.operation() + " (" + record.recordKind() + ")"
            : record.operation();
    if (format == Format.HUMAN && record.keptUntil() != null)
      operation += " (" + AuditExposureReport.describeOfflineCopy(record.keptUntil()) + ")";
    rows.printRow(record.time(), operation, record.path(), nullIfZero(record.version()), record.count(),
        record.outcome().isEmpty() ? "done" : record.outcome(), actor, record.policy(), record.position(),
        record.last(), record.tenant(), record.node(), record.request(), record.address(), record.presenter(),
        record.login(), record.recordKind(), record.keptUntil());
  }

  private static String optionalSuffix(String label, String value) {
    return value.isEmpty() ? "" : " (" + label + " " + value + ")";
  }

  private static @Nullable Long nullIfZero(long number) {
    return number == 0 ? null : number;
  }

  private static int printCounts(Audit audit, Console console, Format format, AuditQuery query) {
    AuditGapCollector gaps = new AuditGapCollector();
    Map<String, Long> counts = audit.onGap(gaps).count(query);
    if (query.groupBy().equals(AuditQuery.ALL)) {
      long total = counts.getOrDefault(AuditQuery.ALL, 0L);
      if (format == Format.HUMAN) {
        console.out().println(total);
        return gaps.printNotices(console);
      }
      counts = Map.of(AuditQuery.ALL, total);
    }
    RowPrinter rows = new RowPrinter(console.out(), format, 2, "count",
        query.groupBy().equals(AuditQuery.ALL) ? "of" : query.groupBy());
    counts.entrySet().stream().sorted((a, b) -> Long.compare(b.getValue(), a.getValue()))
        .forEach(each -> rows.printRow(each.getValue(), each.getKey()));
    return rows.finish(console, EMPTY_MESSAGE, gaps);
  }
}
