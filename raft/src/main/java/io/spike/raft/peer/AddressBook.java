package io.spike.raft.peer;

import io.spike.identity.dns.HostAddresses;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URLEncoder;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.ratis.thirdparty.io.grpc.EquivalentAddressGroup;
import org.apache.ratis.thirdparty.io.grpc.NameResolver;
import org.apache.ratis.thirdparty.io.grpc.NameResolverProvider;
import org.apache.ratis.thirdparty.io.grpc.NameResolverRegistry;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.apache.ratis.thirdparty.io.grpc.StatusOr;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A gRPC name resolver that follows a node's address, so that our channels and Ratis' survive a node's move. Ratis itself permanently
 * keeps the address that a node had when it joined. Thread-safe.
 *
 * <p>gRPC requests a lookup when a connection closes, which is before a replaced pod has its new IP address. A channel between two
 * followers is then idle until the next election, and would dial the old address just when it is needed. Lookups are therefore also
 * periodic.
 */
public final class AddressBook implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(AddressBook.class);
  private static final Duration LOOKUP_INTERVAL = Duration.ofSeconds(1);
  private static final Duration FIRST_LOOKUP_TIMEOUT = Duration.ofSeconds(30);
  private static final String SCHEME = "spike-node";
  /** gRPC registers resolvers per process, and tests run several nodes in one. */
  private static final Map<String, AddressBook> INSTANCES = new ConcurrentHashMap<>();
  private static final AtomicLong INSTANCE_IDS = new AtomicLong();

  static {
    NameResolverRegistry.getDefaultRegistry().register(new Provider());
  }

  private final String instanceId = Long.toString(INSTANCE_IDS.incrementAndGet());
  private final Function<String, @Nullable String> addresses;
  private final Duration interval;
  /** Addresses whose failed lookup has been logged. */
  private final Set<String> unresolved = ConcurrentHashMap.newKeySet();

  /** @param addresses returns a node's {@code host:port} by name; null if unknown */
  public AddressBook(Function<String, @Nullable String> addresses) {
    this(addresses, LOOKUP_INTERVAL);
  }

  AddressBook(Function<String, @Nullable String> addresses, Duration interval) {
    this.addresses = addresses;
    this.interval = interval;
    INSTANCES.put(instanceId, this);
  }

  /** The gRPC target that resolves to this node's current address, or to {@code fallback} while that is unknown. */
  public String target(String node, String fallback) {
    return SCHEME + "://" + instanceId + "/" + node + "/" + URLEncoder.encode(fallback, StandardCharsets.UTF_8);
  }

  /** Existing connections stay open. */
  @Override
  public void close() {
    INSTANCES.remove(instanceId);
  }

  private List<EquivalentAddressGroup> lookUp(String node, String fallback)
      throws UnknownHostException, InterruptedException {
    String address = Objects.requireNonNullElse(addresses.apply(node), fallback);
    try {
      List<EquivalentAddressGroup> found = resolve(address);
      unresolved.remove(address);
      return found;
    } catch (UnknownHostException e) {
      if (unresolved.add(address)) {
        LOG.warn("cannot resolve the address {} of node {}; will retry", address, node);
      }
      throw e;
    }
  }

  private static List<EquivalentAddressGroup> resolve(String address)
      throws UnknownHostException, InterruptedException {
    int colon = address.lastIndexOf(':');
    int port = Integer.parseInt(address.substring(colon + 1));
    return HostAddresses.SYSTEM.resolve(address.substring(0, colon), FIRST_LOOKUP_TIMEOUT).stream()
        .map(ip -> new EquivalentAddressGroup(new InetSocketAddress(ip, port))).toList();
  }

  private static final class Provider extends NameResolverProvider {
    @Override
    protected boolean isAvailable() {
      return true;
    }

    /** Lower than DNS, which remains the default for addresses without a scheme. */
    @Override
    protected int priority() {
      return 1;
    }

    @Override
    public String getDefaultScheme() {
      return SCHEME;
    }

    @Override
    public @Nullable NameResolver newNameResolver(URI target, NameResolver.Args args) {
      if (!SCHEME.equals(target.getScheme())) {
        return null;
      }
      String[] path = target.getPath().split("/", 3);
      return new Resolver(Objects.requireNonNull(target.getAuthority()), path[1], path[2]);
    }
  }

  private static final class Resolver extends NameResolver {
    private final String addressBookId;
    private final String node;
    private final String fallback;
    private final Semaphore requests = new Semaphore(1);
    private volatile boolean stopped;

    Resolver(String addressBookId, String node, String fallback) {
      this.addressBookId = addressBookId;
      this.node = node;
      this.fallback = fallback;
    }

    @Override
    public String getServiceAuthority() {
      return fallback;
    }

    @Override
    public void start(Listener2 listener) {
      Thread.ofVirtual().name("raft-resolve").start(() -> resolveUntilStopped(listener));
    }

    /** Called whenever a connection fails or closes. */
    @Override
    public void refresh() {
      requests.release();
    }

    private void resolveUntilStopped(Listener2 listener) {
      List<EquivalentAddressGroup> delivered = List.of();
      while (true) {
        AddressBook addresses = INSTANCES.get(addressBookId);
        boolean requested = awaitRequest(addresses == null ? LOOKUP_INTERVAL : addresses.interval);
        if (stopped) {
          return;
        }
        try {
          List<EquivalentAddressGroup> found = addresses == null
              ? resolve(fallback)
              : addresses.lookUp(node, fallback);
          // Earlier addresses stay at the end of the list, or a stale DNS cache would make gRPC close a working connection.
          List<EquivalentAddressGroup> next = requested
              ? found
              : Stream.concat(found.stream(), delivered.stream()).distinct().toList();
          if (requested || !next.equals(delivered)) {
            delivered = next;
            listener.onResult(ResolutionResult.newBuilder().setAddressesOrError(StatusOr.fromValue(next)).build());
          }
        } catch (InterruptedException _) {
          return;
        } catch (UnknownHostException | RuntimeException e) {
          if (requested) {
            delivered = List.of();
            listener
                .onError(Status.UNAVAILABLE.withDescription("cannot resolve the address of node " + node).withCause(e));
          }
        }
      }
    }

    private boolean awaitRequest(Duration timeout) {
      try {
        boolean requested = requests.tryAcquire(timeout.toNanos(), TimeUnit.NANOSECONDS);
        return requests.drainPermits() > 0 || requested;
      } catch (InterruptedException _) {
        stopped = true;
        return false;
      }
    }

    @Override
    public void shutdown() {
      stopped = true;
      requests.release();
    }
  }
}
