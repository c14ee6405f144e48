package io.spike.identity.dev;

import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandler.Sharable;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.channel.ChannelInboundHandlerAdapter;
import io.grpc.netty.shaded.io.netty.channel.epoll.EpollDomainSocketChannel;
import io.grpc.netty.shaded.io.netty.channel.unix.PeerCredentials;
import io.spike.api.platform.Platform;
import java.io.IOException;
import java.net.SocketAddress;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.OptionalLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Captures the peer credentials of Unix socket connections and passes them to calls. gRPC does not expose them, so this
 * handler sits in the listening channel, sees each accepted connection first, and keys it by the identity of its remote
 * address object, which both sides see.
 */
@Sharable
final class CallerAttestor extends ChannelInboundHandlerAdapter implements ServerInterceptor {

  /** Who made the current call. */
  static final Context.Key<CallingProcess> CALLER = Context.key("caller");

  private static final Logger LOG = LoggerFactory.getLogger(CallerAttestor.class);
  private static final Metadata.Key<String> SECURITY_HEADER = Metadata.Key.of("workload.spiffe.io",
      Metadata.ASCII_STRING_MARSHALLER);

  private final Map<SocketAddress, CallingProcess> callers = Collections.synchronizedMap(new IdentityHashMap<>());

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) throws Exception {
    if (message instanceof EpollDomainSocketChannel accepted) {
      recordCaller(accepted);
    }
    super.channelRead(context, message);
  }

  private void recordCaller(EpollDomainSocketChannel accepted) {
    try {
      PeerCredentials credentials = accepted.peerCredentials();
      OptionalLong started = CallingProcess.startTimeOf(credentials.pid());
      if (started.isPresent()) {
        SocketAddress address = accepted.remoteAddress();
        callers.put(address, new CallingProcess(credentials.uid(), credentials.pid(), started.getAsLong()));
        accepted.closeFuture().addListener(unused -> callers.remove(address));
      }
    } catch (IOException e) {
      LOG.warn("cannot identify the peer of a connection: {}", e.getMessage());
    }
  }

  @Override
  public <Q, A> ServerCall.Listener<Q> interceptCall(ServerCall<Q, A> call, Metadata headers,
      ServerCallHandler<Q, A> next) {
    if (!"true".equals(headers.get(SECURITY_HEADER))) {
      return refuse(call, Status.INVALID_ARGUMENT.withDescription("security header missing from request"));
    }
    SocketAddress address = call.getAttributes().get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR);
    CallingProcess caller = Platform.CURRENT.isLinux() ? callers.get(address) : CallingProcess.UNKNOWN;
    if (caller == null || !caller.isAlive()) {
      return refuse(call, Status.UNAVAILABLE.withDescription("cannot identify the calling process"));
    }
    return Contexts.interceptCall(Context.current().withValue(CALLER, caller), call, headers, next);
  }

  private static <Q, A> ServerCall.Listener<Q> refuse(ServerCall<Q, A> call, Status status) {
    call.close(status, new Metadata());
    return new ServerCall.Listener<>() {};
  }
}
