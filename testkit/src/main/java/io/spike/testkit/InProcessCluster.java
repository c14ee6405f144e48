package io.spike.testkit;

import io.spike.identity.SpiffeId;
import io.spike.identity.SvidSource;
import io.spike.identity.dev.DevAuthority;
import io.spike.identity.dev.HeldPorts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Executors;
import java.util.function.BooleanSupplier;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;

/**
 * Nodes in the test's JVM, on loopback, with identities from a development authority. A subclass knows how to start its kind of node.
 *
 * @param <K> identifies a node
 * @param <N> a running node
 */
public abstract class InProcessCluster<K extends Comparable<K>, N> implements AutoCloseable {

  public static final Duration TIMEOUT = Duration.ofSeconds(30);

  protected final HeldPorts held = new HeldPorts();
  private final DevAuthority authority;
  private final Map<String, SvidSource> identities = new ConcurrentHashMap<>();
  private final Map<K, N> nodes = new ConcurrentSkipListMap<>();

  protected InProcessCluster(Duration svidLifetime) {
    authority = DevAuthority.create(DevAuthority.DEFAULT_TRUST_DOMAIN, svidLifetime);
  }

  /** Whether the node is the leader and accepts writes. */
  protected abstract boolean isLeader(N node);

  /** Stops a node that is still running when the cluster closes. */
  protected abstract void shutDown(N node);

  protected final void register(K key, N node) {
    nodes.put(key, node);
  }

  protected final @Nullable N unregister(K key) {
    return nodes.remove(key);
  }

  public final DevAuthority authority() {
    return authority;
  }

  /** A self-renewing SVID for this SPIFFE ID, closed with the cluster. */
  public final SvidSource identity(String id) {
    return identities.computeIfAbsent(id, text -> authority.svidSource(SpiffeId.parse(text)));
  }

  public final N node(K key) {
    N node = nodes.get(key);
    if (node == null) {
      throw new IllegalStateException("node " + key + " is not running");
    }
    return node;
  }

  public final List<K> running() {
    return List.copyOf(nodes.keySet());
  }

  protected final List<N> runningNodes() {
    return List.copyOf(nodes.values());
  }

  /** Waits for a leader. */
  public final K leader() {
    return leaderAmong(running());
  }

  /** Waits until one of these nodes is the leader. */
  public final K leaderAmong(List<K> candidates) {
    return Awaitility.await("a leader").atMost(TIMEOUT).pollDelay(Duration.ZERO).pollInterval(Duration.ofMillis(20))
        .until(() -> candidates.stream().filter(this::leads).findFirst(), Optional::isPresent).orElseThrow();
  }

  private boolean leads(K key) {
    N node = nodes.get(key);
    return node != null && isLeader(node);
  }

  /** Any running node other than the leader. */
  public final K follower() {
    K leader = leader();
    return running().stream().filter(key -> !key.equals(leader)).findFirst()
        .orElseThrow(() -> new IllegalStateException("no follower is running"));
  }

  public static void await(String what, BooleanSupplier condition) {
    Awaitility.await(what).atMost(TIMEOUT).pollInterval(Duration.ofMillis(20)).until(condition::getAsBoolean);
  }

  /** Releases what the subclass owns, after the nodes have stopped and before identities and ports are released. */
  protected abstract void release() throws IOException;

  @Override
  public final void close() {
    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      runningNodes().forEach(node -> threads.execute(() -> shutDown(node)));
    }
    nodes.clear();
    try {
      release();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } finally {
      identities.values().forEach(SvidSource::close);
      held.close();
    }
  }
}
