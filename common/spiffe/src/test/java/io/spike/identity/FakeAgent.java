package io.spike.identity;

import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;

/** A fake Workload API socket that sends the same bytes to every caller and keeps connections open. */
public final class FakeAgent implements AutoCloseable {

  private final Path socket;
  private final ServerSocketChannel server;
  private final AtomicInteger callers = new AtomicInteger();

  /** Sends {@code response} to every caller {@code repeats} times. */
  public FakeAgent(Path socket, byte[] response, int repeats) throws IOException {
    this.socket = socket;
    this.server = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
    server.bind(UnixDomainSocketAddress.of(socket));
    Thread.ofVirtual().start(() -> serve(response, repeats));
  }

  private void serve(byte[] response, int repeats) {
    try {
      while (true) {
        SocketChannel caller = server.accept();
        callers.incrementAndGet();
        Thread.ofVirtual().start(() -> respond(caller, response, repeats));
      }
    } catch (IOException _) {
      return; // The server was closed.
    }
  }

  private static void respond(SocketChannel caller, byte[] response, int repeats) {
    try (caller) {
      for (int i = 0; i < repeats; i++) {
        caller.write(ByteBuffer.wrap(response));
      }
      ByteBuffer ignored = ByteBuffer.allocate(1024);
      while (caller.read(ignored.clear()) >= 0) {
        ignored.flip();
      }
    } catch (IOException _) {
      return; // The caller disconnected.
    }
  }

  /** The number of accepted connections. */
  public int callers() {
    return callers.get();
  }

  @Override
  public void close() throws IOException {
    server.close();
    Files.deleteIfExists(socket);
  }
}
