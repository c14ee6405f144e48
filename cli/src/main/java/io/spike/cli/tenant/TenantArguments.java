package io.spike.cli.tenant;

import io.spike.api.TenantRequest;
import io.spike.api.secret.TenantLimit;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The flags that describe a tenant. */
final class TenantArguments {

  private static final String CLASS = "--class";
  private static final String LABEL = "--label";
  private static final String LIMIT = "--limit";
  private static final String CLOSED = "--closed";

  private TenantArguments() {}

  static Command addTo(Command command) {
    return command
        .with(Flag
            .value("WORD", "descriptive category, such as enterprise, with no effect on behavior; '' for none", CLASS)
            .allowingEmpty())
        .with(Flag.value("NAME=TEXT", "set a label; repeatable; replaces all existing labels", LABEL).repeatable())
        .with(Flag.value("NAME=N", "set a quota on one of: "
            + Arrays.stream(TenantLimit.values()).map(limit -> limit.wire() + switch (limit) {
              case REQUESTS -> " (per second on each node)";
              case STORED_BYTES -> " (with history)";
              default -> "";
            }).collect(Collectors.joining(", "))
            + "; 0 for unlimited; repeatable", LIMIT).repeatable())
        .with(Flag.value("BOOL", "require break-glass access before superusers can read the tenant's values", CLOSED)
            .withChoices("true", "false"));
  }

  /** The one name given. */
  static String name(ParsedArguments parsed) throws CommandException {
    return parsed.arguments(1, 1).getFirst();
  }

  static TenantRequest request(String name, ParsedArguments parsed) throws CommandException {
    Map<String, Long> limits = new TreeMap<>();
    for (Map.Entry<String, String> limit : parsed.pairs(LIMIT).entrySet()) {
      limits.put(limit.getKey(), parseLimit(limit.getKey(), limit.getValue()));
    }
    return new TenantRequest(name, parsed.has(CLASS) ? parsed.value(CLASS, "") : null,
        parsed.has(LABEL) ? parsed.pairs(LABEL) : null, limits, parseClosedFlag(parsed), "", List.of());
  }

  /** Parses a limit's value; throws for an unknown limit or an invalid number. */
  static long parseLimit(String limit, String value) throws CommandException {
    try {
      TenantLimit.fromWire(limit);
      long number = Long.parseLong(value);
      if (number >= 0)
        return number;
    } catch (NumberFormatException _) {
      throw invalidLimitError(limit, value);
    } catch (IllegalArgumentException e) {
      throw CommandException.usage(e.getMessage() + ".");
    }
    throw invalidLimitError(limit, value);
  }

  private static CommandException invalidLimitError(String limit, String value) {
    return CommandException.usage("limit " + limit + " must be a whole number of 0 or more, not '" + value + "'.");
  }

  private static @Nullable Boolean parseClosedFlag(ParsedArguments parsed) throws CommandException {
    return switch (parsed.value(CLOSED, "")) {
      case "" -> null;
      case "true" -> true;
      case "false" -> false;
      default -> throw CommandException.usage(CLOSED + " must be true or false.");
    };
  }
}
