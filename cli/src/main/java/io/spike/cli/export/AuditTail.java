package io.spike.cli.export;

import io.spike.api.LogEntry;
import io.spike.api.Position;
import io.spike.api.wire.LogCodecs;
import io.spike.cli.command.ClusterVerb;
import io.spike.cli.command.Console;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import java.io.IOException;
import java.io.PrintStream;
import java.util.List;

/** The {@code spike audit tail} command: prints new log entries as JSON lines until it is interrupted. */
public final class AuditTail extends ClusterVerb {

  static final String FROM = "--from";

  public AuditTail() {
    super(/* write= */ false);
  }

  @Override
  protected Command declareCommand() {
    return Command.named("tail", "", "Stream the audit log as JSON lines until interrupted.",
        "Each line is one log entry with its position and all of its details. Secret values are never shown.")
        .with(Flag.value("POSITION", "start after this log position (default: now)", FROM));
  }

  @Override
  protected boolean isLongRunning(ParsedArguments parsed) {
    return true;
  }

  @Override
  protected Call prepareCall(ParsedArguments parsed, Console console) throws CommandException {
    parsed.arguments(0, 0);
    Position from = parsed.has(FROM) ? position(parsed, FROM) : null;
    return client -> {
      try (Sink sink = new Printer(console.out())) {
        AuditLogExporter exporter = new AuditLogExporter(client, sink, console::notice, _ -> console.flush());
        if (from == null) {
          exporter.startAt(client.log(Long.MAX_VALUE, 0, "").newest() + 1);
        } else {
          exporter.resume(new ExportCursor(from));
        }
        exporter.run(false);
        return ExitCode.OK;
      } catch (IOException e) {
        throw new CommandException(ExitCode.UNAVAILABLE, "The log cannot be printed: " + e.getMessage() + ".");
      }
    };
  }

  static Position position(ParsedArguments parsed, String flag) throws CommandException {
    try {
      return Position.parse(parsed.value(flag, ""));
    } catch (IllegalArgumentException e) {
      throw CommandException.usage(flag + ": " + e.getMessage() + ".");
    }
  }

  private record Printer(PrintStream out) implements Sink {

    @Override
    public void send(List<LogEntry> entries) {
      for (LogEntry entry : entries) {
        byte[] line = LogCodecs.line(entry);
        out.write(line, 0, line.length);
        out.write('\n');
      }
    }

    @Override
    public void close() {
      out.flush();
    }
  }
}
