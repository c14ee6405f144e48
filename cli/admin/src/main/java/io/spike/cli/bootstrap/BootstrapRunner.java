package io.spike.cli.bootstrap;

import io.spike.api.config.ConfigException;
import io.spike.api.config.ForeignAgents;
import io.spike.api.config.ForeignVariables;
import io.spike.api.config.ShamirDefaults;
import io.spike.cli.command.Console;
import io.spike.cli.connection.ConnectionConfig;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.client.ClientSettings;
import io.spike.identity.IdentityUnavailableException;
import io.spike.identity.Role;
import io.spike.identity.SvidSource;
import io.spike.keeper.Bootstrap;
import io.spike.keeper.BootstrapException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

/**
 * The implementation of {@code spike bootstrap}, separate so that other commands do not load its dependencies. The
 * {@code Bootstrap} used here is the keeper module's, which generates the root key and gives its shards to the Keepers,
 * the servers that hold one shard each.
 */
final class BootstrapRunner {

  private static final String KEEPER_PEERS_VARIABLE = "SPIKE_NEXUS_KEEPER_PEERS";
  private static final String SHARES_VARIABLE = "SPIKE_NEXUS_SHAMIR_SHARES";

  private BootstrapRunner() {}

  static int run(boolean force, Duration timeout, Duration identityTimeout, List<String> addresses, Console console)
      throws CommandException {
    try {
      ForeignAgents.refuse(console.environment());
    } catch (ConfigException e) {
      throw CommandException.usage(e.getMessage() + ".");
    }
    // Libraries log only problems; progress is printed below.
    Consumer<String> log = line -> console.err().println("spike bootstrap: " + line);
    ForeignVariables.warnings(console.environment()).forEach(log);
    ConnectionConfig config = ConnectionConfig.of(console, addresses);
    for (Role role : new Role[]{Role.BOOTSTRAP, Role.KEEPER, Role.NEXUS}) {
      log.accept(config.roles().description(role));
    }
    List<URI> keepers = keeperAddresses(console);
    int shares = intVariable(console, SHARES_VARIABLE, keepers.size());
    int threshold = intVariable(console, "SPIKE_NEXUS_SHAMIR_THRESHOLD",
        ShamirDefaults.threshold(shares, !console.variable(SHARES_VARIABLE).isEmpty()));
    Bootstrap.Settings settings = new Bootstrap.Settings(keepers, config.addresses(), shares, threshold, force,
        timeout);
    try (SvidSource source = config.svid().open(identityTimeout, config.roles()::isBootstrap)) {
      new Bootstrap(source, config.roles(), settings, log).run();
      return ExitCode.OK;
    } catch (IdentityUnavailableException e) {
      throw new CommandException(ExitCode.UNAVAILABLE, e.getMessage() + ".");
    } catch (BootstrapException e) {
      throw new CommandException(exitCode(e.kind()), e.getMessage() + ".");
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw new CommandException(ExitCode.UNAVAILABLE, "the bootstrap was interrupted.");
    }
  }

  private static int exitCode(BootstrapException.Kind kind) {
    return switch (kind) {
      case WRONG_ROLE -> ExitCode.DENIED;
      case CONFIGURATION -> ExitCode.USAGE;
      case CONFLICT -> ExitCode.CONFLICT;
      case UNREACHABLE -> ExitCode.UNAVAILABLE;
      case WRONG_HASH -> ExitCode.VERIFICATION_FAILED;
    };
  }

  private static List<URI> keeperAddresses(Console console) throws CommandException {
    String peers = console.variable(KEEPER_PEERS_VARIABLE);
    if (peers.isEmpty())
      throw CommandException
          .usage(KEEPER_PEERS_VARIABLE + " is not set; set it to the comma-separated https URLs of the Keepers.");
    try {
      return ClientSettings.parse(List.of(peers.split(",", -1)));
    } catch (IllegalArgumentException e) {
      throw CommandException.usage(KEEPER_PEERS_VARIABLE + ": " + e.getMessage() + ".");
    }
  }

  private static int intVariable(Console console, String variable, int defaultValue) throws CommandException {
    String text = console.variable(variable);
    try {
      return text.isEmpty() ? defaultValue : Integer.parseInt(text);
    } catch (NumberFormatException _) {
      throw CommandException.usage(variable + ": '" + text + "' is not a whole number.");
    }
  }
}
