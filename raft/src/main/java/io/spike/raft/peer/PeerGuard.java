package io.spike.raft.peer;

import io.spike.identity.PeerRefusedException;
import io.spike.identity.PeerVerifier;
import io.spike.identity.SpiffeId;
import java.util.function.Predicate;
import javax.net.ssl.SSLSession;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import org.apache.ratis.thirdparty.io.grpc.Grpc;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptor;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Authenticates the caller on every call and every message on the Raft port, including Ratis' own, since a stream may
 * outlive the certificate and the trust that its connection began with. A rejected connection is closed, so that the
 * peer reconnects with its current certificate. Thread-safe.
 */
final class PeerGuard implements ServerInterceptor {

  private static final Logger LOG = LoggerFactory.getLogger(PeerGuard.class);

  private final PeerVerifier verifier;
  private final Predicate<SpiffeId> isPeer;
  private final InboundConnections connections;

  /** @param isPeer which SPIFFE IDs are nodes of this cluster */
  PeerGuard(PeerVerifier verifier, Predicate<SpiffeId> isPeer, InboundConnections connections) {
    this.verifier = verifier;
    this.isPeer = isPeer;
    this.connections = connections;
  }

  @Override
  public <Q, A> ServerCall.Listener<Q> interceptCall(ServerCall<Q, A> call, Metadata headers,
      ServerCallHandler<Q, A> next) {
    SSLSession session = call.getAttributes().get(Grpc.TRANSPORT_ATTR_SSL_SESSION);
    if (!isVerified(session)) {
      refuse(call);
      return new ServerCall.Listener<>() {};
    }
    return new SimpleForwardingServerCallListener<>(next.startCall(call, headers)) {
      private boolean refused;

      @Override
      public void onMessage(Q message) {
        if (!refused && isVerified(session)) {
          super.onMessage(message);
        } else if (!refused) {
          refused = true;
          refuse(call);
          super.onCancel();
        }
      }

      @Override
      public void onHalfClose() {
        if (!refused) {
          super.onHalfClose();
        }
      }
    };
  }

  private boolean isVerified(@Nullable SSLSession session) {
    try {
      return session != null && isPeer.test(verifier.verify(session));
    } catch (PeerRefusedException e) {
      LOG.info("a peer's certificate is no longer trusted: {}", e.getMessage());
      return false;
    }
  }

  private void refuse(ServerCall<?, ?> call) {
    call.close(Status.UNAUTHENTICATED.withDescription("the caller is not, or no longer, a node of this cluster"),
        new Metadata());
    connections.disconnect(call.getAttributes().get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR));
  }
}
