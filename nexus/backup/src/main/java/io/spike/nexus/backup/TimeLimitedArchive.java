package io.spike.nexus.backup;

import io.spike.store.history.SegmentArchive;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Bounds how long queries wait for an archive that hangs. Neither a network file system nor a TLS handshake can be
 * aborted reliably, so a download runs on its own thread. After a timeout, downloads fail at once for a while,
 * because each page and each retry of a query would wait again. Thread-safe.
 */
final class TimeLimitedArchive implements SegmentArchive {

  private static final Duration BACKOFF = Duration.ofSeconds(10);
  /** Bounds the threads that a hung mount can hold. */
  private static final int MAX_DOWNLOADS = 32;

  private final SegmentArchive target;
  private final Duration timeout;
  private final Semaphore downloads = new Semaphore(MAX_DOWNLOADS);
  private volatile long retryNanos = System.nanoTime();
  /** The object that was written last. The leader's read-back has no client waiting, so it may be slow. */
  private final AtomicReference<String> written = new AtomicReference<>("");

  TimeLimitedArchive(SegmentArchive target, Duration timeout) {
    this.target = target;
    this.timeout = timeout;
  }

  @Override
  public void put(String name, byte[] content) throws IOException {
    target.put(name, content);
    written.set(name);
    retryNanos = System.nanoTime();
  }

  @Override
  public byte[] get(String name) throws IOException {
    if (name.equals(written.getAndUpdate(last -> last.equals(name) ? "" : last))) {
      return target.get(name);
    }
    if (System.nanoTime() - retryNanos < 0 || !downloads.tryAcquire()) {
      throw new IOException("it has not responded to earlier requests");
    }
    FutureTask<byte[]> download = new FutureTask<>(() -> {
      try {
        byte[] content = target.get(name);
        retryNanos = System.nanoTime();
        return content;
      } finally {
        downloads.release();
      }
    });
    Thread.ofPlatform().daemon().name("archive-download").start(download);
    try {
      return download.get(timeout.toNanos(), TimeUnit.NANOSECONDS);
    } catch (TimeoutException e) {
      retryNanos = System.nanoTime() + BACKOFF.toNanos();
      throw new IOException("no response within " + timeout.toMillis() + " ms", e);
    } catch (ExecutionException e) {
      throw e.getCause() instanceof IOException failure ? failure : new IOException(e.getCause());
    } catch (InterruptedException _) {
      throw AuditArchives.interrupted();
    }
  }

  @Override
  public void delete(String name) throws IOException {
    target.delete(name);
  }
}
