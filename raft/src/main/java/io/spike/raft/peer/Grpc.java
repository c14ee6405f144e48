package io.spike.raft.peer;

import io.spike.raft.history.History;
import io.spike.raft.history.LocalHistory;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.MethodDescriptor;
import org.apache.ratis.thirdparty.io.grpc.MethodDescriptor.MethodType;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptor;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.jspecify.annotations.Nullable;

/** Definitions for our own services on Ratis' gRPC port: names, raw byte messages and addressing headers. Stateless. */
public final class Grpc {

  /** Largest message of ours in either direction. */
  static final int MAX_MESSAGE_BYTES = 8 << 20;

  static final String PEERS = "spike.raft.v1.Peers";
  public static final String SNAPSHOTS = "spike.raft.v1.Snapshots";
  static final MethodDescriptor<byte[], byte[]> STREAM = method(MethodType.BIDI_STREAMING, PEERS, "Stream");
  /** Returns the newest snapshot's manifest. */
  public static final MethodDescriptor<byte[], byte[]> NEWEST = method(MethodType.UNARY, SNAPSHOTS, "Newest");
  /** Returns a chunk of a snapshot file. */
  public static final MethodDescriptor<byte[], byte[]> READ = method(MethodType.UNARY, SNAPSHOTS, "Read");

  private static final Metadata.Key<String> GROUP = Metadata.Key.of("spike-group", Metadata.ASCII_STRING_MARSHALLER);
  private static final Metadata.Key<String> TO = Metadata.Key.of("spike-to", Metadata.ASCII_STRING_MARSHALLER);

  private static final Metadata.Key<String> HISTORY = Metadata.Key.of("spike-history",
      Metadata.ASCII_STRING_MARSHALLER);

  private Grpc() {}

  /** Headers that say which node of which group a call is for. */
  public static Metadata addressedTo(UUID group, String node) {
    Metadata headers = new Metadata();
    headers.put(GROUP, group.toString());
    headers.put(TO, node);
    return headers;
  }

  /** The header that states the caller's history. */
  static Metadata from(History history) {
    Metadata headers = new Metadata();
    headers.put(HISTORY, history.encode());
    return headers;
  }

  /** The caller's history; null for an older version, or for a node that is waiting to join. */
  static @Nullable History history(Metadata headers) {
    String sent = headers.get(HISTORY);
    return sent == null ? null : History.decode(sent);
  }

  /** Rejects calls from another history. For short calls only, since a history can change. */
  public static ServerInterceptor onlyFrom(LocalHistory history) {
    return rejecting(headers -> history.refusal(history(headers)));
  }

  /**
   * Rejects calls meant for another node: with a wrong address, one node could otherwise count twice toward a quorum.
   */
  public static ServerInterceptor onlyFor(UUID group, String node) {
    return rejecting(headers -> group.toString().equals(headers.get(GROUP)) && node.equals(headers.get(TO))
        ? Optional.empty()
        : Optional.of("this is node " + node + " of group " + group + ", not node " + headers.get(TO) + " of group "
            + headers.get(GROUP)));
  }

  private static ServerInterceptor rejecting(Function<Metadata, Optional<String>> check) {
    return new ServerInterceptor() {
      @Override
      public <Q, A> ServerCall.Listener<Q> interceptCall(ServerCall<Q, A> call, Metadata headers,
          ServerCallHandler<Q, A> next) {
        Optional<String> refusal = check.apply(headers);
        if (refusal.isEmpty()) {
          return next.startCall(call, headers);
        }
        call.close(Status.FAILED_PRECONDITION.withDescription(refusal.get()), new Metadata());
        return new ServerCall.Listener<>() {};
      }
    };
  }

  private static MethodDescriptor<byte[], byte[]> method(MethodType type, String service, String name) {
    return MethodDescriptor.<byte[], byte[]>newBuilder(Bytes.INSTANCE, Bytes.INSTANCE).setType(type)
        .setFullMethodName(MethodDescriptor.generateFullMethodName(service, name)).build();
  }

  private enum Bytes implements MethodDescriptor.Marshaller<byte[]> {
    INSTANCE;

    @Override
    public InputStream stream(byte[] value) {
      return new ByteArrayInputStream(value);
    }

    @Override
    public byte[] parse(InputStream stream) {
      try (stream) {
        return stream.readAllBytes();
      } catch (IOException e) {
        throw new UncheckedIOException("cannot read a message from a peer", e);
      }
    }
  }
}
