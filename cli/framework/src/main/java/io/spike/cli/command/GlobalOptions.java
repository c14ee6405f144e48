package io.spike.cli.command;

import io.spike.api.Consistency;
import io.spike.api.secret.Validation;
import io.spike.api.text.GoDuration;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import io.spike.client.CallOptions;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The options of every command that calls a cluster.
 *
 * @param addresses from {@code --addr}; may be empty
 * @param timeout from {@code --timeout} or {@code SPIKE_HTTP_CLIENT_TIMEOUT}
 * @param requestId from {@code --request-id}; null if not given
 * @param zone the client's zone, from {@code SPIKE_ZONE}; empty for none
 * @param context from {@code --context}; empty if not given
 */
public record GlobalOptions(List<String> addresses, Duration timeout, @Nullable String requestId, String zone,
    String context) {

  public static final String ADDR = "--addr";
  public static final String CONTEXT = "--context";
  public static final String TIMEOUT = "--timeout";
  /** The flag that makes a write idempotent. */
  public static final String REQUEST_ID = "--request-id";

  /** The same variable as in Go SPIKE. */
  private static final String TIMEOUT_VARIABLE = "SPIKE_HTTP_CLIENT_TIMEOUT";
  private static final String ZONE_VARIABLE = "SPIKE_ZONE";
  private static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(15);

  public GlobalOptions {
    addresses = List.copyOf(addresses);
  }

  public static Command addTo(Command command) {
    return addTimeout(addContext(addAddresses(command)), "15s")
        .with(Flag.value("ID", "idempotency key: a write retried with the same ID is applied only once", REQUEST_ID));
  }

  public static Command addAddresses(Command command) {
    return command
        .with(Flag.value("URL", "address of any Nexus node; repeatable (env: SPIKE_ADDR, SPIKE_NEXUS_API_URL)", ADDR)
            .repeatable());
  }

  public static Command addContext(Command command) {
    return command
        .with(Flag.value("NAME", "use this context instead of the current one (env: SPIKE_CONTEXT)", CONTEXT));
  }

  /** Declares only {@code --timeout}; {@code defaultValue} is the default shown in help. */
  public static Command addTimeout(Command command, String defaultValue) {
    return command
        .with(Flag
            .value("TIME", "timeout including retries, such as 500ms, 10s or 1m (default: " + defaultValue + ")",
                TIMEOUT)
            .allowingEmpty());
  }

  /** Parses and validates the options; errors name the flag or variable. */
  public static GlobalOptions of(ParsedArguments parsed, Console console) throws CommandException {
    List<String> addresses = parsed.values(ADDR);
    boolean given = parsed.has(TIMEOUT);
    String timeout = given ? parsed.value(TIMEOUT, "") : console.variable(TIMEOUT_VARIABLE);
    String requestId = parsed.has(REQUEST_ID) ? parsed.value(REQUEST_ID, "") : null;
    String error = requestId == null ? null : Validation.requestId(requestId);
    if (error != null)
      throw CommandException.usage(REQUEST_ID + ": " + error + ".");
    String zone = console.variable(ZONE_VARIABLE);
    String zoneError = Validation.zone(zone);
    if (zoneError != null)
      throw CommandException.usage(ZONE_VARIABLE + " is '" + zone + "', which " + zoneError + ".");
    return new GlobalOptions(addresses,
        timeout.isEmpty() ? DEFAULT_TIMEOUT : duration(given ? TIMEOUT : TIMEOUT_VARIABLE, timeout), requestId,
        zone, parsed.value(CONTEXT, ""));
  }

  /** The options of a linearizable call with this timeout and request ID. */
  public CallOptions callOptions() throws CommandException {
    try {
      return new CallOptions(requestId, timeout, Consistency.LINEARIZABLE, null);
    } catch (IllegalArgumentException e) {
      throw CommandException.usage(TIMEOUT + ": " + e.getMessage() + ".");
    }
  }

  /** Parses a duration; an error names the flag or variable {@code name}. */
  public static Duration duration(String name, String text) throws CommandException {
    try {
      return GoDuration.parse(text);
    } catch (IllegalArgumentException e) {
      throw CommandException.usage(name + ": " + e.getMessage() + ".");
    }
  }
}
