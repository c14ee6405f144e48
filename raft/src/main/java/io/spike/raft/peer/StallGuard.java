package io.spike.raft.peer;

import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;

/**
 * Rejects Ratis requests while this node's disk hangs. Each would wait for Ratis' lock on one of gRPC's few threads,
 * until the node could no longer accept any call, not even one for its status. Thread-safe.
 */
final class StallGuard extends RaftRequestGuard {

  private final BooleanSupplier stalled;

  StallGuard(BooleanSupplier stalled) {
    this.stalled = stalled;
  }

  @Override
  Optional<String> findRefusal(RaftRpcRequestProto request, Object message) {
    return stalled.getAsBoolean() ? Optional.of("the disk of this node has stalled") : Optional.empty();
  }
}
