package io.spike.bench.http;

import io.spike.api.Headers;
import io.spike.identity.Tls;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URI;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import org.apache.ratis.thirdparty.io.netty.bootstrap.Bootstrap;
import org.apache.ratis.thirdparty.io.netty.buffer.ByteBuf;
import org.apache.ratis.thirdparty.io.netty.buffer.Unpooled;
import org.apache.ratis.thirdparty.io.netty.channel.Channel;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelFuture;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelHandlerContext;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelInitializer;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelOption;
import org.apache.ratis.thirdparty.io.netty.channel.EventLoopGroup;
import org.apache.ratis.thirdparty.io.netty.channel.nio.NioEventLoopGroup;
import org.apache.ratis.thirdparty.io.netty.channel.socket.nio.NioSocketChannel;
import org.apache.ratis.thirdparty.io.netty.handler.codec.http.HttpResponseStatus;
import org.apache.ratis.thirdparty.io.netty.handler.codec.http2.DefaultHttp2Connection;
import org.apache.ratis.thirdparty.io.netty.handler.codec.http2.DefaultHttp2Headers;
import org.apache.ratis.thirdparty.io.netty.handler.codec.http2.Http2Connection;
import org.apache.ratis.thirdparty.io.netty.handler.codec.http2.Http2ConnectionAdapter;
import org.apache.ratis.thirdparty.io.netty.handler.codec.http2.Http2ConnectionHandler;
import org.apache.ratis.thirdparty.io.netty.handler.codec.http2.Http2ConnectionHandlerBuilder;
import org.apache.ratis.thirdparty.io.netty.handler.codec.http2.Http2Error;
import org.apache.ratis.thirdparty.io.netty.handler.codec.http2.Http2Exception;
import org.apache.ratis.thirdparty.io.netty.handler.codec.http2.Http2FrameAdapter;
import org.apache.ratis.thirdparty.io.netty.handler.codec.http2.Http2Headers;
import org.apache.ratis.thirdparty.io.netty.handler.codec.http2.Http2Settings;
import org.apache.ratis.thirdparty.io.netty.handler.codec.http2.Http2Stream;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslHandler;
import org.apache.ratis.thirdparty.io.netty.util.concurrent.DefaultThreadFactory;
import org.jspecify.annotations.Nullable;

/**
 * One HTTP/2 connection shared by many callers. A single thread flushes all queued requests together, to minimize TLS
 * records and system calls. Thread-safe.
 */
public final class SharedConnection implements AutoCloseable {

  /** HTTP/2 needs lowercase. */
  private static final String ID_HEADER = Headers.REQUEST_ID.toLowerCase(Locale.ROOT);
  private static final String MESSAGE_HEADER = Headers.MESSAGE.toLowerCase(Locale.ROOT);
  private static final int TIMEOUT_SECONDS = 10;
  /** The flow-control window, per stream and per connection; large enough for all callers' responses. */
  private static final int WINDOW = 16 << 20;
  /** Shared by all connections, since it never blocks. */
  private static final EventLoopGroup LOOP = new NioEventLoopGroup(1, new DefaultThreadFactory("bench-http", true));

  /** A request and its response. Only {@code response} may be used outside the event loop. */
  private static final class Exchange {

    final String target;
    final byte[] body;
    /** Null if the node did not process it. */
    final CompletableFuture<byte @Nullable []> response = new CompletableFuture<>();
    final ByteArrayOutputStream content = new ByteArrayOutputStream();
    /** Empty for success. */
    String errorMessage = "";

    Exchange(String target, byte[] body) {
      this.target = target;
      this.body = body;
    }

    void complete() {
      if (errorMessage.isEmpty()) {
        response.complete(content.toByteArray());
      } else {
        fail(errorMessage);
      }
    }

    void fail(String reason) {
      response.completeExceptionally(new IOException(reason));
    }
  }

  private final String authority;
  private final String idPrefix = HexFormat.of().toHexDigits(ThreadLocalRandom.current().nextLong()) + "-";
  private final AtomicLong requestCount = new AtomicLong();
  private final Queue<Exchange> unsent = new ConcurrentLinkedQueue<>();
  private final AtomicBoolean flushScheduled = new AtomicBoolean();
  private final Http2Connection connection = new DefaultHttp2Connection(false);
  private final Http2Connection.PropertyKey exchangeKey = connection.newKey();
  private final Http2ConnectionHandler handler;
  private final Channel channel;
  private volatile boolean closing;

  private SharedConnection(SSLContext context, URI address) throws IOException {
    this.authority = address.getAuthority();
    connection.addListener(new CloseListener());
    handler = new Http2ConnectionHandlerBuilder().connection(connection).frameListener(new ResponseListener())
        .initialSettings(Http2Settings.defaultSettings().pushEnabled(false).initialWindowSize(WINDOW))
        .build();
    SslHandler tls = new SslHandler(engine(context));
    ChannelFuture connected = new Bootstrap().group(LOOP).channel(NioSocketChannel.class)
        .option(ChannelOption.TCP_NODELAY, true).option(ChannelOption.CONNECT_TIMEOUT_MILLIS, TIMEOUT_SECONDS * 1000)
        .handler(new ChannelInitializer<Channel>() {
          @Override
          protected void initChannel(Channel created) {
            created.pipeline().addLast(tls, handler);
          }
        }).connect(address.getHost(), address.getPort()).awaitUninterruptibly();
    channel = connected.channel();
    if (!connected.isSuccess() || !tls.handshakeFuture().awaitUninterruptibly().isSuccess()) {
      Throwable cause = connected.isSuccess() ? tls.handshakeFuture().cause() : connected.cause();
      throw new IOException(authority + " cannot be reached: " + cause.getMessage(), cause);
    }
    channel.closeFuture().addListener(_ -> closing = true);
  }

