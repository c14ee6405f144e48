package io.spike.dev;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The control socket of a running {@code spike dev}, in a directory accessible only to its owner. A request is one line
 * of tab-separated words. A response is any number of such lines, each prefixed with a space, followed by {@code ok},
 * or by {@code error} and a message.
 */
final class ControlServer implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(ControlServer.class);

  /** Handles requests. Called by many threads. */
  interface Handler {

    /**
     * Handles one request.
     *
     * @param words the request
     * @param connection lasts until the client disconnects
     * @return lines of words
     */
    List<List<String>> handle(List<String> words, ClientConnection connection) throws DevException;
  }

  /** One connection. */
  interface ClientConnection {

    /** Keeps the connection open after the response, and runs {@code action} when the client disconnects. */
    void onDisconnect(Runnable action);
  }

  private final ServerSocketChannel server;
  private final Path socket;
  private final Handler handler;

  private ControlServer(ServerSocketChannel server, Path socket, Handler handler) {
    this.server = server;
    this.socket = socket;
    this.handler = handler;
  }

  /** Listens on {@code socket}, replacing a stale socket file. */
  static ControlServer start(Path socket, Handler handler) throws IOException {
    Files.deleteIfExists(socket);
    ServerSocketChannel server = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
    server.bind(UnixDomainSocketAddress.of(socket));
    ControlServer control = new ControlServer(server, socket, handler);
    Thread.ofPlatform().daemon().name("control").start(control::accept);
    return control;
  }

  @Override
  public void close() throws IOException {
    server.close();
    Files.deleteIfExists(socket);
  }

  private void accept() {
    try {
      while (true) {
        SocketChannel channel = server.accept();
        Thread.ofVirtual().name("control-call").start(() -> serve(channel));
      }
    } catch (ClosedChannelException _) {
      LOG.debug("control socket {} closed", socket);
    } catch (IOException e) {
      LOG.error("the control socket failed; other 'spike dev' commands can no longer connect: {}", e.getMessage());
    }
  }

  private void serve(SocketChannel channel) {
    DisconnectHook hook = new DisconnectHook();
    try (channel;
        BufferedReader in = new BufferedReader(Channels.newReader(channel, StandardCharsets.UTF_8));
        PrintWriter out = new PrintWriter(Channels.newWriter(channel, StandardCharsets.UTF_8), false)) {
      String request = in.readLine();
      if (request == null)
        return;
      try {
        handler.handle(List.of(request.split("\t")), hook)
            .forEach(words -> out.println(" " + String.join("\t", words)));
        out.println("ok");
      } catch (DevException e) {
        out.println("error " + e.getMessage());
      } catch (Shutdown.ShutdownRequestedException _) {
        out.println("error the cluster is shutting down");
      }
      out.flush();
      if (hook.isRegistered())
        in.readLine();
    } catch (IOException e) {
      LOG.debug("a client of {} disconnected: {}", socket, e.getMessage());
    } finally {
      hook.run();
    }
  }

  /** Used only by its connection's thread. */
  private static final class DisconnectHook implements ClientConnection {

    private Runnable action = () -> {};
    private boolean registered;

    @Override
    public void onDisconnect(Runnable callback) {
      action = callback;
      registered = true;
    }

    boolean isRegistered() {
      return registered;
    }

    void run() {
      action.run();
    }
  }
}
