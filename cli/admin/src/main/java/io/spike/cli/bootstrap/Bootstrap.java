package io.spike.cli.bootstrap;

import io.spike.cli.command.Console;
import io.spike.cli.command.GlobalOptions;
import io.spike.cli.command.Verb;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import java.time.Duration;

/**
 * The {@code spike bootstrap} command: initializes a new cluster by generating its root key and giving the shards to
 * the Keepers, the servers that hold one shard each. The implementation is loaded only when it runs.
 */
public final class Bootstrap implements Verb {

  private static final String FORCE = "--force";
  private static final String VERIFICATION_TIMEOUT_VARIABLE = "SPIKE_BOOTSTRAP_INIT_VERIFICATION_TIMEOUT";
  /** Go SPIKE's overall timeout; 0 means no limit. */
  private static final String OVERALL_TIMEOUT_VARIABLE = "SPIKE_BOOTSTRAP_TIMEOUT";
  private static final Duration DEFAULT_TIMEOUT = Duration.ofMinutes(30);
  private static final Duration DEFAULT_IDENTITY_TIMEOUT = Duration.ofSeconds(30);

  @Override
  public Command command() {
    Command command = Command.named("bootstrap", "",
        "Initialize a new cluster.",
        "Generates the root key, distributes its shards to the Keepers listed in "
            + "SPIKE_NEXUS_KEEPER_PEERS, and\n"
            + "verifies the key with Nexus. Running it on an initialized cluster changes nothing." + "\n\nExample:"
            + "\n  spike bootstrap --addr https://nexus-1:8553 --timeout 5m")
        .with(Flag.toggle("overwrite shards that a failed bootstrap left on the Keepers", FORCE));
    return GlobalOptions.addTimeout(GlobalOptions.addAddresses(command), "30m");
  }

  @Override
  public int run(ParsedArguments parsed, Console console) throws CommandException {
    GlobalOptions options = GlobalOptions.of(parsed, console);
    boolean force = parsed.has(FORCE) || console.isVariableTrue("SPIKE_BOOTSTRAP_FORCE");
    return BootstrapRunner.run(force, timeout(parsed, options, console), identityTimeout(console), options.addresses(),
        console);
  }

  /** The flag, or the shorter of Go SPIKE's two variables. */
  static Duration timeout(ParsedArguments parsed, GlobalOptions options, Console console) throws CommandException {
    if (parsed.has(GlobalOptions.TIMEOUT))
      return options.timeout();
    Duration verificationTimeout = duration(console, VERIFICATION_TIMEOUT_VARIABLE, DEFAULT_TIMEOUT);
    if (console.variable(OVERALL_TIMEOUT_VARIABLE).matches("0[a-z]*")) {
      return verificationTimeout;
    }
    Duration limit = duration(console, OVERALL_TIMEOUT_VARIABLE, verificationTimeout);
    return limit.compareTo(verificationTimeout) < 0 ? limit : verificationTimeout;
  }

  /** How long to wait for an identity, as Go SPIKE's own bootstrap does. */
  static Duration identityTimeout(Console console) throws CommandException {
    return duration(console, "SPIKE_SPIFFE_SOURCE_TIMEOUT", DEFAULT_IDENTITY_TIMEOUT);
  }

  private static Duration duration(Console console, String variable, Duration fallback) throws CommandException {
    String text = console.variable(variable);
    return text.isEmpty() ? fallback : GlobalOptions.duration(variable, text);
  }
}
