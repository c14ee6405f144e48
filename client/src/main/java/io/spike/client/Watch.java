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
import io.spike.api.wire.BadMessageException;
import io.spike.api.wire.WatchCodecs;
import io.spike.client.Failure.Verdict;
import io.spike.client.SpikeException.Kind;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.net.URI;
import java.net.URLEncoder;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Changes, each once and in the order of the log. Where a node goes away, or ends its answer after some minutes, another one goes on
 * behind the last change: for as long as it takes, once the first node has answered. Who does not take what comes holds up nobody else.
 *
 * <p>Metadata changes and expiries are included. An expiry has no position of its own: it is never missed, but may be repeated after a
 * reconnect.
 *
 * <p>For one thread at a time; {@link #position} and {@link #close} for any.
 */
public final class Watch implements AutoCloseable {

  private static final int AHEAD = 1000;
  private static final Backoff BACKOFF = Backoff.of(Duration.ofMillis(100), Duration.ofSeconds(5));
  private static final long LOOK_MILLIS = 200;
  private static final String ENDED = "nothing of what is watched may be read any more, since position ";
  /** Ends the queue. */
  private static final Arrived END = new Arrived(null, null);

  private final Attempts attempts;
  private final CallOptions options;
  private final String path;
  private final Duration silence;
  private final BlockingQueue<Arrived> arrived = new ArrayBlockingQueue<>(AHEAD);
  private final Thread thread;
  /** The last that arrived; the thread's own. */
  private @Nullable Position heard;
  /** The time up to which expiries at {@link #heard} have arrived; null if unknown. */
  private @Nullable Instant since;
  /** The last that was taken. */
  private volatile @Nullable Position position;
  private volatile boolean closed;

  private record Arrived(@Nullable Change change, @Nullable SpikeException failure) {}

  /** @param silence after which a node is taken for gone: nodes say something every 10 s */
  Watch(Attempts attempts, CallOptions options, String path, @Nullable Position from, Duration silence) {
    this.silence = silence;
    this.attempts = attempts;
    this.options = options;
    this.path = path;
    this.heard = from;
    this.position = from;
    this.thread = Thread.ofVirtual().name("watch").start(this::listen);
  }

  /**
   * Waits for the next change.
   *
   * @return null once this or its client is closed, or the thread interrupted
   * @throws SpikeException when no node answers at first, or the cluster refuses: what comes behind {@link #position} may be had later.
   *     {@link Kind#DENIED} once we may read nothing any more of what is watched; each further call throws the same
   */
  public @Nullable Change next() {
    try {
      while (true) {
        Arrived next = arrived.poll(LOOK_MILLIS, TimeUnit.MILLISECONDS);
        if (next == null && !closed)
          continue;
        if (next == null)
          return null;
        if (next == END || next.failure != null) {
          // Nothing else comes behind it, however often somebody asks.
          arrived.add(next);
          if (next.failure != null)
            throw next.failure;
          return null;
        }
        Change change = Objects.requireNonNull(next.change);
        position = change.position();
        if (!change.isNone())
          return change;
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return null;
    }
  }

  /** The same as a stream, which ends as {@link #next} does; closing it closes this. */
  public Stream<Change> stream() {
    return Stream.generate(this::next).takeWhile(Objects::nonNull).map(Objects::requireNonNull).onClose(this::close);
  }

  /** Behind all that {@link #next} gave: where a later watch goes on. Null until something is known. */
  public @Nullable Position position() {
    return position;
  }

  /** Ends it; idempotent. */
  @Override
  public void close() {
    closed = true;
    thread.interrupt();
  }

  private void listen() {
    try {
      boolean begun = false;
      long retries = 0;
      while (!closed && !attempts.isClosed()) {
        Lines lines = new Lines();
        String id = options.requestId() == null ? attempts.freshId() : options.requestId();
        SpikeException failure = null;
        try {
          attempts.call(new Operation(SecretEndpoints.WATCH, target(), null, StreamedCall.receiving(lines, silence)),
              options.withRequestId(id));
        } catch (SpikeException e) {
          failure = !lines.any && (!begun || isFinal(e)) ? e : null;
        } catch (RuntimeException | Error e) {
          // Who waits for a change would else do so for ever.
          failure = broken(e, id);
        }
        WatchEnd end = lines.end;
        if (end != null)
          failure = Attempts.ended(end.err(), ENDED + end.position(), id);
        // Who closes the client has ended the call.
        if (failure != null && !attempts.isClosed()) {
          put(new Arrived(null, failure));
          return;
        }
        begun |= lines.any;
        retries = lines.any ? 0 : retries + 1;
        Thread.sleep(BACKOFF.delay(retries));
      }
      put(END);
    } catch (InterruptedException | InterruptedIOException _) {
      Thread.currentThread().interrupt();
    }
  }

  private static boolean isFinal(SpikeException e) {
    return e.kind() != Kind.NOT_READY && e.kind() != Kind.UNAVAILABLE;
  }

  private static SpikeException broken(Throwable e, String requestId) {
    String text = "the watch has failed: " + e;
    Failure failure = new Failure(URI.create(""), text, 0, ErrorCode.GEN_GENERAL_FAILURE, null, Verdict.FINAL,
        new ExecutionException(e));
    return new SpikeException(text, Kind.UNAVAILABLE, failure, requestId, false);
  }

  private String target() {
    return Routes.WATCH + "?include=metadata,expiry" + (path.isEmpty() ? "" : "&path=" + URLEncoder.encode(path, UTF_8))
        + (heard == null ? "" : "&from=" + heard) + (since == null ? "" : "&since=" + since);
  }

  /** Waits for room, and no longer than for the end of this. */
  private void put(Arrived next) throws InterruptedIOException {
    try {
      while (!closed) {
        if (arrived.offer(next, LOOK_MILLIS, TimeUnit.MILLISECONDS))
          return;
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
    throw new InterruptedIOException("the watch is closed");
  }

  /** Takes the answer apart; what is cut off at its end comes again. */
  private final class Lines extends OutputStream {

    private final ByteArrayOutputStream line = new ByteArrayOutputStream();
    private volatile boolean any;
    private volatile @Nullable WatchEnd end;

    @Override
    public void write(int b) throws IOException {
      if (b != '\n') {
        line.write(b);
        return;
      }
      try {
        WatchLine told = WatchCodecs.LINE.decode(line.toByteArray());
        line.reset();
        any = true;
        switch (told) {
          case Change change -> put(new Arrived(change, null));
          case WatchEnd last -> end = last;
        }
        if (told instanceof Change mark && mark.isNone() && !mark.time().equals(SecretMetadata.ZERO_TIME))
          since = mark.time();
        else if (!told.position().equals(heard))
          since = null;
        heard = told.position();
      } catch (BadMessageException e) {
        throw new IOException("a change cannot be read", e);
      }
    }
  }
}
