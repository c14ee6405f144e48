package io.spike.bench;

import io.spike.bench.http.SharedConnection;
import io.spike.client.ClientSettings;
import io.spike.identity.Tls;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.stream.IntStream;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * A fixed pool of persistent connections per node; each thread sticks to one. Connections open lazily, and reopen after
 * an SVID rotation or when the node closes them. Thread-safe.
 */
final class SharedConnections implements JsonPoster, AutoCloseable {

  /** Supplies the target nodes, at least one. */
  @FunctionalInterface
  interface Nodes {

    /** The current nodes. */
    List<URI> currentAddresses() throws BenchException;
  }

  private final SSLContext context;
  private final Nodes nodes;
  private final List<Slot> slots;
  private volatile List<URI> addresses;

  /**
   * Resolves the nodes without connecting.
   *
   * @param settings the client identity and trusted peers
   * @param connectionsPerNode connections per node
   */
  SharedConnections(ClientSettings settings, Nodes nodes, int connectionsPerNode) throws BenchException {
    this.context = Tls.client(settings.identity(), settings.isNexus());
    this.nodes = nodes;
    this.addresses = nodes.currentAddresses();
    this.slots = IntStream.range(0, addresses.size() * connectionsPerNode).mapToObj(Slot::new).toList();
    settings.identity().onChange(_ -> close());
  }

  /** Resolves the nodes again, as the leader may have changed, and reconnects. */
  void reconnect() throws BenchException {
    addresses = nodes.currentAddresses();
    close();
  }

  @Override
  public byte[] post(String target, byte[] body) throws IOException, BenchException {
    Slot slot = slots.get((int) (Thread.currentThread().threadId() % slots.size()));
    byte[] response;
    do {
      response = slot.open().post(target, body);
    } while (response == null);
    return response;
  }

  /** Closes each connection once its responses have arrived. */
  @Override
  public void close() {
    slots.forEach(Slot::close);
  }

  private final class Slot {

    private final int index;
    private volatile @Nullable SharedConnection connection;

    Slot(int index) {
      this.index = index;
    }

    SharedConnection open() throws IOException, BenchException {
      SharedConnection current = connection;
      return current == null || current.isClosing() ? reopen() : current;
    }

    private synchronized SharedConnection reopen() throws IOException, BenchException {
      SharedConnection current = connection;
      if (current != null && !current.isClosing())
        return current;
      SharedConnection next;
      try {
        next = connect();
      } catch (IOException _) {
        addresses = nodes.currentAddresses();
        next = connect();
      }
      connection = next;
      return next;
    }

    private SharedConnection connect() throws IOException {
      List<URI> knownAddresses = addresses;
      return SharedConnection.open(context, knownAddresses.get(index % knownAddresses.size()));
    }

    void close() {
      SharedConnection current = connection;
      connection = null;
      if (current != null)
        current.close();
    }
  }
}
