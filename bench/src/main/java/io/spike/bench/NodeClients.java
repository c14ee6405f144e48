package io.spike.bench;

import io.spike.api.ClusterAnswer;
import io.spike.api.ClusterNode;
import io.spike.client.ClientSettings;
import io.spike.client.SpikeClient;
import java.net.URI;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Spreads benchmark requests over the chosen nodes (leader, followers or all), with one Java client for each.
 * Thread-safe.
 */
final class NodeClients implements AutoCloseable {

  private final List<SpikeClient> clients;

  private NodeClients(List<SpikeClient> clients) {
    this.clients = clients;
  }

  /**
   * Opens clients for the current nodes. The leader's client follows leader changes.
   *
   * @param settings for the new clients
   * @param discovery settings of an identity that may list the cluster's nodes
   */
  static NodeClients open(ClientSettings settings, ClientSettings discovery, Target target) throws BenchException {
    if (target == Target.LEADER)
      return new NodeClients(List.of(SpikeClient.open(settings)));
    List<URI> nodes = nodeAddresses(discovery, target);
    return new NodeClients(nodes.stream().map(node -> SpikeClient.open(settings.withOnly(List.of(node)))).toList());
  }

  /** The current addresses of {@code target}, at least one. */
  static List<URI> nodeAddresses(ClientSettings discovery, Target target) throws BenchException {
    ClusterAnswer cluster;
    try (SpikeClient client = SpikeClient.open(discovery)) {
      cluster = client.cluster();
    }
    String leader = cluster.leader();
    List<URI> nodes = cluster.nodes().stream().filter(node -> switch (target) {
      case LEADER -> Objects.equals(node.name(), leader);
      case FOLLOWERS -> !Objects.equals(node.name(), leader);
      case ALL -> true;
    }).map(ClusterNode::address).map(URI::create).toList();
    if (nodes.isEmpty())
      throw new BenchException("the cluster has no " + target + " to send requests to");
    return nodes;
  }

  /** The nodes take turns. */
  SpikeClient clientFor(int requestNumber) {
    return clients.get(requestNumber % clients.size());
  }

  SpikeClient randomClient() {
    return clients.size() == 1
        ? clients.getFirst()
        : clients.get(ThreadLocalRandom.current().nextInt(clients.size()));
  }

  @Override
  public void close() {
    clients.forEach(SpikeClient::close);
  }
}
