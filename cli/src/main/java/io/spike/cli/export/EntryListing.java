package io.spike.cli.export;

import io.spike.api.LogAnswer;
import io.spike.api.LogEntry;
import io.spike.api.wire.LogCodecs;
import io.spike.api.wire.RawJson;
import io.spike.cli.command.Console;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.output.Format;
import io.spike.cli.output.Renderer;
import io.spike.client.SpikeClient;
import java.io.IOException;
import java.io.PrintStream;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;

/**
 * Prints log entries in their order, for {@code spike audit query}. An entry's descriptor holds its actor, path and
 * reason, its facts are its event data, and its leaf is its Merkle leaf hash.
 *
 * @param kind empty for all kinds
 */
public record EntryListing(SpikeClient client, Console console, Format format, String kind) {

  private static final int LEAF_HASH_DIGITS = 12;

  /** Either end is 0 for that end of the log. */
  public int list(long from, long to) throws CommandException {
    MissingDetailsCounter missingDetails = new MissingDetailsCounter(_ -> {});
    List<String> missing = new ArrayList<>();
    for (long next = from;;) {
      LogAnswer page = client.log(next, to, kind, to == 0 && next == from);
      page.gaps().forEach(gap -> missing.add(gap.message()));
      print(page.entries());
      page.entries().forEach(missingDetails::recordOutput);
      console.flush();
      next = page.next();
      if (next > page.newest() || (to != 0 && next > to))
        break;
    }
    if (!missingDetails.summary().isEmpty())
      missing.add(missingDetails.summary());
    if (!missing.isEmpty())
      throw new CommandException(ExitCode.INCOMPLETE, "the listing is incomplete: " + String.join("; ", missing) + ".");
    return ExitCode.OK;
  }

  /** Runs until interrupted. {@code from} is 0 for new entries only. */
  public int follow(long from) throws CommandException {
    Sink sink = entries -> print(entries.stream()
        .filter(entry -> kind.isEmpty() || entry.kind().equalsIgnoreCase(kind) || entry.removedEntries() > 0).toList());
    AuditLogExporter exporter = new AuditLogExporter(client, sink, console::notice, _ -> console.flush());
    exporter.startAt(from == 0 ? client.log(Long.MAX_VALUE, 0, "").newest() + 1 : from);
    // The exporter reads all kinds, so only the server can reject a misspelled one.
    if (!kind.isEmpty())
      client.log(Long.MAX_VALUE, 0, kind);
    try {
      exporter.run(false);
      return ExitCode.OK;
    } catch (IOException e) {
      throw new CommandException(ExitCode.UNAVAILABLE, "The log cannot be printed: " + e.getMessage() + ".");
    }
  }

  private void print(List<LogEntry> entries) {
    Renderer renderer = new Renderer(console.out(), format);
    entries
        .forEach(entry -> renderer.printRecord(RawJson.of(LogCodecs.line(entry)), () -> print(console.out(), entry)));
  }

  private static void print(PrintStream out, LogEntry entry) {
    if (entry.removedEntries() > 0) {
      out.println(entry.position().sequence() + "  " + entry.kind() + "  " + entry.facts());
      return;
    }
    out.println(entry.position().sequence() + "  " + entry.time().truncatedTo(ChronoUnit.MILLIS) + "  " + entry.kind()
        + "  " + fullPath(entry) + (entry.version() == 0 ? "" : "  v" + entry.version()) + "  " + entry.size() + " B  "
        + entry.leaf().substring(0, Math.min(LEAF_HASH_DIGITS, entry.leaf().length())) + "  " + actor(entry) + "  "
        + (entry.facts().isEmpty() ? entry.recordKind() : entry.facts()) + reason(entry));
  }

  /** The entry's path with its tenant prefix, as far as it is known. */
  private static String fullPath(LogEntry entry) {
    LogEntry.Descriptor descriptor = entry.descriptor();
    String name = entry.tenantName();
    String tenant = name == null ? "tenant " + entry.tenant() + ":" : name.isEmpty() ? "" : "tenants/" + name + "/";
    String path = tenant + (descriptor == null ? "" : descriptor.path());
    return path.isEmpty() ? "-" : path;
  }

  private static String actor(LogEntry entry) {
    LogEntry.Descriptor descriptor = entry.descriptor();
    if (descriptor == null || descriptor.actor().isEmpty())
      return "-";
    return descriptor.actor() + (descriptor.login().isEmpty() ? "" : " (login " + descriptor.login() + ")");
  }

  private static String reason(LogEntry entry) {
    LogEntry.Descriptor descriptor = entry.descriptor();
    return descriptor == null || descriptor.reason().isEmpty() ? "" : ": " + descriptor.reason();
  }
}
