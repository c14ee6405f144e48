package io.spike.bench;

import io.spike.client.ClientSettings;
import io.spike.identity.Tls;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;

/**
 * Sends each request over a new TCP connection with a full mTLS handshake, like Go clients that do not reuse a
 * transport. HTTP is written by hand so that the connection dominates the cost. Thread-safe.
 */
final class FreshConnections implements JsonPoster {

  private static final int TIMEOUT_MILLIS = (int) Duration.ofSeconds(10).toMillis();

  private final URI address;
  private final SSLContext context;
  private final AtomicLong connectionCount = new AtomicLong();

  /** For one node, with the identity in {@code settings}. */
  FreshConnections(ClientSettings settings, URI address) {
    this.address = address;
    this.context = Tls.client(settings.identity(), settings.isNexus());
    context.getClientSessionContext().setSessionCacheSize(1);
  }

  @Override
  public byte[] post(String target, byte[] body) throws IOException {
    try (Socket plain = new Socket()) {
      plain.setTcpNoDelay(true);
      plain.connect(new InetSocketAddress(address.getHost(), address.getPort()), TIMEOUT_MILLIS);
      plain.setSoTimeout(TIMEOUT_MILLIS);
      // A unique peer name prevents session resumption. A name without a dot is not sent as SNI.
      String name = "fresh" + connectionCount.getAndIncrement();
      try (SSLSocket socket = (SSLSocket) context.getSocketFactory()
          .createSocket(plain, name, address.getPort(), true)) {
        socket.setSSLParameters(Tls.parameters());
        socket.startHandshake();
        byte[] head = ("POST " + target + " HTTP/1.1\r\nHost: " + address.getAuthority()
            + "\r\nContent-Type: application/json\r\nConnection: close\r\nContent-Length: " + body.length + "\r\n\r\n")
            .getBytes(StandardCharsets.US_ASCII);
        byte[] request = new byte[head.length + body.length];
        System.arraycopy(head, 0, request, 0, head.length);
        System.arraycopy(body, 0, request, head.length, body.length);
        OutputStream out = socket.getOutputStream();
        out.write(request);
        out.flush();
        byte[] response = socket.getInputStream().readAllBytes();
        String text = new String(response, StandardCharsets.ISO_8859_1);
        if (!text.startsWith("HTTP/1.1 200 "))
          throw new IOException("unexpected response '" + text.lines().findFirst().orElse("") + "'");
        return response;
      }
    }
  }
}
