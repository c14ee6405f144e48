package io.spike.cli.export;

import io.spike.api.Position;
import io.spike.cli.auditfilter.AuditFilterFlags;
import io.spike.cli.command.ClusterVerb;
import io.spike.cli.command.Console;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The {@code spike audit export} command: streams the audit log to a file, a syslog server or an HTTP endpoint (the
 * sink). Each sink has its own process, so that a failed sink blocks nothing else.
 */
public final class AuditExport extends ClusterVerb {

  private static final String STATE = "--state";
  private static final String FROM = "--from";
  private static final String ONCE = "--once";
  /** With the backoff, about half a minute: a scheduled job must end. */
  private static final int MAX_ATTEMPTS_WITH_ONCE = 6;

  public AuditExport() {
    super(/* write= */ false);
  }

  @Override
  protected Command declareCommand() {
    return AuditFilterFlags.addTo(SinkOptions.addTo(Command.named("export", "<sink>",
        "Stream the audit log to a file, a syslog server or an HTTP endpoint.",
        "The sink is a file name, syslog+tls://host:6514 or https://host/path. It receives each log entry as a line",
        "of JSON, at least once. The state file records progress, so the next run resumes there.",
        "With filters, it receives only the records that 'spike audit query' would find.",
        "Entries of a sealed tenant are sent after it is unsealed. Exits with 9 if the export is incomplete,\n"
            + "and reports what is missing on standard error." + "\n\nExample:"
            + "\n  spike audit export syslog+tls://siem.example.org:6514 --state export.state")
        .with(Flag.value("FILE", "file that records the last exported position; required", STATE))
        .with(Flag.value("POSITION",
            "start after this position if there is no state file yet (default: the start of the log)",
            FROM))
        .with(Flag.toggle("exit at the end of the log instead of waiting for new entries", ONCE))));
  }

  @Override
  protected boolean isLongRunning(ParsedArguments parsed) {
    return true;
  }

  @Override
  protected Call prepareCall(ParsedArguments parsed, Console console) throws CommandException {
    String name = parsed.arguments(1, 1).getFirst();
    if (parsed.value(STATE, "").isEmpty())
      throw CommandException.usage(STATE + " is required; give the file in which to record the last exported "
          + "position.");
    Path stateFile = console.directory().resolve(parsed.value(STATE, ""));
    boolean once = parsed.has(ONCE);
    AuditFilterFlags filters = new AuditFilterFlags(parsed);
    Sink sink = new RetryingSink(new SinkOptions(parsed, console).createSink(name),
        once ? MAX_ATTEMPTS_WITH_ONCE : Long.MAX_VALUE, Duration.ofSeconds(1), console::notice);
    ExportCursor start = readCursor(stateFile, parsed);
    return client -> {
      try (sink) {
        AuditLogExporter exporter = new AuditLogExporter(client, sink, console::notice,
            cursor -> cursor.write(stateFile));
        if (AuditFilterFlags.NAMES.stream().anyMatch(parsed::has))
          exporter.setFilter(new EntryFilter(client, filters.toQuery(client), console::notice));
        if (start != null)
          exporter.resume(start);
        exporter.run(once);
        return ExitCode.OK;
      } catch (IOException e) {
        throw new CommandException(ExitCode.UNAVAILABLE,
            "The export stopped: " + e.getMessage() + ". Run it again with the same " + STATE + " to resume.");
      }
    };
  }

  private static @Nullable ExportCursor readCursor(Path stateFile, ParsedArguments parsed) throws CommandException {
    try {
      if (Files.exists(stateFile))
        return ExportCursor.read(stateFile);
    } catch (IOException | IllegalArgumentException e) {
      throw CommandException.usage(STATE + ": '" + stateFile + "' is not a valid state file: " + e.getMessage() + ".");
    }
    try {
      return parsed.has(FROM) ? new ExportCursor(Position.parse(parsed.value(FROM, ""))) : null;
    } catch (IllegalArgumentException e) {
      throw CommandException.usage(FROM + ": " + e.getMessage() + ".");
    }
  }
}
