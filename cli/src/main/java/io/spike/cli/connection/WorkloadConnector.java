package io.spike.cli.connection;

import io.spike.cli.command.Connector;
import io.spike.cli.command.Console;
import io.spike.cli.command.GlobalOptions;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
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

/** Connects with an identity from the Workload API or from files. Avoids lambdas to keep start-up fast. */
final class WorkloadConnector implements Connector {

  @Override
  public SpikeClient connect(Console console, GlobalOptions options) throws CommandException {
    ConnectionConfig around = ConnectionConfig.of(console, options.addresses());
    try {
      Identity identity = identity(around.svid(), options.timeout(), around.roles());
      for (String warning : around.svid().permissionWarnings()) {
        console.notice(warning);
      }
      return SpikeClient.open(ClientSettings.of(around.addresses(), identity, new IsNexus(around.roles()))
          .withZone(options.zone()));
    } catch (IdentityUnavailableException e) {
      throw new CommandException(ExitCode.UNAVAILABLE, e.getMessage() + ".");
    }
  }

  @Override
  public SpikeClient connectForLong(Console console, GlobalOptions options) throws CommandException {
    ConnectionConfig around = ConnectionConfig.of(console, options.addresses());
    try {
      SpiffeId chosen = identity(around.svid(), options.timeout(), around.roles()).id();
      // Stays open until the process exits.
      SvidSource source = around.svid().open(options.timeout(), chosen::equals);
      return SpikeClient.open(ClientSettings.of(around.addresses().stream().map(URI::toString).toList(), source,
          new IsNexus(around.roles())).withZone(options.zone()));
    } catch (IdentityUnavailableException e) {
      throw new CommandException(ExitCode.UNAVAILABLE, e.getMessage() + ".");
    }
  }

  /**
   * Prefers the superuser SVID if the Workload API offers several. Otherwise uses the first and leaves authorization to
   * the server.
   */
  private static Identity identity(SvidConfig svid, Duration timeout, Roles roles) throws IdentityUnavailableException {
    Preferred preferred = new Preferred(roles);
    try {
      return svid.fetch(timeout, preferred);
    } catch (IdentityUnavailableException e) {
      if (!preferred.refusedOne)
        throw e;
      preferred.choosy = false;
      return svid.fetch(timeout, preferred);
    }
  }

  private record IsNexus(Roles roles) implements Predicate<SpiffeId> {

    @Override
    public boolean test(SpiffeId id) {
      return roles.isNexus(id);
    }
  }

  private static final class Preferred implements Predicate<SpiffeId> {

    private final Roles roles;
    private boolean choosy = true;
    private boolean refusedOne;

    Preferred(Roles roles) {
      this.roles = roles;
    }

    @Override
    public boolean test(SpiffeId id) {
      if (!choosy || roles.isSuperuser(id))
        return true;
      refusedOne = true;
      return false;
    }
  }
}
