package io.spike.chaos.cluster;

import io.spike.chaos.http.Response;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;

/** Lets a fault hold back the workloads' requests, so that a backup or a single node has every acknowledged write. Thread-safe. */
public final class TrafficGate {

  @FunctionalInterface
  public interface Request {
    Response send() throws InterruptedException;
  }

  /** Ends when the thread that began it closes it. */
  public interface Pause extends AutoCloseable {
    @Override
    void close();
  }

  private final ReadWriteLock lock = new ReentrantReadWriteLock(true);

  public Response send(Request request) throws InterruptedException {
    lock.readLock().lockInterruptibly();
    try {
      return request.send();
    } finally {
      lock.readLock().unlock();
    }
  }

  /** Returns once no request is in flight. */
  public Pause pause() throws InterruptedException {
    lock.writeLock().lockInterruptibly();
    return lock.writeLock()::unlock;
  }
}
