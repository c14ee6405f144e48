package io.spike.raft.peer;

import io.spike.raft.history.History;
import io.spike.raft.history.LocalHistory;
import io.spike.raft.model.UnavailableException;
import io.spike.raft.model.UnavailableException.Reason;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import org.apache.ratis.thirdparty.com.google.common.util.concurrent.MoreExecutors;
import org.apache.ratis.thirdparty.io.grpc.ServerServiceDefinition;
import org.apache.ratis.thirdparty.io.grpc.stub.ServerCalls;
import org.apache.ratis.thirdparty.io.grpc.stub.StreamObserver;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves the node-to-node RPC stream that {@link PeerClient} opens, and passes each request to a handler. The requests
 * that every read and write makes are handled on the event loop, since a switch to another thread costs more than they
 * do. Thread-safe.
 */
public final class PeerService {

  private static final Logger LOG = LoggerFactory.getLogger(PeerService.class);

  private final LocalHistory history;
  private final Executor executor;
  private final Handler handler;

  /** Handles one request. */
  @FunctionalInterface
  public interface Handler {
    /**
     * Must not block; fails with {@link UnavailableException}.
     *
     * @param caller the name that the peer gives itself; null for an older version
     */
    CompletableFuture<byte[]> handle(@Nullable String caller, PeerRpc.Kind kind, byte[] content);
  }

  /** @param executor starts the other requests, those of one stream in order */
  public PeerService(LocalHistory history, Executor executor, Handler handler) {
    this.history = history;
    this.executor = executor;
    this.handler = handler;
  }

  /** The service to register on the Raft port. */
  public ServerServiceDefinition definition() {
    return ServerServiceDefinition.builder(Grpc.PEERS_SERVICE).addMethod(Grpc.STREAM_METHOD,
        (call, headers) -> ServerCalls
            .<byte[], byte[]>asyncBidiStreamingCall(
                out -> new Session(out, Grpc.readCaller(headers), Grpc.readHistory(headers)))
            .startCall(call, headers))
        .build();
  }

  private final class Session implements StreamObserver<byte[]> {
    /** Not thread-safe, so every use holds the lock; responses come from many threads. */
    private final StreamObserver<byte[]> out;
    private final @Nullable History callerHistory;
    private final @Nullable String caller;
    private final Executor inOrder = MoreExecutors.newSequentialExecutor(executor);
    private final Object lock = new Object();
    private boolean ended;

    Session(StreamObserver<byte[]> out, @Nullable String caller, @Nullable History callerHistory) {
      this.caller = caller;
      this.out = out;
      this.callerHistory = callerHistory;
    }

    @Override
    public void onNext(byte[] request) {
      if (!PeerRpc.isWellFormed(request)) {
        return;
      }
      long id = PeerRpc.id(request);
      PeerRpc.Kind kind = PeerRpc.kind(request);
      if (kind == null) {
        reply(PeerRpc.response(id, PeerRpc.Status.UNSUPPORTED, new byte[0]));
        return;
      }
      byte[] content = PeerRpc.content(request);
      if (kind == PeerRpc.Kind.PROPOSE || kind == PeerRpc.Kind.READ_INDEX
          || kind == PeerRpc.Kind.TERM && content.length > 0) {
        respond(id, kind, content);
      } else {
        inOrder.execute(() -> respond(id, kind, content));
      }
    }

    private void respond(long id, PeerRpc.Kind kind, byte[] request) {
      handle(kind, request).whenComplete((content, error) -> reply(error == null
          ? PeerRpc.response(id, PeerRpc.Status.OK, content)
          : PeerRpc.refusal(id, toUnavailable(error))));
    }

    private CompletableFuture<byte[]> handle(PeerRpc.Kind kind, byte[] content) {
      Optional<String> historyMismatch = kind == PeerRpc.Kind.HISTORY
          ? Optional.empty()
          : history.findRefusal(callerHistory);
      if (historyMismatch.isPresent()) {
        return CompletableFuture.failedFuture(new UnavailableException(Reason.NOT_LEADER, historyMismatch.get()));
      }
      try {
        return handler.handle(caller, kind, content);
      } catch (RuntimeException e) {
        // If this propagated, it would close the stream and fail every other request on it.
        return CompletableFuture.failedFuture(e);
      }
    }

    private UnavailableException toUnavailable(Throwable error) {
      Throwable cause = error instanceof CompletionException && error.getCause() != null ? error.getCause() : error;
      if (cause instanceof UnavailableException expected) {
        return expected;
      }
      LOG.warn("cannot handle a peer request", cause);
      return new UnavailableException(Reason.UNKNOWN_OUTCOME, true, "the peer request failed");
    }

    private void reply(byte[] response) {
      synchronized (lock) {
        if (!ended) {
          try {
            out.onNext(response);
          } catch (RuntimeException e) {
            // The stream was cancelled; the peer knows that it has no response.
            LOG.debug("cannot send a response: the stream is closed", e);
            ended = true;
          }
        }
      }
    }

    @Override
    public void onError(Throwable error) {
      synchronized (lock) {
        ended = true;
      }
    }

    @Override
    public void onCompleted() {
      synchronized (lock) {
        if (!ended) {
          ended = true;
          out.onCompleted();
        }
      }
    }
  }
}
