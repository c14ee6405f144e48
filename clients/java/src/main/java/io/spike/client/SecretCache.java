package io.spike.client;

import io.spike.api.SecretValues;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the current versions of secrets in memory, so that an application can ask for one whenever it needs it. A watch
 * removes a secret when it changes or the caller loses access to it, and the next {@link #get} reads it again. Writes through
 * the client that opened the cache are visible as soon as they return.
 *
 * <p>The audit log records reads from the cluster, not cache hits. A secret that is in use is read again every five minutes.
 *
 * <p>Thread-safe. Open one with {@link SpikeClient#openCache} and keep it for the life of the application.
 */
public final class SecretCache implements AutoCloseable {

  private final OpenCaches owner;
  private final CacheEntries entries;
  private final Thread watcher;

  SecretCache(RetryingCaller caller, CacheSettings settings, CacheEntries.Reader reader) {
    this.owner = caller.caches();
    this.entries = new CacheEntries(settings, reader, Thread.ofVirtual().name("spike-cache-read")::start,
        System::nanoTime);
    owner.add(entries);
    this.watcher = Thread.ofVirtual().name("spike-cache").start(new CacheWatcher(caller, entries, settings));
  }

  /**
   * Returns a copy of the values of the current version, or null if it has none. The caller must close the result.
   * Concurrent calls for a secret that is not cached share one request. Failures are not cached.
   *
   * @throws SpikeException as {@link SpikeClient#get(String)} does
   * @throws IllegalStateException if the cache or its client is closed
   */
  public @Nullable SecretValues get(String path) {
    CompletableFuture<@Nullable SecretValues> result = entries.get(path);
    try {
      return result.get();
    } catch (ExecutionException e) {
      throw e.getCause() instanceof RuntimeException cause ? cause : new IllegalStateException(e.getCause());
    } catch (InterruptedException e) {
      var unused = result.thenAccept(CacheEntries::wipe);
      Thread.currentThread().interrupt();
      throw SpikeException.unavailable("the thread was interrupted while it waited for a secret", e);
    }
  }

  /** Returns why the cache last failed to reach the cluster; empty once the cluster has responded again. */
  public Optional<SpikeException> outage() {
    return entries.outage();
  }

  /** Wipes all cached values and stops the watch. Idempotent. Closing the client does this too. */
  @Override
  public void close() {
    entries.close();
    watcher.interrupt();
    owner.remove(entries);
  }
}
