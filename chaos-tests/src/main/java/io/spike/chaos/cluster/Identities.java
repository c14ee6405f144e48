package io.spike.chaos.cluster;

import io.spike.chaos.http.Client;
import io.spike.client.ClientSettings;
import io.spike.client.SpikeClient;
import io.spike.identity.SpiffeId;
import io.spike.identity.TrustBundle;
import io.spike.identity.dev.DevAuthority;
import io.spike.identity.dev.DevSocket;
import io.spike.identity.dev.DevSvidSource;
import io.spike.identity.dev.DevWorkloadApi;
import io.spike.identity.dev.Registrations;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The cluster's certificate authority: a Workload API for servers, and clients with their SVIDs. Thread-safe. */
public final class Identities implements AutoCloseable {

  private final DevAuthority authority;
  private final DevWorkloadApi api;
  private final Map<String, DevSvidSource> sources = new HashMap<>();
  private final Map<String, Client> clients = new HashMap<>();

  Identities(Duration svidLifetime) {
    authority = DevAuthority.create(DevAuthority.DEFAULT_TRUST_DOMAIN, svidLifetime);
    api = DevWorkloadApi.start(authority, true);
  }

  public static String spiffeId(String path) {
    return "spiffe://" + DevAuthority.DEFAULT_TRUST_DOMAIN + path;
  }

  public DevAuthority authority() {
    return authority;
  }

  /** A client with the SPIFFE ID path {@code path}. */
  public synchronized Client client(String path) {
    return clients.computeIfAbsent(path, _ -> Client.of(source(path)));
  }

  public synchronized Client clientWithoutCertificate() {
    return clients.computeIfAbsent("", _ -> Client.withoutCertificate(source(Operator.SUPERUSER),
        () -> TrustBundle.of(authority.trustDomain(), authority.x509Bundle())));
  }

  /** The Java client, with its default settings and the superuser's identity. The caller closes it. */
  public synchronized SpikeClient openJavaClient(List<Server> nodes) {
    return SpikeClient.open(ClientSettings.of(nodes.stream().map(node -> node.apiUri().toString()).toList(),
        source(Operator.SUPERUSER), Client::isNexus));
  }

  private DevSvidSource source(String path) {
    return sources.computeIfAbsent(path, _ -> authority.svidSource(SpiffeId.parse(spiffeId(path))));
  }

  DevSocket listen(Path socket, String path) throws IOException, InterruptedException {
    DevSocket listening = api.listen(socket, Registrations.everyone(SpiffeId.parse(spiffeId(path))));
    Shell.run("chown", Server.OWNER, socket);
    return listening;
  }

  @Override
  public synchronized void close() {
    sources.values().forEach(DevSvidSource::close);
    clients.values().forEach(Client::close);
    api.close();
  }
}
