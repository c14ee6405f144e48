package io.spike.cli.connection;

import io.spike.cli.command.Connector;
import io.spike.cli.command.Console;
import io.spike.cli.command.GlobalOptions;
import io.spike.cli.line.CommandException;
import io.spike.client.ClientSettings;
import io.spike.client.SpikeClient;
import io.spike.identity.Identity;
import io.spike.identity.IdentityUnavailableException;
import io.spike.identity.Roles;
import io.spike.identity.SpiffeId;
import io.spike.identity.SvidConfig;
import io.spike.identity.SvidSource;
import java.net.URI;
import java.time.Duration;
import java.util.function.Predicate;

/**
 * Connects to the cluster over mutual TLS, with an SVID (certificate) from the SPIFFE Workload API or from files.
 * Avoids lambdas to keep start-up fast.
 */
final class WorkloadConnector implements Connector {

  @Override
  public SpikeClient connect(Console console, GlobalOptions options) throws CommandException {
    ConnectionConfig config = ConnectionConfig.of(console, options.addresses());
    try {
      Identity identity = identity(config.svid(), options.timeout(), config.roles());
      for (String warning : config.svid().permissionWarnings()) {
        console.notice(warning);
      }
      return SpikeClient.open(ClientSettings.of(config.addresses(), identity, new IsNexus(config.roles()))
          .withZone(options.zone()));
    } catch (IdentityUnavailableException e) {
      throw ConnectionConfig.noIdentity(console, e);
    }
  }

  @Override
  public SpikeClient connectLongRunning(Console console, GlobalOptions options) throws CommandException {
    ConnectionConfig config = ConnectionConfig.of(console, options.addresses());
    try {
      SpiffeId chosen = identity(config.svid(), options.timeout(), config.roles()).id();
      // Stays open until the process exits.
      SvidSource source = config.svid().open(options.timeout(), chosen::equals);
      return SpikeClient.open(ClientSettings.of(config.addresses().stream().map(URI::toString).toList(), source,
          new IsNexus(config.roles())).withZone(options.zone()));
    } catch (IdentityUnavailableException e) {
      throw ConnectionConfig.noIdentity(console, e);
    }
  }

  /**
   * Prefers the superuser SVID if the Workload API offers several. Otherwise uses the first and leaves authorization to
   * the server.
   */
  private static Identity identity(SvidConfig svid, Duration timeout, Roles roles) throws IdentityUnavailableException {
    SuperuserPreference preferred = new SuperuserPreference(roles);
    try {
      return svid.fetch(timeout, preferred);
    } catch (IdentityUnavailableException e) {
      if (!preferred.rejectedAny)
        throw e;
      preferred.superuserOnly = false;
      return svid.fetch(timeout, preferred);
    }
  }

  private record IsNexus(Roles roles) implements Predicate<SpiffeId> {

    @Override
    public boolean test(SpiffeId id) {
      return roles.isNexus(id);
    }
  }

  private static final class SuperuserPreference implements Predicate<SpiffeId> {

    private final Roles roles;
    private boolean superuserOnly = true;
    private boolean rejectedAny;

    SuperuserPreference(Roles roles) {
      this.roles = roles;
    }

    @Override
    public boolean test(SpiffeId id) {
      if (!superuserOnly || roles.isSuperuser(id))
        return true;
      rejectedAny = true;
      return false;
    }
  }
}
