package io.spike.raft.peer;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URLEncoder;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.apache.ratis.thirdparty.io.grpc.EquivalentAddressGroup;
import org.apache.ratis.thirdparty.io.grpc.NameResolver;
import org.apache.ratis.thirdparty.io.grpc.NameResolverProvider;
import org.apache.ratis.thirdparty.io.grpc.NameResolverRegistry;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.apache.ratis.thirdparty.io.grpc.StatusOr;
import org.jspecify.annotations.Nullable;

/**
 * A gRPC name resolver that looks up a node's address on every connect, so that our channels and Ratis' survive a
 * node's move. Ratis itself permanently keeps the address that a node had when it joined. Thread-safe.
 */
public final class AddressBook implements AutoCloseable {

  private static final String SCHEME = "spike-node";
  /** gRPC registers resolvers per process, and tests run several nodes in one. */
  private static final Map<String, AddressBook> BOOKS = new ConcurrentHashMap<>();
  private static final AtomicLong NUMBERS = new AtomicLong();

  static {
    NameResolverRegistry.getDefaultRegistry().register(new Provider());
  }

  private final String number = Long.toString(NUMBERS.incrementAndGet());
  private final Function<String, @Nullable String> addresses;

  /** @param addresses returns a node's {@code host:port} by name; null if unknown */
  public AddressBook(Function<String, @Nullable String> addresses) {
    this.addresses = addresses;
    BOOKS.put(number, this);
  }

  /** The gRPC target that resolves to this node's current address, or to {@code otherwise} while that is unknown. */
  public String target(String node, String otherwise) {
    return SCHEME + "://" + number + "/" + node + "/" + URLEncoder.encode(otherwise, StandardCharsets.UTF_8);
  }

  /** Existing connections stay open. */
  @Override
  public void close() {
    BOOKS.remove(number);
  }

  private static String current(String number, String node, String otherwise) {
    AddressBook book = BOOKS.get(number);
    String address = book == null ? null : book.addresses.apply(node);
    return address == null ? otherwise : address;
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
    private final String book;
    private final String node;
    private final String otherwise;
    private volatile @Nullable Listener2 listener;

    Resolver(String book, String node, String otherwise) {
      this.book = book;
      this.node = node;
      this.otherwise = otherwise;
    }

    @Override
    public String getServiceAuthority() {
      return otherwise;
    }

    @Override
    public void start(Listener2 told) {
      listener = told;
      refresh();
    }

    /** Called whenever a connection fails or closes. */
    @Override
    public void refresh() {
      Thread.ofVirtual().name("raft-resolve").start(this::resolve);
    }

    private void resolve() {
      Listener2 told = listener;
      if (told == null) {
        return;
      }
      String address = current(book, node, otherwise);
      int colon = address.lastIndexOf(':');
      String host = address.substring(0, colon);
      int port = Integer.parseInt(address.substring(colon + 1));
      try {
        List<EquivalentAddressGroup> found = Arrays.stream(InetAddress.getAllByName(host))
            .map(ip -> new EquivalentAddressGroup(new InetSocketAddress(ip, port))).toList();
        told.onResult(ResolutionResult.newBuilder().setAddressesOrError(StatusOr.fromValue(found)).build());
      } catch (UnknownHostException e) {
        told.onError(Status.UNAVAILABLE.withDescription("cannot resolve host " + host + " of node " + node)
            .withCause(e));
      }
    }

    @Override
    public void shutdown() {
      listener = null;
    }
  }
}
