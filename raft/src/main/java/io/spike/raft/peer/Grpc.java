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

  static final String PEERS_SERVICE = "spike.raft.v1.Peers";
  public static final String SNAPSHOTS_SERVICE = "spike.raft.v1.Snapshots";
  static final MethodDescriptor<byte[], byte[]> STREAM_METHOD = method(MethodType.BIDI_STREAMING, PEERS_SERVICE,
      "Stream");
  /** Returns the newest snapshot's manifest. */
  public static final MethodDescriptor<byte[], byte[]> NEWEST_METHOD = method(MethodType.UNARY, SNAPSHOTS_SERVICE,
      "Newest");
  /** Returns a chunk of a snapshot file. */
  public static final MethodDescriptor<byte[], byte[]> READ_METHOD = method(MethodType.UNARY, SNAPSHOTS_SERVICE,
      "Read");

  private static final Metadata.Key<String> GROUP_HEADER = Metadata.Key.of("spike-group",
      Metadata.ASCII_STRING_MARSHALLER);
  private static final Metadata.Key<String> TARGET_HEADER = Metadata.Key.of("spike-to",
      Metadata.ASCII_STRING_MARSHALLER);

  private static final Metadata.Key<String> CALLER_HEADER = Metadata.Key.of("spike-from",
      Metadata.ASCII_STRING_MARSHALLER);
  private static final Metadata.Key<String> HISTORY_HEADER = Metadata.Key.of("spike-history",
      Metadata.ASCII_STRING_MARSHALLER);

  private Grpc() {}

  /** Headers that say which node of which group a call is for. */
  public static Metadata addressedTo(UUID group, String node) {
    Metadata headers = new Metadata();
    headers.put(GROUP_HEADER, group.toString());
    headers.put(TARGET_HEADER, node);
    return headers;
  }

  /** The same with the caller's name. */
  public static Metadata addressed(UUID group, String from, String to) {
    Metadata headers = addressedTo(group, to);
    headers.put(CALLER_HEADER, from);
    return headers;
  }

  /** The name that the caller gives itself; null for an older version. */
  static @Nullable String readCaller(Metadata headers) {
    return headers.get(CALLER_HEADER);
  }

  /** The header that states the caller's history, the ID of its Raft log. */
  static Metadata historyHeaders(History history) {
    Metadata headers = new Metadata();
    headers.put(HISTORY_HEADER, history.encode());
    return headers;
  }

  /** The caller's history; null for an older version, or for a node that is waiting to join. */
  static @Nullable History readHistory(Metadata headers) {
    String sent = headers.get(HISTORY_HEADER);
    return sent == null ? null : History.decode(sent);
  }

  /** Rejects calls from another history. For short calls only, since a history can change. */
  public static ServerInterceptor requireSameHistory(LocalHistory history) {
    return rejectingInterceptor(headers -> history.findRefusal(readHistory(headers)));
  }

  /**
   * Rejects calls meant for another node: with a wrong address, one node could otherwise count twice toward a quorum.
   */
  public static ServerInterceptor requireTarget(UUID group, String node) {
    return rejectingInterceptor(
        headers -> group.toString().equals(headers.get(GROUP_HEADER)) && node.equals(headers.get(TARGET_HEADER))
            ? Optional.empty()
            : Optional.of("this is node " + node + " of group " + group + ", not node " + headers.get(TARGET_HEADER)
                + " of group "
                + headers.get(GROUP_HEADER)));
  }

  private static ServerInterceptor rejectingInterceptor(Function<Metadata, Optional<String>> check) {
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
    return MethodDescriptor.<byte[], byte[]>newBuilder(BytesMarshaller.INSTANCE, BytesMarshaller.INSTANCE).setType(type)
        .setFullMethodName(MethodDescriptor.generateFullMethodName(service, name)).build();
  }

  private enum BytesMarshaller implements MethodDescriptor.Marshaller<byte[]> {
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
