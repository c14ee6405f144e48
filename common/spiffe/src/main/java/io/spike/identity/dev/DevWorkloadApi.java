package io.spike.identity.dev;

import io.grpc.Server;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.netty.shaded.io.netty.channel.ChannelOption;
import io.grpc.netty.shaded.io.netty.channel.EventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.MultiThreadIoEventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.ServerChannel;
import io.grpc.netty.shaded.io.netty.channel.epoll.EpollIoHandler;
import io.grpc.netty.shaded.io.netty.channel.epoll.EpollServerDomainSocketChannel;
import io.grpc.netty.shaded.io.netty.channel.nio.NioIoHandler;
import io.grpc.netty.shaded.io.netty.channel.socket.nio.NioServerDomainSocketChannel;
import io.grpc.netty.shaded.io.netty.channel.unix.DomainSocketAddress;
import io.grpc.netty.shaded.io.netty.util.concurrent.DefaultThreadFactory;
import io.spike.api.platform.Platform;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;

/**
 * A SPIFFE Workload API server for development and tests. It speaks the real protocol over Unix sockets, backed by a
 * {@link DevAuthority}. Each socket has its own {@link Registrations}; on Linux, callers are identified by their
 * kernel-reported user and process. Elsewhere, all callers of a socket get the same identities. Thread-safe.
 */
public final class DevWorkloadApi implements AutoCloseable {

  private static final boolean LINUX = Platform.CURRENT.isLinux();
  /** The kernel's limit on a socket path, excluding the terminating zero. */
  private static final int MAX_PATH_BYTES = LINUX ? 107 : 102;
  private static final int MAX_REQUEST_BYTES = 64 * 1024;

  private final DevAuthority authority;
  private final EventLoopGroup eventLoops;
  private final List<DevSocket> sockets = new CopyOnWriteArrayList<>();

  private DevWorkloadApi(DevAuthority authority) {
    this.authority = authority;
    this.eventLoops = new MultiThreadIoEventLoopGroup(1, new DefaultThreadFactory("dev-workload-api", true),
        LINUX ? EpollIoHandler.newFactory() : NioIoHandler.newFactory());
  }

  /**
   * Creates a server with no sockets.
   *
   * @param development must be true, because anyone who can open its sockets gets keys
   * @throws IllegalStateException if it is false
   */
  public static DevWorkloadApi start(DevAuthority authority, boolean development) {
    if (!development) {
      throw new IllegalStateException(
          "the development Workload API issues keys to any caller and can start only in development mode");
    }
    return new DevWorkloadApi(authority);
  }

  /** The authority that issues its SVIDs. */
  public DevAuthority authority() {
    return authority;
  }

  /**
   * Listens on one more socket, for the owner of this process only: the file gets mode 0600, a directory made for it
   * 0700. A socket left over by a dead server is replaced.
   *
   * @throws IOException with one sentence that names the path
   */
  public DevSocket listen(Path path, Registrations registrations) throws IOException {
    Path socket = path.toAbsolutePath().normalize();
    prepare(socket);
    CallerAttestor attestor = new CallerAttestor();
    WorkloadService service = new WorkloadService(authority, registrations);
    try {
      Server server = NettyServerBuilder
          .forAddress(LINUX ? new DomainSocketAddress(socket.toFile()) : UnixDomainSocketAddress.of(socket))
          .channelFactory(() -> LINUX ? newAttestingChannel(attestor) : new NioServerDomainSocketChannel())
          // Unset gRPC's TCP default, which would cause a warning on every connection.
          .withChildOption(ChannelOption.SO_KEEPALIVE, null)
          .bossEventLoopGroup(eventLoops)
          .workerEventLoopGroup(eventLoops)
          .maxInboundMessageSize(MAX_REQUEST_BYTES)
          .directExecutor()
          .intercept(attestor)
          .addService(service)
          .build()
          .start();
      Files.setPosixFilePermissions(socket, PosixFilePermissions.fromString("rw-------"));
      DevSocket listening = new DevSocket(socket, server, service);
      sockets.add(listening);
      return listening;
    } catch (IOException e) {
      service.close();
      throw new IOException("cannot listen on " + socket + ": " + e.getMessage(), e);
    }
  }

  private static ServerChannel newAttestingChannel(CallerAttestor attestor) {
    EpollServerDomainSocketChannel channel = new EpollServerDomainSocketChannel();
    channel.pipeline().addLast(attestor);
    return channel;
  }

  private static void prepare(Path socket) throws IOException {
    if (socket.toString().getBytes(StandardCharsets.UTF_8).length > MAX_PATH_BYTES) {
      throw new IOException("the socket path " + socket + " is longer than " + MAX_PATH_BYTES + " bytes");
    }
    Path directory = socket.getParent();
    if (directory != null && !Files.isDirectory(directory)) {
      Files.createDirectories(directory,
          PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
    }
    if (Files.exists(socket)) {
      if (isListening(socket)) {
        throw new IOException("cannot listen on " + socket + ": another process is already listening");
      }
      Files.delete(socket);
    }
  }

  private static boolean isListening(Path socket) {
    try (SocketChannel channel = SocketChannel.open(StandardProtocolFamily.UNIX)) {
      return channel.connect(UnixDomainSocketAddress.of(socket));
    } catch (IOException ignored) {
      return false;
    }
  }

  /** Closes all sockets. */
  @Override
  public void close() {
    for (DevSocket socket : sockets) {
      socket.close();
    }
    eventLoops.shutdownGracefully(0, 1, TimeUnit.SECONDS);
  }
}
