package io.spike.identity;

import java.io.IOException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads our identity from PEM files and reloads it when they change. One daemon thread polls every second, which also
 * works where file notifications do not: behind a swapped symbolic link, and on network file systems. Thread-safe.
 *
 * <p>Files that are incomplete, do not belong together or name another SPIFFE ID leave the previous identity in place,
 * and {@link #problem()} gives the cause. A bundle that is cut off between two certificates looks like the removal of a
 * CA, so a CA stays trusted until it has been missing for 30 seconds.
 */
public final class FileSvidSource implements SvidSource {

  static final Duration REMOVAL_DELAY = Duration.ofSeconds(30);

  private static final Logger LOG = LoggerFactory.getLogger(FileSvidSource.class);
  private static final long POLL_MILLIS = 1000;

  private record Authority(String trustDomain, X509Certificate certificate) {}

  private final SvidFiles files;
  private final List<Consumer<Identity>> listeners = new CopyOnWriteArrayList<>();
  private final CountDownLatch closed = new CountDownLatch(1);

  private volatile Identity current;
  private volatile @Nullable String problem;

  // Used only by the polling thread.
  private String loadedFingerprint = "";
  private Map<Authority, Long> missingSince = Map.of();

  /** A source that does not poll. */
  FileSvidSource(SvidFiles files, Identity first) {
    this.files = files;
    this.current = first;
  }

  /**
   * Reads the first identity and starts polling.
   *
   * @param initTimeout how long to wait for the files to appear and be consistent
   * @param selector must accept the certificate's SPIFFE ID, which cannot change afterwards
   * @throws IdentityUnavailableException naming the file and the cause; nothing is left running
   */
  public static FileSvidSource open(SvidFiles files, Duration initTimeout, Predicate<SpiffeId> selector)
      throws IdentityUnavailableException {
    FileSvidSource source = new FileSvidSource(files, files.await(initTimeout, selector));
    FileExposure.warnings(files).forEach(LOG::warn);
    Thread.ofPlatform().daemon().name("svid-files").start(source::poll);
    return source;
  }

  @Override
  public Identity current() {
    return current;
  }

  @Override
  public void onChange(Consumer<Identity> listener) {
    listeners.add(listener);
  }

  @Override
  public void removeListener(Consumer<Identity> listener) {
    listeners.remove(listener);
  }

  /** Why the files cannot be loaded; empty if they are in use. */
  public Optional<String> problem() {
    return Optional.ofNullable(problem);
  }

  private void poll() {
    try {
      while (!closed.await(POLL_MILLIS, TimeUnit.MILLISECONDS)) {
        reload(System.nanoTime());
      }
    } catch (InterruptedException ignored) {
      close();
    }
  }

  void reload(long nowNanos) {
    try {
      String fingerprint = files.fingerprint();
      if (problem == null && missingSince.isEmpty() && !fingerprint.isEmpty() && fingerprint.equals(loadedFingerprint)
          && !hasExpired()) {
        return;
      }
      update(files.read(), nowNanos);
      loadedFingerprint = fingerprint;
    } catch (IOException e) {
      recordFailure(String.valueOf(e.getMessage()));
    } catch (RuntimeException | Error e) {
      // Catch everything: if polling stopped, the identity would expire.
      recordFailure(e.toString());
    }
  }

  private boolean hasExpired() {
    return Instant.now().isAfter(current.chain().getFirst().getNotAfter().toInstant());
  }

  private void recordFailure(String cause) {
    if (!cause.equals(problem)) {
      LOG.warn("cannot reload the SVID: {}; keeping {}", cause, current);
    }
    problem = cause;
  }

  private void update(Identity read, long nowNanos) throws IOException {
    Identity old = current;
    if (!read.id().equals(old.id())) {
      throw new IOException("the certificate in '" + files.certificate() + "' is for " + read.id() + " instead of "
          + old.id() + "; restore the file, or restart this process to change its identity");
    }
    Map<String, List<X509Certificate>> bundles = withDelayedRemovals(read.bundles(), nowNanos);
    if (problem != null) {
      LOG.info("the SVID in '{}' is valid again", files.certificate());
      problem = null;
    }
    if (read.chain().equals(old.chain()) && bundles.equals(old.bundles())) {
      return;
    }
    Identity next = new Identity(old.generation() + 1, read.id(), read.chain(), read.key(), bundles);
    current = next;
    LOG.info("reloaded {} from '{}'", next, files.certificate());
    for (Consumer<Identity> listener : listeners) {
      try {
        listener.accept(next);
      } catch (RuntimeException | Error e) {
        LOG.error("a listener failed on {}", next, e);
      }
    }
  }

  private Map<String, List<X509Certificate>> withDelayedRemovals(Map<String, List<X509Certificate>> read,
      long nowNanos) {
    Map<String, List<X509Certificate>> bundles = new HashMap<>();
    Map<Authority, Long> missing = new HashMap<>();
    read.forEach((trustDomain, inFile) -> {
      List<X509Certificate> old = current.bundles().getOrDefault(trustDomain, List.of());
      List<X509Certificate> trusted = new ArrayList<>(inFile);
      for (X509Certificate certificate : old) {
        Authority authority = new Authority(trustDomain, certificate);
        long since = missingSince.getOrDefault(authority, nowNanos);
        if (!trusted.contains(certificate) && nowNanos - since < REMOVAL_DELAY.toNanos()) {
          trusted.add(certificate);
          missing.put(authority, since);
        }
      }
      // A new order is not a change.
      bundles.put(trustDomain, Set.copyOf(trusted).equals(Set.copyOf(old)) ? old : List.copyOf(trusted));
    });
    for (Authority authority : missing.keySet()) {
      if (!missingSince.containsKey(authority)) {
        LOG.info("CA '{}' is no longer in '{}'; it stays trusted for {} s in case the file is incomplete",
            authority.certificate.getSubjectX500Principal(),
            files.federatedBundles().getOrDefault(authority.trustDomain, files.bundle()), REMOVAL_DELAY.toSeconds());
      }
    }
    missingSince = missing;
    return bundles;
  }

  /** Stops polling; does not wait for the thread. */
  @Override
  public void close() {
    closed.countDown();
  }
}
