package io.spike.cli.command;

import io.spike.api.TimeLimit;
import io.spike.api.text.GoDuration;
import io.spike.cli.line.CommandException;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A {@link TimeLimit} as people write it, in flags and in files. Each text is empty if it is not given. */
public record TimeLimitText(String until, String onDemand, String reason) {

  /** The names of the fields in a file. */
  public static final String UNTIL = "until";
  public static final String ON_DEMAND = "onDemand";
  public static final String REASON = "reason";

  /** The end with which a write says that it removes a limit on purpose. */
  public static final String NEVER = "never";

  public static TimeLimitText of(@Nullable TimeLimit limit) {
    if (limit == null)
      return new TimeLimitText("", "", "");
    Instant end = limit.until();
    return new TimeLimitText(end == null ? "" : end.toString(),
        limit.onDemandSeconds() == 0 ? "" : GoDuration.formatShort(Duration.ofSeconds(limit.onDemandSeconds())),
        limit.reason());
  }

  public boolean saysPermanent() {
    return until.equals(NEVER);
  }

  /** Null for access at all times. */
  public @Nullable TimeLimit parse() throws CommandException {
    TimeLimit limit = parseFields();
    if (limit.until() != null || limit.onDemandSeconds() != 0)
      return limit;
    if (!reason.isEmpty())
      throw CommandException.usage("a reason is stored only with a time limit; add one, or remove the reason.");
    return null;
  }

  /** For a request that sets the end in another way. */
  public TimeLimit parseFields() throws CommandException {
    return new TimeLimit(until.isEmpty() || saysPermanent() ? null : parseEnd(),
        onDemand.isEmpty() ? 0 : parseSeconds(onDemand), reason.strip());
  }

  private Instant parseEnd() throws CommandException {
    try {
      Timestamp end = Timestamp.parse(until);
      if (end.isLocalTime())
        throw CommandException
            .usage("the end '" + until + "' has no time zone; add Z for UTC, or an offset such as +01:00.");
      return end.start().truncatedTo(ChronoUnit.SECONDS);
    } catch (DateTimeException _) {
      throw CommandException
          .usage("the end '" + until + "' is not valid; write a date such as 2027-03-01, a time such as"
              + " 2027-03-01T18:00:00Z, or " + NEVER + ".");
    }
  }

  public static long parseSeconds(String text) throws CommandException {
    try {
      long seconds = Durations.parse(text).toSeconds();
      if (seconds > 0)
        return seconds;
    } catch (IllegalArgumentException _) {
      // Reported below, with the forms that this accepts.
    }
    throw CommandException
        .usage("'" + text + "' is not a valid duration; write one from 1s to 3650d, such as 30m, 8h or 14d.");
  }

  /** The fields that are given, as in a file. */
  public Map<String, String> toFields() {
    Map<String, String> fields = new LinkedHashMap<>();
    fields.put(UNTIL, until);
    fields.put(ON_DEMAND, onDemand);
    fields.put(REASON, reason);
    fields.values().removeIf(String::isEmpty);
    return fields;
  }

  /** Such as {@code on demand for 1h until 2027-03-01T00:00:00Z}; empty for no limit. */
  public String describe() {
    return ((onDemand.isEmpty() ? "" : "on demand for " + onDemand) + (until.isEmpty() ? "" : " until " + until))
        .strip();
  }
}