  /**
   * Connects to a node.
   *
   * @param context the client identity and trusted peers
   * @param address of the node
   * @throws IOException if the node is unreachable
   */
  public static SharedConnection open(SSLContext context, URI address) throws IOException {
    return new SharedConnection(context, address);
  }

  private static SSLEngine engine(SSLContext context) {
    SSLEngine engine = context.createSSLEngine();
    engine.setUseClientMode(true);
    SSLParameters parameters = Tls.parameters();
    parameters.setApplicationProtocols(new String[]{"h2"});
    engine.setSSLParameters(parameters);
    return engine;
  }

  /** Whether new requests are rejected; in-flight ones continue. */
  public boolean isClosing() {
    return closing;
  }

  /**
   * Posts JSON and waits for the response.
   *
   * @param target path and query
   * @return the body of a 200 response; null if the node did not process the request because the connection was closing
   * @throws IOException for any other response, or none
   */
  public byte @Nullable [] post(String target, byte[] body) throws IOException {
    Exchange exchange = new Exchange(target, body);
    unsent.add(exchange);
    if (flushScheduled.compareAndSet(false, true))
      LOOP.execute(this::sendQueued);
    try {
      return exchange.response.get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
    } catch (ExecutionException e) {
      throw new IOException(authority + " " + Objects.requireNonNull(e.getCause()).getMessage(), e);
    } catch (TimeoutException e) {
      throw new IOException(authority + " did not respond in time", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException(authority + " request was interrupted", e);
    }
  }

  private void sendQueued() {
    flushScheduled.set(false);
    ChannelHandlerContext context = channel.pipeline().context(handler);
    for (Exchange next; (next = unsent.poll()) != null;) {
      if (closing || context == null) {
        next.response.complete(null);
      } else {
        send(next, context);
      }
    }
    if (context != null)
      handler.flush(context);
  }

  private void send(Exchange exchange, ChannelHandlerContext context) {
    int id = connection.local().incrementAndGetNextStreamId();
    Http2Headers headers = new DefaultHttp2Headers(false).method("POST").scheme("https").authority(authority)
        .path(exchange.target).add("content-type", "application/json")
        .add("content-length", Integer.toString(exchange.body.length))
        .add(ID_HEADER, idPrefix + requestCount.incrementAndGet());
    handler.encoder().writeHeaders(context, id, headers, 0, false, context.newPromise());
    Http2Stream stream = connection.stream(id);
    if (stream == null) {
      exchange.fail("allows at most " + connection.local().maxActiveStreams() + " concurrent requests");
      return;
    }
    stream.setProperty(exchangeKey, exchange);
    handler.encoder().writeData(context, id, Unpooled.wrappedBuffer(exchange.body), 0, true, context.newPromise());
  }

  private @Nullable Exchange exchange(int stream) {
    Http2Stream found = connection.stream(stream);
    return found == null ? null : found.getProperty(exchangeKey);
  }

  private final class ResponseListener extends Http2FrameAdapter {

    @Override
    public void onSettingsRead(ChannelHandlerContext context, Http2Settings settings) throws Http2Exception {
      connection.local().flowController().incrementWindowSize(connection.connectionStream(), WINDOW);
    }

    @Override
    public void onHeadersRead(ChannelHandlerContext context, int stream, Http2Headers headers, int padding,
        boolean endOfStream) {
      Exchange exchange = exchange(stream);
      if (exchange == null)
        return;
      if (!HttpResponseStatus.OK.codeAsText().contentEquals(headers.status())) {
        CharSequence message = headers.get(MESSAGE_HEADER);
        exchange.errorMessage = "responded with status " + headers.status() + (message == null ? "" : ": " + message);
      }
      if (endOfStream)
        exchange.complete();
    }

    @Override
    public void onHeadersRead(ChannelHandlerContext context, int stream, Http2Headers headers, int dependency,
        short weight, boolean exclusive, int padding, boolean endOfStream) {
      onHeadersRead(context, stream, headers, padding, endOfStream);
    }

    @Override
    public int onDataRead(ChannelHandlerContext context, int stream, ByteBuf data, int padding, boolean endOfStream)
        throws Http2Exception {
      int read = data.readableBytes() + padding;
      Exchange exchange = exchange(stream);
      if (exchange == null)
        return read;
      try {
        data.readBytes(exchange.content, data.readableBytes());
      } catch (IOException e) {
        throw Http2Exception.connectionError(Http2Error.INTERNAL_ERROR, e, "cannot buffer the response");
      }
      if (endOfStream)
        exchange.complete();
      return read;
    }
  }

  private final class CloseListener extends Http2ConnectionAdapter {

    @Override
    public void onGoAwayReceived(int lastStream, long error, ByteBuf debug) {
      closing = true;
    }

    @Override
    public void onStreamClosed(Http2Stream stream) {
      Exchange exchange = stream.getProperty(exchangeKey);
      if (exchange == null || exchange.response.isDone())
        return;
      if (connection.goAwayReceived() && stream.id() > connection.local().lastStreamKnownByPeer()) {
        exchange.response.complete(null);
      } else {
        exchange.fail("closed the connection without a response");
      }
    }
  }

  /** Lets in-flight requests finish. */
  @Override
  public void close() {
    closing = true;
    channel.close();
  }
}
