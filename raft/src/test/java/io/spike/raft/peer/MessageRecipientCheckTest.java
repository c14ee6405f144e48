package io.spike.raft.peer;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.MethodDescriptor;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.junit.jupiter.api.Test;

class MessageRecipientCheckTest {

  private static final PeerName SELF = PeerName.parse("nexus-3.1");

  /** Records the statuses with which it is closed. */
  private static final class RecordingCall extends ServerCall<Object, Object> {
    private final List<Status> closed = new ArrayList<>();

    @Override
    public void request(int count) {
      // The test delivers messages itself.
    }

    @Override
    public void sendHeaders(Metadata headers) {
      throw new AssertionError("unexpected response");
    }

    @Override
    public void sendMessage(Object message) {
      throw new AssertionError("unexpected response");
    }

    @Override
    public void close(Status status, Metadata trailers) {
      closed.add(status);
    }

    @Override
    public boolean isCancelled() {
      return false;
    }

    @Override
    public MethodDescriptor<Object, Object> getMethodDescriptor() {
      throw new AssertionError("unexpected call");
    }
  }

  private static List<Object> deliver(RecordingCall call, Object... messages) {
    return deliver(false, call, messages);
  }

  private static List<Object> deliver(boolean singleNode, RecordingCall call, Object... messages) {
    List<Object> delivered = new ArrayList<>();
    ServerCall.Listener<Object> listener = new AddresseeGuard(SELF, () -> singleNode).interceptCall(call,
        new Metadata(),
        (_, _) -> new ServerCall.Listener<>() {
          @Override
          public void onMessage(Object message) {
            delivered.add(message);
          }
        });
    for (Object message : messages) {
      listener.onMessage(message);
    }
    return delivered;
  }

  private static RaftRpcRequestProto to(String id) {
    return RaftRpcRequestProto.newBuilder().setReplyId(PeerName.parse(id).id().toByteString()).build();
  }

  @Test
  void messagesForThisNodeIncarnationAndNonRaftMessagesAreDelivered() {
    RecordingCall call = new RecordingCall();
    Object append = AppendEntriesRequestProto.newBuilder().setServerRequest(to("nexus-3.1")).build();
    assertThat(deliver(call, append, "a peer request")).containsExactly(append, "a peer request");
    assertThat(call.closed).isEmpty();
  }

  @Test
  void singleNodeClusterRejectsRaftMessages() {
    RecordingCall call = new RecordingCall();
    Object vote = RequestVoteRequestProto.newBuilder().setServerRequest(to("nexus-3.1")).build();
    assertThat(deliver(true, call, "a peer request", vote)).containsExactly("a peer request");
    assertThat(call.closed).singleElement()
        .satisfies(status -> assertThat(status.getDescription()).contains("started as a separate single-node cluster"));
  }

  @Test
  void messageForAnotherNodeIncarnationClosesGrpcCall() {
    for (Object foreign : List.of(AppendEntriesRequestProto.newBuilder().setServerRequest(to("nexus-3")).build(),
        RequestVoteRequestProto.newBuilder().setServerRequest(to("nexus-3.2")).build())) {
      RecordingCall call = new RecordingCall();
      assertThat(deliver(call, foreign, foreign)).isEmpty();
      assertThat(call.closed).singleElement().satisfies(status -> {
        assertThat(status.getCode()).isEqualTo(Status.Code.FAILED_PRECONDITION);
        assertThat(status.getDescription()).contains("this is node nexus-3.1");
      });
    }
  }
}
