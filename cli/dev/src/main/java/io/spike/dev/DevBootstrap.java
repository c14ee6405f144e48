package io.spike.dev;

import io.spike.client.ClientSettings;
import io.spike.client.SpikeClient;
import io.spike.client.SpikeException;
import io.spike.identity.Roles;
import io.spike.identity.SvidSource;
import io.spike.keeper.Bootstrap;
import io.spike.keeper.BootstrapException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

/**
 * Generates and distributes the root key of a development cluster like {@code spike bootstrap}, but in this process.
 */
final class DevBootstrap {

  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  private DevBootstrap() {}

  /** Initializes the cluster; {@code progress} gets a line for each step. */
  static void run(ClusterLayout layout, DevIdentities identities, Consumer<String> progress) throws DevException {
    List<URI> keepers = layout.keepers().stream().map(keeper -> URI.create(keeper.address())).toList();
    List<URI> nodes = layout.nodes().stream().map(node -> URI.create(node.address())).toList();
    Roles roles = Roles.from(Environment.trustRoots(identities.trustRoot()));
    try (SvidSource bootstrap = identities.svidSource("/spike/bootstrap")) {
      new Bootstrap(bootstrap, roles,
          new Bootstrap.Settings(keepers, nodes, keepers.size(), layout.threshold(), false, TIMEOUT), progress).run();
      recordExport(nodes, identities, roles);
    } catch (BootstrapException | SpikeException e) {
      throw new DevException("the cluster could not be bootstrapped: " + e.getMessage(), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new DevException("interrupted while bootstrapping the cluster", e);
    }
  }

  /** {@link DevShardFile} keeps the same shards, but the cluster accepts secrets only once it knows of a copy. */
  private static void recordExport(List<URI> nodes, DevIdentities identities, Roles roles) {
    try (SvidSource recover = identities.svidSource("/spike/pilot/role/recover/dev");
        SpikeClient client = SpikeClient.open(ClientSettings
            .of(nodes.stream().map(URI::toString).toList(), recover, roles::isNexus).withDeadline(TIMEOUT))) {
      client.recover().close();
    }
  }
}
