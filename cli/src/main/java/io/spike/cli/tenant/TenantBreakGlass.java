package io.spike.cli.tenant;

import io.spike.api.TenantGrantsAnswer.Grant;
import io.spike.api.text.GoDuration;
import io.spike.api.wire.GoTime;
import io.spike.cli.command.ClusterVerb;
import io.spike.cli.command.Console;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import java.time.Duration;

/**
 * The {@code spike tenant break-glass} command: gives superusers temporary, audited access to a closed tenant, one
 * whose secret values are normally hidden from them.
 */
public final class TenantBreakGlass extends ClusterVerb {

  private static final String REASON = "--reason";
  private static final String FOR = "--for";
  private static final Duration MAX_DURATION = Duration.ofHours(24);

  public TenantBreakGlass() {
    super(/* write= */ true);
  }

  @Override
  protected Command declareCommand() {
    return Command.named("break-glass", "<name>", "Give superusers temporary access to the values of a closed tenant.",
        "The requester, reason and expiry are audited; the tenant's auditor sees them in 'spike tenant grants'."
            + "\n\nExample:" + "\n  spike tenant break-glass acme --reason 'incident 4711' --for 1h")
        .with(Flag.value("TEXT", "reason for the access; required", REASON))
        .with(Flag.value("TIME", "duration, such as 30m or 1h, at most 24h; 0s ends the access; required", FOR));
  }

  @Override
  protected Call prepareCall(ParsedArguments parsed, Console console) throws CommandException {
    String name = TenantArguments.name(parsed);
    String reason = parsed.value(REASON, "").strip();
    if (reason.isEmpty() || !parsed.has(FOR))
      throw CommandException.usage("a reason and a duration are required: " + REASON + " TEXT " + FOR + " TIME.");
    Duration duration = parseDuration(parsed.value(FOR, ""));
    return client -> {
      Grant grant = client.tenants().breakGlass(name, reason, duration);
      console.out().println(duration.isZero()
          ? "Tenant " + name + " is closed to superusers again."
          : "Superusers can access the values of tenant " + name + " until " + GoTime.format(grant.until()) + ".");
      return ExitCode.OK;
    };
  }

  private static Duration parseDuration(String text) throws CommandException {
    try {
      return text.matches("0[smh]?") ? Duration.ZERO : GoDuration.parse(text, MAX_DURATION);
    } catch (IllegalArgumentException e) {
      throw CommandException.usage(FOR + ": " + e.getMessage() + ".");
    }
  }
}
