package io.spike.raft.peer;

import io.spike.raft.history.History;
import io.spike.raft.model.UnavailableException;
import io.spike.raft.model.UnavailableException.Reason;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import org.apache.ratis.thirdparty.io.grpc.CallOptions;
import org.apache.ratis.thirdparty.io.grpc.stub.ClientCallStreamObserver;
import org.apache.ratis.thirdparty.io.grpc.stub.ClientCalls;
import org.apache.ratis.thirdparty.io.grpc.stub.ClientResponseObserver;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends RPCs to one peer over a long-lived stream. Thread-safe. Futures complete on gRPC's threads, so continue on
 * another executor.
 *
 * <p>The stream is renewed at a third of the peer's maximum connection age, so that an old connection has no request in
 * flight when it closes.
 */
public final class PeerClient implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(PeerClient.class);
  /** Further term requests fail at once, so that they do not pile up for an unresponsive peer. */
  private static final int MAX_TERM_REQUESTS = 8;
  private static final int MAX_RPCS = 8192;

  private record Pending(PeerRpc.Kind kind, CompletableFuture<byte[]> response, Stream stream,
      @Nullable ScheduledFuture<?> timeout) {}

  private final String peer;
  private final PeerChannel channel;
  private final long renewNanos;
  private final ScheduledExecutorService timer;
  private final AtomicLong requestIds = new AtomicLong();
  private final Map<Long, Pending> pending = new ConcurrentHashMap<>();
  private final AtomicInteger termRequests = new AtomicInteger();
  private final AtomicInteger abandonedProposals = new AtomicInteger();
  private final ReentrantLock lock = new ReentrantLock();
  /** Guarded by lock, as is every send. */
  private @Nullable Stream currentStream;
  private @Nullable Stream nextStream;
  private boolean closed;

  /** Connects on first use, and reconnects when a connection reaches its maximum age. */
  public PeerClient(String peer, PeerChannel channel, Duration connectionMaxAge, ScheduledExecutorService timer) {
    this.peer = peer;
    this.channel = channel;
    this.renewNanos = connectionMaxAge.toNanos() / 3;
    this.timer = timer;
  }

  public String peer() {
    return peer;
  }

  /**
   * Sends a request and returns the response content. Fails with {@link UnavailableException}, with an unknown outcome
   * if the request may have arrived.
   */
  public CompletableFuture<byte[]> send(PeerRpc.Kind kind, byte[] content, Duration timeout) {
    boolean isTermRequest = kind == PeerRpc.Kind.TERM;
    if (isTermRequest && termRequests.incrementAndGet() > MAX_TERM_REQUESTS) {
      termRequests.decrementAndGet();
      return CompletableFuture.failedFuture(notExecuted(Reason.OVERLOADED, "has not responded to earlier requests"));
    }
    CompletableFuture<byte[]> response = new CompletableFuture<>();
    if (isTermRequest) {
      response.whenComplete((_, _) -> termRequests.decrementAndGet());
    }
    if (pending.size() >= MAX_RPCS) {
      response.completeExceptionally(notExecuted(Reason.OVERLOADED, "has too many pending requests"));
      return response;
    }
    long id = requestIds.incrementAndGet();
    lock.lock();
    try {
      if (closed) {
        response
            .completeExceptionally(notExecuted(Reason.CLOSED, "was not contacted because this node is shutting down"));
        return response;
      }
      Stream stream = stream();
      if (stream.ended) {
        // The stream failed while it was being opened, before there was a pending request to fail.
        response.completeExceptionally(notExecuted(Reason.NO_LEADER, "is unreachable"));
        return response;
      }
      ScheduledFuture<?> expiry = timer.schedule(() -> onTimeout(id), timeout.toNanos(), TimeUnit.NANOSECONDS);
      pending.put(id, new Pending(kind, response, stream, expiry));
      stream.send(PeerRpc.encode(id, kind, content));
    } finally {
      lock.unlock();
    }
    return response;
  }

  private Stream stream() {
    Stream stream = currentStream;
    if (stream == null || stream.ended) {
      stream = open();
      currentStream = stream;
    } else if (!Objects.equals(stream.history, channel.history())) {
      // The peer checks each request against the history in the stream's headers.
      Stream outdated = stream;
      stream = open();
      currentStream = stream;
      outdated.retire();
    } else if (System.nanoTime() - stream.openedNanos > renewNanos && (nextStream == null || nextStream.ended)) {
      // Requests use the old stream until this one is connected, since a handshake may take a while.
      nextStream = open();
    }
    return stream;
  }

  private Stream open() {
    Stream stream = new Stream();
    ClientCalls.asyncBidiStreamingCall(channel.forCall().newCall(Grpc.STREAM_METHOD, CallOptions.DEFAULT), stream);
    return stream;
  }

  private void onConnected(Stream stream) {
    lock.lock();
    try {
      stream.connected = true;
      Stream old = currentStream;
      if (nextStream == stream && old != null) {
        currentStream = stream;
        nextStream = null;
        old.retire();
      }
    } finally {
      lock.unlock();
    }
  }

  private void onTimeout(long id) {
    Pending expired;
    lock.lock();
    try {
      // Under the lock, since a short timeout may fire before the request is registered.
      expired = pending.remove(id);
    } finally {
      lock.unlock();
    }
    if (expired != null) {
      expired.response.completeExceptionally(expired.stream.lostResponseError("did not respond before the timeout"));
      expired.stream.closeIfRetiredAndIdle();
    }
  }

  /** Fails pending proposals with an unknown outcome, because the peer is no longer the leader. Does not block. */
  public void abandonProposals() {
    List<Pending> abandoned = new ArrayList<>();
    lock.lock();
    try {
      pending.values().removeIf(request -> request.kind == PeerRpc.Kind.PROPOSE && abandoned.add(request));
    } finally {
      lock.unlock();
    }
    abandonedProposals.addAndGet(abandoned.size());
    for (Pending request : abandoned) {
      if (request.timeout != null) {
        request.timeout.cancel(false);
      }
      request.response.completeExceptionally(request.stream.lostResponseError("is no longer the leader"));
      request.stream.closeIfRetiredAndIdle();
    }
  }

  /** For tests: how many proposals were abandoned. */
  public int abandonedProposals() {
    return abandonedProposals.get();
  }

  private UnavailableException notExecuted(Reason reason, String problem) {
    return new UnavailableException(reason, "node " + peer + " " + problem);
  }

  /** Closes the stream and fails all pending requests. */
  @Override
  public void close() {
    Stream stream;
    lock.lock();
    try {
      closed = true;
      stream = currentStream;
    } finally {
      lock.unlock();
    }
    channel.close();
    if (stream != null) {
      stream.failPending("was not contacted because this node is shutting down");
    }
  }

  /** Returns once all connections have ended. */
  public void awaitClosed() throws InterruptedException {
    channel.awaitClosed();
  }

  private final class Stream implements ClientResponseObserver<byte[], byte[]> {
    private final long openedNanos = System.nanoTime();
    private final @Nullable History history = channel.history();
    private @Nullable ClientCallStreamObserver<byte[]> out;
    private volatile boolean ended;
    /** Whether it was ever connected; until then, no request can have arrived. */
    private volatile boolean connected;
    /** Guarded by lock. */
    private boolean retired;
    private boolean completed;

    @Override
    public void beforeStart(ClientCallStreamObserver<byte[]> stream) {
      out = stream;
      stream.setOnReadyHandler(() -> onConnected(this));
    }

    void send(byte[] request) {
      if (out != null) {
        out.onNext(request);
      }
    }

    /** Closes this stream once its pending requests have ended. */
    void retire() {
      retired = true;
      closeIfRetiredAndIdle();
    }

    void closeIfRetiredAndIdle() {
      lock.lock();
      try {
        if (retired && !ended && !completed && out != null
            && pending.values().stream().noneMatch(request -> request.stream == this)) {
          completed = true;
          out.onCompleted();
        }
      } finally {
        lock.unlock();
      }
    }

    @Override
    public void onNext(byte[] frame) {
      Pending request = PeerRpc.isWellFormed(frame) ? pending.remove(PeerRpc.id(frame)) : null;
      if (request == null) {
        return;
      }
      if (request.timeout != null) {
        request.timeout.cancel(false);
      }
      try {
        request.response.complete(PeerRpc.result(frame));
      } catch (UnavailableException e) {
        request.response.completeExceptionally(e);
      }
      if (retired) {
        closeIfRetiredAndIdle();
      }
    }

    @Override
    public void onError(Throwable error) {
      LOG.debug("stream to node {} failed: {}", peer, error.getMessage());
      failPending("closed the connection");
    }

    @Override
    public void onCompleted() {
      failPending("closed the connection");
    }

    UnavailableException lostResponseError(String problem) {
      return connected
          ? new UnavailableException(Reason.UNKNOWN_OUTCOME, true, "node " + peer + " " + problem)
          : notExecuted(Reason.NO_LEADER, "is unreachable");
    }

    void failPending(String problem) {
      ended = true;
      List<Pending> lostRequests = new ArrayList<>();
      lock.lock();
      try {
        pending.entrySet().removeIf(entry -> entry.getValue().stream == this && lostRequests.add(entry.getValue()));
      } finally {
        lock.unlock();
      }
      for (Pending request : lostRequests) {
        if (request.timeout != null) {
          request.timeout.cancel(false);
        }
        request.response.completeExceptionally(lostResponseError(problem));
      }
    }
  }
}
