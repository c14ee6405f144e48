package io.spike.raft.peer;

import io.spike.raft.history.History;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.apache.ratis.thirdparty.io.grpc.Channel;
import org.apache.ratis.thirdparty.io.grpc.ClientInterceptors;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyChannelBuilder;
import org.apache.ratis.thirdparty.io.grpc.stub.MetadataUtils;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelOption;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslContext;
import org.jspecify.annotations.Nullable;

/** A gRPC channel to one peer that reconnects quickly. Thread-safe. */
public final class PeerChannel implements AutoCloseable {

  private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(100);
  /** The host name is resolved again only after a failure; Netty would try a dead IP address for 30 seconds. */
  private static final int CONNECT_TIMEOUT_MILLIS = 3000;

  private final ManagedChannel channel;
  private final Channel channelWithHeaders;
  private final Supplier<@Nullable History> history;
  private final AtomicLong lastRetry = new AtomicLong(System.nanoTime() - RETRY_NANOS);

  /**
   * @param address {@code host:port}
   * @param tls null for plain text
   * @param headers as {@link Grpc#addressedTo} makes them
   * @param history the ID of this node's Raft log, which each call carries; null while it has none
   */
  public PeerChannel(String address, @Nullable SslContext tls, Metadata headers, Supplier<@Nullable History> history) {
    this.history = history;
    NettyChannelBuilder builder = NettyChannelBuilder.forTarget(address).directExecutor()
        .maxInboundMessageSize(Grpc.MAX_MESSAGE_BYTES).keepAliveTime(10, TimeUnit.SECONDS)
        .keepAliveTimeout(3, TimeUnit.SECONDS).withOption(ChannelOption.CONNECT_TIMEOUT_MILLIS, CONNECT_TIMEOUT_MILLIS);
    channel = (tls == null ? builder.usePlaintext() : builder.sslContext(tls)).build();
    channelWithHeaders = ClientInterceptors.intercept(channel, MetadataUtils.newAttachHeadersInterceptor(headers));
  }

  /**
   * The channel for a new call. gRPC backs off for up to two minutes; this retries every 100 ms while there are calls.
   */
  public Channel forCall() {
    long last = lastRetry.get();
    long now = System.nanoTime();
    if (now - last >= RETRY_NANOS && lastRetry.compareAndSet(last, now)) {
      channel.resetConnectBackoff();
    }
    History own = history();
    return own == null
        ? channelWithHeaders
        : ClientInterceptors.intercept(channelWithHeaders,
            MetadataUtils.newAttachHeadersInterceptor(Grpc.historyHeaders(own)));
  }

  @Nullable
  History history() {
    return history.get();
  }

  @Override
  public void close() {
    channel.shutdownNow();
  }

  /** Waits until the channel has terminated. */
  void awaitClosed() throws InterruptedException {
    channel.awaitTermination(2, TimeUnit.SECONDS);
  }
}
