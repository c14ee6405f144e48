package io.spike.raft.peer;

import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;

/**
 * Rejects Ratis messages addressed to another generation of this node, that is, to a predecessor of the same name that
 * it replaced. Ratis checks only the address: until the membership change completes, a leader keeps sending to the
 * predecessor and would count this node's responses as the predecessor's. For the same reason, a node that started
 * alone (with an empty directory and no configured peers) rejects all messages. Thread-safe.
 */
final class AddresseeGuard extends RaftRequestGuard {

  private final PeerName self;
  private final ByteString id;
  private final BooleanSupplier startedAlone;

  /** @param startedAlone whether this node started alone and no node has joined it */
  AddresseeGuard(PeerName self, BooleanSupplier startedAlone) {
    this.self = self;
    this.startedAlone = startedAlone;
    this.id = self.id().toByteString();
  }

  @Override
  Optional<String> findRefusal(RaftRpcRequestProto request, Object message) {
    if (!request.getReplyId().equals(id)) {
      return Optional.of("this is node " + self + ", not " + request.getReplyId().toStringUtf8());
    }
    return startedAlone.getAsBoolean()
        ? Optional.of("node " + self + " started as a separate single-node cluster")
        : Optional.empty();
  }
}
