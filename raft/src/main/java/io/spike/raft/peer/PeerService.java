package io.spike.raft.peer;

import io.spike.raft.model.UnavailableException;
import io.spike.raft.model.UnavailableException.Reason;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.BiFunction;
import org.apache.ratis.thirdparty.io.grpc.ServerServiceDefinition;
import org.apache.ratis.thirdparty.io.grpc.stub.ServerCalls;
import org.apache.ratis.thirdparty.io.grpc.stub.StreamObserver;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Answers what {@link PeerClient} of other nodes asks. Thread-safe. */
public final class PeerService {

  private static final Logger LOG = LoggerFactory.getLogger(PeerService.class);

  private final BiFunction<PeerRpc.Kind, byte[], CompletableFuture<byte[]>> answers;

  /** @param answers must not block; fails with {@link UnavailableException} */
  public PeerService(BiFunction<PeerRpc.Kind, byte[], CompletableFuture<byte[]>> answers) {
    this.answers = answers;
  }

  /** The service, to be offered on the port of Raft. */
  public ServerServiceDefinition definition() {
    return ServerServiceDefinition.builder(Grpc.PEERS)
        .addMethod(Grpc.STREAM, ServerCalls.asyncBidiStreamingCall(Conversation::new)).build();
  }

  private final class Conversation implements StreamObserver<byte[]> {
    /** Not thread-safe, so every use holds the lock; answers come from many threads. */
    private final StreamObserver<byte[]> out;
    private final Object lock = new Object();
    private boolean ended;

    Conversation(StreamObserver<byte[]> out) {
      this.out = out;
    }

    @Override
    public void onNext(byte[] question) {
      if (!PeerRpc.wellFormed(question)) {
        return;
      }
      long id = PeerRpc.id(question);
      PeerRpc.Kind kind = PeerRpc.kind(question);
      if (kind == null) {
        reply(PeerRpc.answer(id, PeerRpc.Status.UNSUPPORTED, new byte[0]));
        return;
      }
      answer(kind, question).whenComplete((content, error) -> reply(error == null
          ? PeerRpc.answer(id, PeerRpc.Status.OK, content)
          : PeerRpc.refusal(id, refusal(error))));
    }

    private CompletableFuture<byte[]> answer(PeerRpc.Kind kind, byte[] question) {
      try {
        return answers.apply(kind, PeerRpc.content(question));
      } catch (RuntimeException e) {
        // Out of here it would end the stream, and with it every other question on it.
        return CompletableFuture.failedFuture(e);
      }
    }

    private UnavailableException refusal(Throwable error) {
      Throwable cause = error instanceof CompletionException && error.getCause() != null ? error.getCause() : error;
      if (cause instanceof UnavailableException expected) {
        return expected;
      }
      LOG.warn("a question of a peer could not be answered", cause);
      return new UnavailableException(Reason.UNKNOWN_OUTCOME, true, "the question could not be answered");
    }

    private void reply(byte[] answer) {
      synchronized (lock) {
        if (!ended) {
          try {
            out.onNext(answer);
          } catch (RuntimeException e) {
            // The stream was cancelled; the peer knows that it has no answer.
            LOG.debug("an answer had nowhere to go", e);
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
