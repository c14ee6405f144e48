package io.spike.dev;

import io.spike.cli.ui.ConsoleProxy;
import io.spike.client.ClientSettings;
import io.spike.client.SpikeClient;
import io.spike.identity.Roles;
import io.spike.identity.SvidSource;
import java.io.IOException;
import java.util.List;

/** The web console of a development cluster, with a superuser's identity. */
record DevConsole(SvidSource identity, SpikeClient client, ConsoleProxy proxy) implements AutoCloseable {

  static DevConsole start(List<String> addresses, DevIdentities identities) throws IOException {
    Roles roles = Roles.from(Environment.trustRoots(identities.trustRoot()));
    SvidSource identity = identities.svidSource("/spike/pilot/role/superuser");
    SpikeClient client = SpikeClient.open(ClientSettings.of(addresses, identity, roles::isNexus));
    return new DevConsole(identity, client, ConsoleProxy.start(0, client));
  }

  @Override
  public void close() {
    proxy.close();
    client.close();
    identity.close();
  }
}
