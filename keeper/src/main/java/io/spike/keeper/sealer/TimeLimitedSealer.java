package io.spike.keeper.sealer;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Fails a call that takes too long. A call into a native library cannot be interrupted, so calls run on one thread of
 * their own: while one hangs, later ones time out too, and none can write the file at the same time.
 */
final class TimeLimitedSealer implements Sealer {

  private final Sealer sealer;
  private final Duration timeout;
  private final ThreadPoolExecutor thread = new ThreadPoolExecutor(1, 1, 0, TimeUnit.SECONDS,
      new LinkedBlockingQueue<>(), Thread.ofPlatform().daemon().name("keeper-sealer").factory());

  TimeLimitedSealer(Sealer sealer, Duration timeout) {
    this.sealer = sealer;
    this.timeout = timeout;
  }

  @Override
  public void seal(byte[] plaintext, Path file) throws IOException {
    call(() -> {
      sealer.seal(plaintext, file);
      return file;
    });
  }

  @Override
  public byte[] open(Path file) throws IOException {
    return call(() -> sealer.open(file));
  }

  private <T> T call(Callable<T> action) throws IOException {
    FutureTask<T> task = new FutureTask<>(action);
    thread.execute(task);
    try {
      return task.get(timeout.toNanos(), TimeUnit.NANOSECONDS);
    } catch (ExecutionException e) {
      throw e.getCause() instanceof IOException failure
          ? failure
          : new IOException("the sealer failed: " + e.getCause(), e);
    } catch (TimeoutException e) {
      throw new IOException("the sealer did not respond within " + timeout.toSeconds() + " s", e);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("the Keeper is stopping");
    } finally {
      task.cancel(true);
      thread.remove(task);
    }
  }

  @Override
  public void close() {
    thread.shutdownNow();
    sealer.close();
  }
}
