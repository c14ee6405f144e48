package io.spike.cli;

import io.spike.client.ClientSettings;
import io.spike.client.SpikeClient;
import io.spike.identity.Identity;
import io.spike.identity.IdentityUnavailableException;
import io.spike.identity.Roles;
import io.spike.identity.SpiffeId;
import io.spike.identity.SvidSource;
import io.spike.identity.WorkloadApi;
import io.spike.identity.WorkloadSvidSource;
import java.net.URI;
import java.time.Duration;
import java.util.function.Predicate;

/** Connects with an identity from the Workload API. Avoids lambdas to keep start-up fast. */
final class WorkloadConnector implements Connector {

  @Override
  public SpikeClient connect(Console console, GlobalOptions options) throws CommandException {
    ConnectionConfig around = ConnectionConfig.of(console, options.addresses());
    try {
      Identity identity = identity(around.socket(), options.timeout(), around.roles());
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
      SpiffeId chosen = identity(around.socket(), options.timeout(), around.roles()).id();
      // Stays open until the process exits.
      SvidSource source = WorkloadSvidSource.open(around.socket(), options.timeout(), chosen::equals);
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
  private static Identity identity(String socket, Duration timeout, Roles roles) throws IdentityUnavailableException {
    Preferred preferred = new Preferred(roles);
    try {
      return WorkloadApi.fetch(socket, timeout, preferred);
    } catch (IdentityUnavailableException e) {
      if (!preferred.refusedOne)
        throw e;
      preferred.choosy = false;
      return WorkloadApi.fetch(socket, timeout, preferred);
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
