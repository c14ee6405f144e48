package io.spike.identity.dns;

import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Resolves the names of nodes and Keepers, and falls back to their last known addresses while DNS is slow or down.
 * It changes no setting of the JVM, whose own cache decides how often DNS is queried. Thread-safe.
 */
public final class HostAddresses {

  /** Shared, so that a new channel or client knows what earlier ones have resolved. */
  public static final HostAddresses SYSTEM = new HostAddresses(InetAddress::getAllByName, System::nanoTime,
      Path.of("/etc/nsswitch.conf"));

  /** How long a result is used without another lookup, which spares most requests a switch of threads. */
  private static final long REUSE_NANOS = Duration.ofMillis(100).toNanos();
  /** How long after the start of a lookup callers prefer its result to a known address. */
  private static final long GRACE_NANOS = Duration.ofMillis(200).toNanos();
  /** The shortest timeout of a DNS query. A slower lookup may have lost the query for the right search domain. */
  private static final long QUERY_TIMEOUT_NANOS = Duration.ofSeconds(1).toNanos();
  /** The texts of EAI_NONAME in glibc and musl. Java has no other way to tell a deleted name from an outage. */
  private static final List<String> NO_SUCH_NAME = List.of("Name or service not known", "Name does not resolve");

  interface Resolver {
    InetAddress[] lookUp(String name) throws UnknownHostException;
  }

  private record Lookup(long startNanos, CountDownLatch finished) {}

  private final Resolver resolver;
  private final LongSupplier nanoTime;
  private final boolean reportsDnsErrors;
  private final Map<String, Host> hosts = new ConcurrentHashMap<>();
  /** Platform threads, because a native lookup holds on to a virtual thread's carrier. One at most for each name. */
  private final Executor threads = new ThreadPoolExecutor(0, Integer.MAX_VALUE, 2, TimeUnit.SECONDS,
      new SynchronousQueue<>(), Thread.ofPlatform().daemon().name("spike-dns-", 1).factory());

  /** @param nameServices the C library's {@code nsswitch.conf} */
  HostAddresses(Resolver resolver, LongSupplier nanoTime, Path nameServices) {
    this.resolver = resolver;
    this.nanoTime = nanoTime;
    this.reportsDnsErrors = isDnsLastSource(nameServices);
  }

  /**
   * glibc reports the error of the last source that it tried. With {@code hosts: files dns myhostname}, as on Red Hat,
   * a DNS outage therefore looks like a deleted name.
   */
  private static boolean isDnsLastSource(Path nameServices) {
    try {
      return Files.readAllLines(nameServices, StandardCharsets.ISO_8859_1).stream()
          .map(line -> line.replaceAll("#.*|\\[[^]]*]", " ").strip()).filter(line -> line.matches("hosts\\s*:.*"))
          .allMatch(line -> line.matches(".*[:\\s]dns"));
    } catch (IOException e) {
      // musl needs no such file, and queries DNS last.
      return e instanceof NoSuchFileException;
    }
  }

  /**
   * Returns at least one address.
   *
   * @param timeout how long to wait if no address is known; the lookup continues afterwards
   */
  public List<InetAddress> resolve(String name, Duration timeout) throws UnknownHostException, InterruptedException {
    if (isLiteral(name)) {
      return lastKnown(name);
    }
    Host host = hosts.computeIfAbsent(name, Host::new);
    Lookup lookup = host.refresh();
    long wait = host.addresses.isEmpty() ? timeout.toNanos() : lookup.startNanos + GRACE_NANOS - nanoTime.getAsLong();
    var unused = lookup.finished.await(wait, TimeUnit.NANOSECONDS);
    return lastKnown(name);
  }

  /** Returns at least one address from earlier lookups, without blocking. */
  public List<InetAddress> lastKnown(String name) throws UnknownHostException {
    List<InetAddress> addresses = isLiteral(name)
        ? List.of(InetAddress.getByName(name))
        : hosts.computeIfAbsent(name, Host::new).addresses;
    if (addresses.isEmpty()) {
      throw new UnknownHostException(name + " cannot be resolved in DNS");
    }
    return addresses;
  }

  /** Starts a lookup, and does not wait for it. */
  void prefetch(String name) {
    var unused = hosts.computeIfAbsent(name, Host::new).refresh();
  }

  static boolean isLiteral(String host) {
    for (int i = 0; i < host.length(); i++) {
      if (host.charAt(i) != '.' && !Character.isDigit(host.charAt(i))) {
        return host.contains(":");
      }
    }
    return true;
  }

  private final class Host {

    private final String name;
    private volatile List<InetAddress> addresses = List.of();
    private @Nullable Lookup latest;

    Host(String name) {
      this.name = name;
    }

    /** Returns the lookup that is running or recent, or else starts one. */
    synchronized Lookup refresh() {
      long now = nanoTime.getAsLong();
      if (latest != null && (latest.finished.getCount() > 0 || now - latest.startNanos < REUSE_NANOS)) {
        return latest;
      }
      Lookup lookup = new Lookup(now, new CountDownLatch(1));
      try {
        threads.execute(() -> run(lookup));
      } catch (OutOfMemoryError ignored) {
        // The process is out of threads, but the known addresses still work.
        lookup.finished.countDown();
      }
      latest = lookup;
      return lookup;
    }

    private void run(Lookup lookup) {
      try {
        addresses = List.of(resolver.lookUp(name));
      } catch (UnknownHostException e) {
        // A deleted pod's address is silent, so connecting to it would delay finding the pod's replacement.
        if (reportsDnsErrors && nanoTime.getAsLong() - lookup.startNanos < QUERY_TIMEOUT_NANOS
            && NO_SUCH_NAME.stream().anyMatch(String.valueOf(e.getMessage())::endsWith)) {
          addresses = List.of();
        }
      } finally {
        lookup.finished.countDown();
      }
    }
  }
}
