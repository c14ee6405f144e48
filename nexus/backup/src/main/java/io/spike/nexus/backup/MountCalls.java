package io.spike.nexus.backup;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;

/**
 * Runs calls to a file system that can hang, such as a network mount, on threads of their own. The caller can then be
 * interrupted, so that the node stops in time, and a virtual thread does not block its carrier.
 */
final class MountCalls {

  private static final ExecutorService THREADS = Executors
      .newCachedThreadPool(Thread.ofPlatform().daemon().name("backup-mount").factory());

  private MountCalls() {}

  interface Action {
    void run() throws IOException;
  }

  static void run(Action action) throws IOException {
    call(() -> {
      action.run();
      return true;
    });
  }

  /** After an interruption, the call may still take effect. */
  static <T> T call(Callable<T> action) throws IOException {
    Future<T> result = THREADS.submit(action);
    try {
      return result.get();
    } catch (ExecutionException e) {
      switch (e.getCause()) {
        case IOException failure -> throw failure;
        case RuntimeException failure -> throw failure;
        case null, default -> throw new IllegalStateException(e);
      }
    } catch (InterruptedException _) {
      result.cancel(true);
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted while waiting for the backup directory");
    }
  }

  /** A stream whose calls all run in this way. */
  static InputStream open(Path file) throws IOException {
    InputStream in = call(() -> Files.newInputStream(file));
    return new BufferedInputStream(new InputStream() {
      @Override
      public int read() throws IOException {
        return call(in::read);
      }

      @Override
      public int read(byte[] buffer, int offset, int length) throws IOException {
        return call(() -> in.read(buffer, offset, length));
      }

      @Override
      public void close() {
        THREADS.execute(new FutureTask<>(() -> {
          in.close();
          return true;
        }));
      }
    }, 64 * 1024);
  }
}
