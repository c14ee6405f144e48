package io.spike.nexus.backup;

import io.spike.store.backup.Increment;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.BiFunction;
import java.util.function.Predicate;

/** One history's increments at the backup target. Thread-safe. */
public record Increments(BackupTarget target, String cluster, String history) {

  private static final Duration MIN_UPLOAD_TIMEOUT = Duration.ofSeconds(10);
  private static final int MIN_UPLOAD_BYTES_PER_SECOND = 100_000;
  private static final Duration DOWNLOAD_TIMEOUT = Duration.ofMinutes(2);
  /** A day has up to 43,200 small objects, so latency would dominate. */
  private static final int PARALLEL_REQUESTS = 5;
  /** For a restore, which shares its process with no requests. */
  static final int MAX_PARALLEL_REQUESTS = 32;

  @FunctionalInterface
  public interface Receiver<T> {
    /** Returns whether to go on. */
    boolean accept(IncrementName name, T object) throws IOException;
  }

  @FunctionalInterface
  private interface Request<T> {
    T send(String file) throws IOException, InterruptedException;
  }

  public String nameOf(long first, long last, Instant time) {
    return IncrementName.format(cluster, history, first, last, time);
  }

  public void upload(String name, byte[] object) throws IOException, InterruptedException {
    target.putBytes(name, object, MIN_UPLOAD_TIMEOUT.plusSeconds(object.length / MIN_UPLOAD_BYTES_PER_SECOND));
  }

  /** Those with entries after {@code sequence}, in log order, each with a tag that changes with its content. */
  public NavigableMap<IncrementName, String> listAfter(long sequence) throws IOException, InterruptedException {
    NavigableMap<IncrementName, String> found = new TreeMap<>(IncrementName.IN_LOG_ORDER);
    target.listTags(IncrementName.prefix(cluster, history), IncrementName.prefix(cluster, history, sequence + 1))
        .forEach((file, tag) -> IncrementName.parse(file).filter(name -> !name.isPartial() && name.last() > sequence)
            .ifPresent(name -> found.put(name, tag)));
    return found;
  }

  /** Tells an outage, for which it throws, from one object that cannot be read. */
  public void requireReachable() throws IOException, InterruptedException {
    target.list(cluster);
  }

  /** Passes the objects in the order of their names, on this thread. */
  public void download(List<IncrementName> names, Receiver<byte[]> receiver) throws IOException, InterruptedException {
    sendAll(names, PARALLEL_REQUESTS, this::fetch, receiver);
  }

  /**
   * Like {@link #download}, with more requests in flight if a quarter of the heap can hold that many of the largest
   * objects.
   *
   * @param decoder receives each file name and object on the thread that has downloaded it
   */
  <T> void prefetch(List<IncrementName> names, long heapBytes, BiFunction<String, byte[], T> decoder,
      Receiver<T> receiver) throws IOException, InterruptedException {
    sendAll(names, Math.clamp(heapBytes / 4 / Increment.MAX_BYTES, PARALLEL_REQUESTS, MAX_PARALLEL_REQUESTS),
        file -> decoder.apply(file, fetch(file)), receiver);
  }

  private byte[] fetch(String file) throws IOException, InterruptedException {
    return target.getBytes(file, Increment.MAX_BYTES, DOWNLOAD_TIMEOUT);
  }

  /**
   * Deletes those that end at or before {@code sequence}. Returns false if the target retains a version of one from before
   * {@code overdueBefore}.
   */
  boolean deleteUpTo(long sequence, Instant overdueBefore) throws IOException, InterruptedException {
    String prefix = IncrementName.prefix(cluster, history);
    Predicate<IncrementName> isObsolete = name -> name.last() <= sequence;
    sendAll(
        target.list(prefix).stream().flatMap(file -> IncrementName.parse(file).stream()).filter(isObsolete).toList(),
        PARALLEL_REQUESTS, file -> {
          target.delete(file);
          return new byte[0];
        }, (_, _) -> true);
    // Someone else may have deleted a later one, which its old version can bring back.
    return target.purge(prefix, file -> IncrementName.parse(file).filter(isObsolete).isPresent(),
        file -> IncrementName.parse(file).orElseThrow().time().isBefore(overdueBefore));
  }

  private static <T> void sendAll(List<IncrementName> names, int parallelRequests, Request<T> request,
      Receiver<T> receiver)
      throws IOException, InterruptedException {
    Deque<Future<T>> pending = new ArrayDeque<>();
    Iterator<IncrementName> unsent = names.iterator();
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      for (IncrementName name : names) {
        while (pending.size() < parallelRequests && unsent.hasNext()) {
          String file = unsent.next().file();
          pending.add(threads.submit(() -> request.send(file)));
        }
        if (!receiver.accept(name, pending.remove().get())) {
          return;
        }
      }
    } catch (ExecutionException e) {
      throw e.getCause() instanceof IOException cause ? cause : new IOException(e.getCause());
    }
  }
}
