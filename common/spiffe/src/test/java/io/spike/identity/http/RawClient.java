package io.spike.identity.http;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;

/** One TLS connection with hand-written requests, so that a test controls opening, resumption and closing. */
final class RawClient implements AutoCloseable {

  private static final int TIMEOUT_MILLIS = 10_000;

  private final SSLSocket socket;
  private final Instant opened;

  RawClient(SSLContext context, int port) throws IOException {
    opened = Instant.now();
    socket = (SSLSocket) context.getSocketFactory().createSocket("127.0.0.1", port);
    socket.setSoTimeout(TIMEOUT_MILLIS);
  }

  /** Returns the raw response to a GET. */
  String get() throws IOException {
    socket.getOutputStream().write("GET / HTTP/1.1\r\nHost: localhost\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
    InputStream in = socket.getInputStream();
    StringBuilder response = new StringBuilder();
    while (!isComplete(response)) {
      int octet = in.read();
      if (octet < 0) {
        throw new IOException("the connection ended after: " + response);
      }
      response.append((char) octet);
    }
    return response.toString();
  }

  private static boolean isComplete(StringBuilder response) {
    int end = response.indexOf("\r\n\r\n");
    int length = response.indexOf("Content-Length: ");
    return end >= 0 && length >= 0 && response.length() == end + 4 + Integer.parseInt(
        response.substring(length + "Content-Length: ".length(), response.indexOf("\r\n", length)));
  }

  /** Whether the session is older than the connection. */
  boolean wasResumed() {
    return socket.getSession().getCreationTime() < opened.toEpochMilli();
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }
}
