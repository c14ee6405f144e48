package io.spike.cli.operator;

import io.spike.api.LogAnswer;
import io.spike.api.LogEntry;
import io.spike.api.wire.LogCodecs;
import io.spike.api.wire.RawJson;
import io.spike.cli.command.ClusterVerb;
import io.spike.cli.command.Console;
import io.spike.cli.command.EntryPosition;
import io.spike.cli.export.MissingDetailsCounter;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import io.spike.cli.output.Format;
import io.spike.cli.output.Renderer;
import io.spike.client.SpikeClient;
import io.spike.client.SpikeException;
import java.io.PrintStream;
import java.time.Duration;
import java.time.temporal.ChronoUnit;

/**
 * The {@code spike operator log} command: lists the entries of the replicated event log. An entry's descriptor holds
 * its actor, path and reason, its facts are its event data, and its leaf is its Merkle leaf hash.
 */
public final class OperatorLog extends ClusterVerb {

  private static final String FROM = "--from";
  private static final String TO = "--to";
  private static final String KIND = "--kind";
  private static final String FOLLOW = "--follow";
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);
  private static final int LEAF_HASH_DIGITS = 12;

  public OperatorLog() {
    super(/* write= */ false);
  }

  @Override
  protected Command declareCommand() {
    return Format.addTo(Command.named("log", "", "List the entries of the event log.",
        "Prints one line per entry: sequence, log time, kind, tenant and path, version, size, leaf hash, actor",
        "and details. -f json prints one object per line with all fields. Secret values are never shown."
            + "\n\nExample:" + "\n  spike operator log --kind SecretWritten --from 100")
        .with(Flag.value("POSITION", "first entry, such as 1.42 or 42 (default: 1)", FROM))
        .with(Flag.value("POSITION", "last entry (default: the newest)", TO))
        .with(Flag.value("KIND", "filter by entry kind, such as SecretWritten", KIND))
        .with(Flag.toggle("keep printing new entries until interrupted", FOLLOW)));
  }

  @Override
  protected boolean isLongRunning(ParsedArguments parsed) {
    return parsed.has(FOLLOW);
  }

  @Override
  protected Call prepareCall(ParsedArguments parsed, Console console) throws CommandException {
    parsed.arguments(0, 0);
    Format format = Format.of(parsed);
    if (format == Format.YAML)
      throw CommandException.usage("this command does not support YAML; use -f json for one object per line.");
    EntryPosition from = EntryPosition.of(parsed, FROM);
    EntryPosition to = EntryPosition.of(parsed, TO);
    from.requireNotAfter(to);
    boolean follow = parsed.has(FOLLOW);
    if (follow && parsed.has(TO))
      throw CommandException.usage(FOLLOW + " cannot be used with " + TO + ".");
    String kind = parsed.value(KIND, "");
    return client -> {
      from.requireInLog(client);
      to.requireInLog(client);
      return list(client, console, format, new Query(from.sequence(), to.sequence(), kind, follow));
    };
  }

  private record Query(long from, long to, String kind, boolean follow) {}

  private static int list(SpikeClient client, Console console, Format format, Query query) throws CommandException {
    Renderer renderer = new Renderer(console.out(), format);
    long nextSequence = query.from;
    boolean hasConnected = false;
    MissingDetailsCounter missingDetails = new MissingDetailsCounter(query.follow ? console::notice : _ -> {});
    while (true) {
      LogAnswer page;
      try {
        page = client.log(nextSequence, query.to, query.kind);
        hasConnected = true;
      } catch (SpikeException e) {
        if (!hasConnected || !query.follow || !isUnavailable(e))
          throw e;
        console.notice("the log is unavailable, retrying: " + e.getMessage());
        if (!pause())
          return ExitCode.OK;
        continue;
      }
      page.entries()
          .forEach(entry -> renderer.printRecord(RawJson.of(LogCodecs.line(entry)), () -> print(console.out(), entry)));
      page.entries().forEach(missingDetails::recordOutput);
      console.flush();
      nextSequence = page.next();
      boolean atEnd = nextSequence > page.newest() || query.to != 0 && nextSequence > query.to;
      if (atEnd && !query.follow)
        return finish(missingDetails);
      if (atEnd && !pause())
        return ExitCode.OK;
    }
  }

  private static int finish(MissingDetailsCounter missingDetails) throws CommandException {
    if (!missingDetails.summary().isEmpty())
      throw new CommandException(ExitCode.INCOMPLETE, "the listing is incomplete: " + missingDetails.summary() + ".");
    return ExitCode.OK;
  }

  private static boolean isUnavailable(SpikeException e) {
    return e.kind() == SpikeException.Kind.NOT_READY || e.kind() == SpikeException.Kind.UNAVAILABLE;
  }

  private static boolean pause() {
    try {
      Thread.sleep(POLL_INTERVAL);
      return true;
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return false;
    }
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
