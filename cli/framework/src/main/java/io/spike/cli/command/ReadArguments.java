package io.spike.cli.command;

import io.spike.api.AsOf;
import io.spike.api.Consistency;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import io.spike.client.CallOptions;
import java.time.InstantSource;
import java.util.function.Function;

/** The flags of read commands: consistency and point in time. */
public final class ReadArguments {

  /** Set by {@code spike audit replay}: acts as {@code --as-of} and makes commands reject all writes. */
  public static final String AS_OF_VARIABLE = "SPIKE_AS_OF";

  public static final String AS_OF = "--as-of";
  public static final String CONSISTENCY = "--consistency";

  private ReadArguments() {}

  public static Command addTo(Command command) {
    return command
        .with(
            Flag.value("MOMENT",
                "read the state as of a log position (1.42), a timestamp, a date or a time ago (2h)", AS_OF))
        .with(Flag
            .value("MODE", "read consistency: linearizable (the default; never stale), "
                + "at-least=POSITION (no older than that log position) or local (may be stale)",
                CONSISTENCY)
            .withChoices("linearizable", "at-least=", "local"));
  }

  /** Applies the flags to the call options; errors name the flag. */
  public static CallOptions applyTo(ParsedArguments parsed, CallOptions common) throws CommandException {
    CallOptions options = common;
    if (parsed.has(AS_OF))
      options = options.withAsOf(parseAsOf(parsed, AS_OF));
    if (parsed.has(CONSISTENCY))
      options = options.withConsistency(parse(parsed, CONSISTENCY, Consistency::parse));
    return options;
  }

  /**
   * Inside {@code spike audit replay}, every read is a point-in-time read. The server rejects those that it cannot
   * serve that way.
   */
  public static CallOptions withReplayAsOf(CallOptions options, Console console) throws CommandException {
    String asOf = console.variable(AS_OF_VARIABLE);
    try {
      return asOf.isEmpty() ? options : options.withAsOf(AsOf.parse(asOf));
    } catch (IllegalArgumentException e) {
      throw CommandException.usage(AS_OF_VARIABLE + ": " + e.getMessage() + ".");
    }
  }

  /** Whether the command reads an earlier state, by its flag or within {@code spike audit replay}. */
  public static boolean isForThePast(ParsedArguments parsed, Console console) {
    return parsed.has(AS_OF) || !console.variable(AS_OF_VARIABLE).isEmpty();
  }

  /** Parses a flag as a point in time, in any {@code --as-of} format. */
  public static AsOf parseAsOf(ParsedArguments parsed, String flag) throws CommandException {
    return parse(parsed, flag, text -> PointInTimeParser.parse(text, InstantSource.system()));
  }

  /** Parses the start of a range: a time or date means its first instant instead of its last. */
  public static AsOf parseRangeStart(ParsedArguments parsed, String flag) throws CommandException {
    AsOf asOf = parseAsOf(parsed, flag);
    return asOf instanceof AsOf.At
        ? asOf
        : new AsOf.When(parse(parsed, flag, text -> PointInTimeParser.parseStart(text, InstantSource.system())));
  }

  private static <T> T parse(ParsedArguments parsed, String flag, Function<String, T> parse) throws CommandException {
    try {
      return parse.apply(parsed.value(flag, ""));
    } catch (IllegalArgumentException e) {
      throw CommandException.usage(flag + ": " + e.getMessage() + ".");
    }
  }
}
