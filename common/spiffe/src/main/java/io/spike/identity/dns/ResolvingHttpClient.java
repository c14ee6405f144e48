package io.spike.identity.dns;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.URI;
import java.net.UnknownHostException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLParameters;

/**
 * Sends HTTPS requests to the IP addresses from {@link HostAddresses}. Given a name, the JDK's client would look it up
 * for every request, even on an open connection and beyond the request's timeout. Each name has a JDK client of its
 * own, so that the handshake still has the name, by which a proxy may route. Thread-safe.
 */
public final class ResolvingHttpClient {

  /** The key of the client whose requests are sent unchanged. */
  private static final String UNCHANGED = "";
  private static final Duration LOOKUP_TIMEOUT = Duration.ofSeconds(3);

  private final Function<HttpClient.Builder, HttpClient> factory;
  private final Supplier<SSLParameters> parameters;
  private final boolean verifiesHostName;
  private final Map<String, HttpClient> clients = new ConcurrentHashMap<>();
  /** The address of each host and port's HTTP/2 connection, until a request fails. */
  private final Map<String, InetAddress> connected = new ConcurrentHashMap<>();
  private final ReentrantLock lock = new ReentrantLock();
  private boolean closed;

  /**
   * @param first the server whose JDK client is created now, so that a lack of resources shows here
   * @param factory builds a JDK client; each needs its own TLS context, because a resumed session keeps its server name
   * @param parameters returns a new object each time
   * @param verifiesHostName whether requests must keep their host names, and so depend on the JVM's lookups
   */
  public ResolvingHttpClient(URI first, Function<HttpClient.Builder, HttpClient> factory,
      Supplier<SSLParameters> parameters, boolean verifiesHostName) {
    this.factory = factory;
    this.parameters = parameters;
    this.verifiesHostName = verifiesHostName;
    clients.computeIfAbsent(nameToResolve(first), this::newClient);
  }

  /** As {@link HttpClient#send}. Throws {@link UnknownHostException} if no address is known; nothing was then sent. */
  public <T> HttpResponse<T> send(HttpRequest request, HttpResponse.BodyHandler<T> handler)
      throws IOException, InterruptedException {
    URI uri = request.uri();
    String name = nameToResolve(uri);
    HttpClient client = clientFor(name);
    if (name.equals(UNCHANGED)) {
      return client.send(request, handler);
    }
    long start = System.nanoTime();
    InetAddress address = selectAddress(uri,
        request.timeout().filter(limit -> limit.compareTo(LOOKUP_TIMEOUT) < 0).orElse(LOOKUP_TIMEOUT));
    HttpRequest.Builder direct = HttpRequest.newBuilder(request, (header, value) -> true).uri(withHost(uri, address));
    request.timeout()
        .ifPresent(limit -> direct.timeout(Duration.ofNanos(Math.max(1, start + limit.toNanos() - System.nanoTime()))));
    try {
      HttpResponse<T> response = client.send(direct.build(), handler);
      if (response.version() == HttpClient.Version.HTTP_2) {
        connected.put(uri.getRawAuthority(), address);
      }
      return response;
    } catch (IOException e) {
      connected.remove(uri.getRawAuthority(), address);
      throw e;
    }
  }

  /** A shared connection that works stays in use when a name's records are reordered or disappear. */
  private InetAddress selectAddress(URI uri, Duration timeout) throws UnknownHostException, InterruptedException {
    InetAddress working = connected.get(uri.getRawAuthority());
    try {
      List<InetAddress> found = HostAddresses.SYSTEM.resolve(uri.getHost(), working == null ? timeout : Duration.ZERO);
      return working != null && found.contains(working) ? working : found.getFirst();
    } catch (UnknownHostException e) {
      if (working == null) {
        throw e;
      }
      return working;
    }
  }

  static URI withHost(URI uri, InetAddress address) {
    String host = address.getHostAddress();
    return URI.create("https://" + (host.contains(":") ? "[" + host + "]" : host)
        + (uri.getPort() < 0 ? "" : ":" + uri.getPort()) + uri.getRawPath()
        + (uri.getRawQuery() == null ? "" : "?" + uri.getRawQuery()));
  }

  private String nameToResolve(URI uri) {
    return verifiesHostName || !needsLookup(uri) ? UNCHANGED : uri.getHost();
  }

  /** False for an IP address, and for a name that the JVM's HTTP proxy resolves. */
  static boolean needsLookup(URI uri) {
    if (uri.getHost() == null || HostAddresses.isLiteral(uri.getHost())) {
      return false;
    }
    ProxySelector selector = ProxySelector.getDefault();
    List<Proxy> proxies = selector == null ? List.of() : selector.select(uri);
    return proxies.isEmpty() || proxies.getFirst().type() != Proxy.Type.HTTP;
  }

  private HttpClient clientFor(String name) throws IOException {
    HttpClient client = clients.get(name);
    if (client != null) {
      return client;
    }
    lock.lock();
    try {
      if (closed) {
        throw new IOException("the client is closed");
      }
      return clients.computeIfAbsent(name, this::newClient);
    } catch (UncheckedIOException | OutOfMemoryError e) {
      throw (ConnectException) new ConnectException("this process is out of file descriptors or threads").initCause(e);
    } finally {
      lock.unlock();
    }
  }

  private HttpClient newClient(String name) {
    HttpClient.Builder builder = HttpClient.newBuilder();
    SSLParameters tls = parameters.get();
    if (!name.equals(UNCHANGED)) {
      tls.setServerNames(List.of(new SNIHostName(name.replaceFirst("\\.$", ""))));
      // The name is exempt from the proxy, but its address may not be.
      builder.proxy(HttpClient.Builder.NO_PROXY);
    }
    return factory.apply(builder.sslParameters(tls));
  }

  /** Closes after the requests in flight. */
  public void shutdown() {
    close(HttpClient::shutdown);
  }

  /** Closes immediately, aborting requests in flight. */
  public void shutdownNow() {
    close(HttpClient::shutdownNow);
  }

  private void close(Consumer<HttpClient> shutdown) {
    lock.lock();
    try {
      closed = true;
    } finally {
      lock.unlock();
    }
    clients.values().forEach(shutdown);
  }

  /** Waits up to {@code limit} for each JDK client to close. */
  public void awaitTermination(Duration limit) throws InterruptedException {
    for (HttpClient client : clients.values()) {
      client.awaitTermination(limit);
    }
  }
}
