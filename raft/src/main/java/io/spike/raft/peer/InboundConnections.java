package io.spike.raft.peer;

import java.net.SocketAddress;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.thirdparty.io.grpc.netty.GrpcHttp2ConnectionHandler;
import org.apache.ratis.thirdparty.io.grpc.netty.InternalProtocolNegotiator.ProtocolNegotiator;
import org.apache.ratis.thirdparty.io.grpc.netty.InternalProtocolNegotiators;
import org.apache.ratis.thirdparty.io.netty.channel.Channel;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelHandler;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelHandlerAdapter;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelHandlerContext;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslContext;
import org.apache.ratis.thirdparty.io.netty.util.AsciiString;
import org.jspecify.annotations.Nullable;

/**
 * Sets up TLS on the Raft port's connections and keeps track of them, because gRPC gives a server no way to close one.
 * Thread-safe.
 */
final class InboundConnections implements ProtocolNegotiator {

  /** Lets a last response leave, and keeps a rejected peer from reconnecting in a tight loop. */
  private static final long CLOSE_DELAY_MILLIS = 200;

  private final ProtocolNegotiator tls;
  private final Map<SocketAddress, Channel> openChannels = new ConcurrentHashMap<>();

  InboundConnections(SslContext context) {
    this.tls = InternalProtocolNegotiators.serverTls(context);
  }

  /** Closes the connection from this address, if it is still open. */
  void disconnect(@Nullable SocketAddress peer) {
    Channel channel = peer == null ? null : openChannels.remove(peer);
    if (channel != null) {
      Runnable close = channel::close;
      var _ = channel.eventLoop().schedule(close, CLOSE_DELAY_MILLIS, TimeUnit.MILLISECONDS);
    }
  }

  @Override
  public ChannelHandler newHandler(GrpcHttp2ConnectionHandler grpc) {
    return new ChannelHandlerAdapter() {
      @Override
      public void handlerAdded(ChannelHandlerContext context) {
        Channel channel = context.channel();
        SocketAddress peer = channel.remoteAddress();
        if (peer != null) {
          openChannels.put(peer, channel);
          var _ = channel.closeFuture().addListener(_ -> openChannels.remove(peer, channel));
        }
        context.pipeline().replace(this, null, tls.newHandler(grpc));
      }
    };
  }

  @Override
  public AsciiString scheme() {
    return tls.scheme();
  }

  @Override
  public void close() {
    tls.close();
  }
}
