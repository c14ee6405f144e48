package io.spike.raft.ratis;

import io.spike.raft.peer.Transport;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.grpc.GrpcFactory;
import org.apache.ratis.grpc.server.GrpcServices;
import org.apache.ratis.grpc.server.GrpcServicesImpl;
import org.apache.ratis.rpc.RpcFactory;
import org.apache.ratis.rpc.RpcType;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.leader.LogAppender;

/** Ratis' gRPC transport with {@link ResolvingGrpcServices} and {@link FollowerAppender}. Ratis instantiates it by class name. */
final class PatchedGrpc implements RpcType {

  static final String COMMIT_DEMAND_KEY = "spike.commit-demand";

  @Override
  public String name() {
    return PatchedGrpc.class.getName();
  }

  @Override
  public RpcFactory newFactory(Parameters parameters) {
    return new GrpcFactory(parameters) {
      @Override
      public GrpcServices newRaftServerRpc(RaftServer server) {
        GrpcServices services = super.newRaftServerRpc(server);
        return Transport.addresses(parameters)
            .<GrpcServices>map(addresses -> new ResolvingGrpcServices(server, (GrpcServicesImpl) services, addresses,
                Transport.history(parameters)))
            .orElse(services);
      }

      @Override
      public LogAppender newLogAppender(RaftServer.Division server, LeaderState state, FollowerInfo follower) {
        return new FollowerAppender(server, state, follower,
            parameters.getNonNull(COMMIT_DEMAND_KEY, CommitDemand.class), Transport.history(parameters));
      }
    };
  }
}
