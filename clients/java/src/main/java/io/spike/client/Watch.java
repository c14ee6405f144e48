package io.spike.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.spike.api.Backoff;
import io.spike.api.Change;
import io.spike.api.ErrorCode;
import io.spike.api.Position;
import io.spike.api.Routes;
import io.spike.api.SecretMetadata;
import io.spike.api.WatchEnd;
import io.spike.api.WatchLine;
import io.spike.api.endpoint.SecretEndpoints;
import io.spike.api.wire.Codecs;
import io.spike.client.AttemptFailure.RetryDecision;
import io.spike.client.SpikeException.Kind;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.URI;
import java.net.URLEncoder;
import java.time.Duration;
import java.time.Instant;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A stream of changes to secrets and policies, delivered exactly once and in log order. If the node fails or ends its
 * response, which it does after a few minutes, the watch resumes on another node after the last change. Once the first
 * node has responded, it retries indefinitely. A slow consumer does not block other clients.
 *
 * <p>Metadata changes and expiries are reported only {@linkplain Changes.Include on request}. An expiry has no position of its own: it is never missed, but may be repeated after a
 * reconnect.
 *
 * <p>For one thread at a time; {@link #position} and {@link #close} for any.
 */
public final class Watch implements AutoCloseable {

  private static final int QUEUE_CAPACITY = 1000;
  private static final Backoff BACKOFF = Backoff.of(Duration.ofMillis(100), Duration.ofSeconds(5));
  private static final long POLL_MILLIS = 200;
  private static final String ACCESS_REVOKED_PREFIX = "read access to all watched paths was revoked at position ";
  /** Marks the end of the queue. */
  private static final QueueItem END = new QueueItem(null, null);

  private final RetryingCaller caller;
  private final CallOptions options;
  private final String path;
  private final String include;
  private final Duration readTimeout;
  private final BlockingQueue<QueueItem> queue = new ArrayBlockingQueue<>(QUEUE_CAPACITY);
  private final Thread thread;
  /** The last position received; confined to the receiving thread. */
  private @Nullable Position lastReceived;
  /** The time up to which expiries at {@link #lastReceived} have arrived; null if unknown. */
  private @Nullable Instant expiriesReceivedUntil;
  /** The last position consumed. */
  private volatile @Nullable Position position;
  private volatile boolean closed;
  private volatile @Nullable SpikeException reconnectFailure;

  private record QueueItem(@Nullable Change change, @Nullable SpikeException failure) {}

  /** @param readTimeout the read timeout; nodes send a heartbeat every 10 s */
  Watch(RetryingCaller caller, CallOptions options, String path, @Nullable Position from, Set<Changes.Include> include,
      Duration readTimeout) {
    this.include = include.stream().sorted().map(kind -> kind.name().toLowerCase(Locale.ROOT))
        .collect(Collectors.joining(","));
    this.readTimeout = readTimeout;
    this.caller = caller;
    this.options = options;
    this.path = path;
    this.lastReceived = from;
    this.position = from;
    this.thread = Thread.ofVirtual().name("watch").start(this::listen);
  }

  /**
   * Waits for the next change.
   *
   * @return the change, or null if the watch or its client is closed or the thread is interrupted
   * @throws SpikeException if no node responds initially or the cluster rejects the watch; changes after
   *     {@link #position} may be available later. The kind is {@link Kind#DENIED} if access to everything watched has
   *     been revoked. Later calls throw the same exception
   */
  public @Nullable Change next() {
    try {
      while (true) {
        QueueItem next = queue.poll(POLL_MILLIS, TimeUnit.MILLISECONDS);
        if (next == null && !closed)
          continue;
        if (next == null)
          return null;
        if (next == END || next.failure != null) {
          // Put it back so that later calls get the same result.
          queue.add(next);
          if (next.failure != null)
            throw next.failure;
          return null;
        }
        Change change = Objects.requireNonNull(next.change);
        position = change.position();
        if (!change.isNone())
          return change;
      }
    } catch (InterruptedException ignored) {
      Thread.currentThread().interrupt();
      return null;
    }
  }

  /** Returns the changes as a stream that ends as {@link #next} does. Closing the stream closes the watch. */
  public Stream<Change> stream() {
    return Stream.generate(this::next).takeWhile(Objects::nonNull).map(Objects::requireNonNull).onClose(this::close);
  }

  /**
   * Returns the position after the last change from {@link #next}, where a later watch can resume; null until known.
   */
  public @Nullable Position position() {
    return position;
  }

  /** Returns why the last attempt to reconnect failed; empty once a node has responded again. For any thread. */
  public Optional<SpikeException> reconnectFailure() {
    return Optional.ofNullable(reconnectFailure);
  }

  /** Stops the watch. Idempotent. */
  @Override
  public void close() {
    closed = true;
    thread.interrupt();
  }

  private void listen() {
    try {
      boolean connectedOnce = false;
      long retries = 0;
      while (!closed && !caller.isClosed()) {
        EventLineParser lines = new EventLineParser();
        String id = options.requestId() == null ? caller.newRequestId() : options.requestId();
        SpikeException failure = null;
        try {
          caller.call(
              new Operation(SecretEndpoints.WATCH, target(), null, StreamedCall.receiving(lines, readTimeout)),
              options.withRequestId(id));
        } catch (SpikeException e) {
          failure = !lines.received && (!connectedOnce || !e.isOutage()) ? e : null;
          reconnectFailure = lines.received ? null : e;
        } catch (RuntimeException | Error e) {
          // Otherwise the consumer would wait forever.
          failure = unexpectedFailure(e, id);
        }
        WatchEnd end = lines.end;
        if (end != null)
          failure = RetryingCaller.streamFailure(end.err(), ACCESS_REVOKED_PREFIX + end.position(), id);
        // A failure caused by closing the client is not reported.
        if (failure != null && !caller.isClosed()) {
          enqueue(new QueueItem(null, failure));
          return;
        }
        connectedOnce |= lines.received;
        retries = lines.received ? 0 : retries + 1;
        Thread.sleep(BACKOFF.delay(retries));
      }
      enqueue(END);
    } catch (InterruptedException | InterruptedIOException ignored) {
      Thread.currentThread().interrupt();
    }
  }

  private static SpikeException unexpectedFailure(Throwable e, String requestId) {
    String text = "the watch failed: " + e;
    AttemptFailure failure = new AttemptFailure(URI.create(""), text, 0, ErrorCode.GEN_GENERAL_FAILURE, null,
        RetryDecision.FINAL,
        new ExecutionException(e));
    return new SpikeException(text, Kind.UNAVAILABLE, failure, requestId, false);
  }

  private String target() {
    StringJoiner query = new StringJoiner("&", "?", "").setEmptyValue("");
    if (!include.isEmpty())
      query.add("include=" + include);
    if (!path.isEmpty())
      query.add("path=" + URLEncoder.encode(path, UTF_8));
    if (lastReceived != null)
      query.add("from=" + lastReceived);
    if (expiriesReceivedUntil != null)
      query.add("since=" + expiriesReceivedUntil);
    return Routes.WATCH + query;
  }

  /** Waits for space in the queue, or until the watch is closed. */
  private void enqueue(QueueItem next) throws InterruptedIOException {
    try {
      while (!closed) {
        if (queue.offer(next, POLL_MILLIS, TimeUnit.MILLISECONDS))
          return;
      }
    } catch (InterruptedException ignored) {
      Thread.currentThread().interrupt();
    }
    throw new InterruptedIOException("the watch is closed");
  }

  /** The lines of one response. A truncated last line is sent again after reconnecting. */
  private final class EventLineParser extends JsonLinesSink<WatchLine> {

    private volatile boolean received;
    private volatile @Nullable WatchEnd end;

    EventLineParser() {
      super(Codecs.of(WatchLine.class));
    }

    @Override
    void accept(WatchLine decoded) throws IOException {
      received = true;
      reconnectFailure = null;
      switch (decoded) {
        case Change change -> enqueue(new QueueItem(change, null));
        case WatchEnd last -> end = last;
      }
      if (decoded instanceof Change heartbeat && heartbeat.isNone()
          && !heartbeat.time().equals(SecretMetadata.ZERO_TIME))
        expiriesReceivedUntil = heartbeat.time();
      else if (!decoded.position().equals(lastReceived))
        expiriesReceivedUntil = null;
      lastReceived = decoded.position();
    }
  }
}
