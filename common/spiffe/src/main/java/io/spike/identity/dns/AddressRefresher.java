package io.spike.identity.dns;

import java.net.URI;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Keeps {@link HostAddresses} current for servers that may get no request before a failover, when DNS may be down too.
 * Thread-safe.
 */
public final class AddressRefresher implements AutoCloseable {

  private static final Duration INTERVAL = Duration.ofSeconds(10);

  private List<String> names = List.of();
  private @Nullable Thread thread;
  private boolean closed;

  /** Looks up these servers now and periodically, instead of the earlier ones. Does not block. */
  public synchronized void track(List<URI> servers) {
    names = servers.stream().filter(ResolvingHttpClient::needsLookup).map(URI::getHost).toList();
    if (closed || names.isEmpty()) {
      return;
    }
    refresh();
    if (thread == null) {
      thread = Thread.ofVirtual().name("spike-dns-refresh").start(this::refreshUntilClosed);
    }
  }

  private synchronized void refresh() {
    names.forEach(HostAddresses.SYSTEM::prefetch);
  }

  private void refreshUntilClosed() {
    try {
      while (true) {
        Thread.sleep(INTERVAL);
        refresh();
      }
    } catch (InterruptedException ignored) {
      // The refresher was closed.
    }
  }

  @Override
  public synchronized void close() {
    closed = true;
    if (thread != null) {
      thread.interrupt();
    }
  }
}
