package io.spike.cli.command;

import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import java.time.Instant;
import java.time.InstantSource;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/** An audit query's time range: from {@code since} (null: unbounded) to before {@code until} (null: now). */
public record TimeRangeFlags(@Nullable Instant since, @Nullable Instant until) {

  private static final String SINCE = "--since";
  private static final String UNTIL = "--until";

  public static Command addTo(Command command) {
    return addTo(command, "now");
  }

  public static Command addTo(Command command, String defaultEnd) {
    return addSinceTo(command).with(Flag.value("TIME", "end of the time range (default: " + defaultEnd + ")", UNTIL));
  }

  public static Command addSinceTo(Command command) {
    return command.with(Flag.value("TIME", "start of the time range: a timestamp, a date or a time ago (2h)", SINCE));
  }

  /** Parses the flags; errors name the flag. */
  public static TimeRangeFlags of(ParsedArguments parsed) throws CommandException {
    Instant until = instant(parsed, UNTIL, PointInTimeParser::parseEnd);
    return new TimeRangeFlags(instant(parsed, SINCE, PointInTimeParser::parseStart),
        until == null ? null : until.plusNanos(1));
  }

  private static @Nullable Instant instant(ParsedArguments parsed, String flag,
      BiFunction<String, InstantSource, Instant> parse)
      throws CommandException {
    if (!parsed.has(flag))
      return null;
    try {
      return parse.apply(parsed.value(flag, ""), InstantSource.system());
    } catch (IllegalArgumentException e) {
      throw CommandException.usage(flag + ": " + e.getMessage() + ".");
    }
  }
}
