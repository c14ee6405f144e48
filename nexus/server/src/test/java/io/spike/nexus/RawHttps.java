package io.spike.nexus;

import io.spike.identity.SpiffeId;
import io.spike.identity.SvidSource;
import io.spike.identity.Tls;
import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import org.jspecify.annotations.Nullable;

/** HTTP/1.1 by hand over mTLS, with requests sent byte for byte as given. */
final class RawHttps {

  /** A larger request may be rejected before all of it has arrived, and then the server closes the connection. */
  private static final int MAX_POOLED_REQUEST = 4096;

  private final Supplier<SSLContext> tls;
  private final int port;
  private final String credential;
  /** Returns null if a request needs a new connection. */
  private Supplier<@Nullable ConnectionPool> currentPool = () -> null;

  /** A client that accepts servers whose SPIFFE ID satisfies {@code server}. */
  RawHttps(SvidSource identity, Predicate<SpiffeId> server, int port) {
    this(() -> Tls.client(identity, server), port, "");
  }

  /** @param token sent with every request; empty for none */
  RawHttps(Supplier<SSLContext> tls, int port, String token) {
    this.tls = tls;
    this.port = port;
    this.credential = token.isEmpty() ? "" : "Authorization: Bearer " + token + "\r\n";
  }

  /** Sends small requests over the connections of this pool, which must be for the same identity and server. */
  RawHttps using(Supplier<@Nullable ConnectionPool> connections) {
    currentPool = connections;
    return this;
  }

  /** An HTTP response, with headers by lower-case name and the body both as text and as bytes. */
  @SuppressWarnings("ArrayRecordComponent") // never compared
  record Response(int status, Map<String, String> headers, String body, byte[] bytes) {

    String header(String name) {
      return headers.getOrDefault(name.toLowerCase(java.util.Locale.ROOT), "");
    }
  }

  Response post(String target, String body, String... headers) throws IOException {
    return text("POST", target, body, headers);
  }

  /** Sends the body as JSON, unless a header gives another content type. */
  Response text(String method, String target, String body, String... headers) throws IOException {
    byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
    boolean typed = Arrays.stream(headers).anyMatch(header -> header.startsWith("Content-Type"));
    StringBuilder head = new StringBuilder(method).append(' ').append(target).append(" HTTP/1.1\r\nHost: localhost\r\n")
        .append(typed ? "" : "Content-Type: application/json\r\n").append("Content-Length: ").append(bytes.length)
        .append("\r\n");
    return exchange(head, bytes, headers);
  }

  /** Sends the body as {@code application/octet-stream}. */
  Response octets(String target, byte[] body, String... headers) throws IOException {
    StringBuilder head = new StringBuilder("POST ").append(target).append(" HTTP/1.1\r\nHost: localhost\r\n")
        .append("Content-Type: application/octet-stream\r\nContent-Length: ").append(body.length).append("\r\n");
    return exchange(head, body, headers);
  }

  /** Sends a chunked body whose last chunk is malformed, so that it cannot be read to its end. */
  Response broken(String target, String type, byte[] body) throws IOException {
    StringBuilder head = new StringBuilder("POST ").append(target).append(" HTTP/1.1\r\nHost: localhost\r\n")
        .append("Content-Type: ").append(type).append("\r\nTransfer-Encoding: chunked\r\n\r\n")
        .append(Integer.toHexString(body.length)).append("\r\n");
    return parse(raw(head.toString().getBytes(StandardCharsets.ISO_8859_1), body,
        "\r\nnone\r\n".getBytes(StandardCharsets.ISO_8859_1)));
  }

  Response get(String target) throws IOException {
    return empty("GET", target);
  }

  /** Sends a request without a body. */
  Response empty(String method, String target) throws IOException {
    return exchange(new StringBuilder(method).append(' ').append(target).append(" HTTP/1.1\r\nHost: localhost\r\n"),
        new byte[0]);
  }

  private Response exchange(StringBuilder head, byte[] body, String... headers) throws IOException {
    for (String header : headers) {
      head.append(header).append("\r\n");
    }
    head.append(credential);
    ConnectionPool pool = currentPool.get();
    if (pool == null || head.length() + body.length > MAX_POOLED_REQUEST || head.indexOf("HEAD ") == 0) {
      head.append("Connection: close\r\n\r\n");
      return parse(raw(head.toString().getBytes(StandardCharsets.ISO_8859_1), body));
    }
    // One write, so that the server has the body even if it responds without reading it.
    head.append("\r\n").append(new String(body, StandardCharsets.ISO_8859_1));
    return pooled(pool, head.toString().getBytes(StandardCharsets.ISO_8859_1));
  }

  private Response pooled(ConnectionPool pool, byte[] request) throws IOException {
    SSLSocket idle = pool.take();
    SSLSocket socket = idle == null ? sent() : idle;
    boolean reusable = false;
    try {
      socket.getOutputStream().write(request);
      Response response = read(socket.getInputStream());
      reusable = !response.header("Connection").equals("close");
      return response;
    } finally {
      if (reusable) {
        pool.release(socket);
      } else {
        closeNow(socket);
      }
    }
  }

  /** Reads exactly one response. */
  private static Response read(InputStream in) throws IOException {
    ByteArrayOutputStream response = new ByteArrayOutputStream();
    String line;
    do {
      line = line(in);
      response.writeBytes((line + "\r\n").getBytes(StandardCharsets.ISO_8859_1));
    } while (!line.isEmpty());
    Response head = parse(response.toByteArray());
    if (head.header("Transfer-Encoding").equals("chunked")) {
      int size;
      do {
        size = Integer.parseInt(line(in), 16);
        response.writeBytes(in.readNBytes(size));
        line(in);
      } while (size > 0);
    } else if (!head.header("Content-Length").isEmpty()) {
      response.writeBytes(in.readNBytes(Integer.parseInt(head.header("Content-Length"))));
    } else if (head.status() != 204) {
      response.writeBytes(in.readAllBytes());
    }
    return parse(response.toByteArray());
  }

  private static String line(InputStream in) throws IOException {
    StringBuilder line = new StringBuilder();
    for (int next = in.read(); next != '\n'; next = in.read()) {
      if (next < 0) {
        throw new EOFException("the server closed the connection before the end of the response");
      }
      line.append((char) next);
    }
    return line.substring(0, line.length() - 1);
  }

  /** Closes without waiting for the server's close_notify, which it sends only with its next data. */
  static void closeNow(SSLSocket socket) throws IOException {
    if (socket.isClosed()) {
      return;
    }
    socket.setSoTimeout(1);
    try {
      socket.close();
    } catch (SocketTimeoutException _) {
      return;
    }
  }

  /** Sends exactly these bytes and reads until the server closes. */
  byte[] raw(byte[]... parts) throws IOException {
    try (SSLSocket socket = sent(parts)) {
      return socket.getInputStream().readAllBytes();
    }
  }

  interface Action {
    void run() throws Exception;
  }

  /** Like {@link #raw}, but runs {@code beforeLastPart} before it sends the last part. */
  byte[] rawBetween(Action beforeLastPart, byte[]... parts) throws Exception {
    try (SSLSocket socket = sent(Arrays.copyOf(parts, parts.length - 1))) {
      beforeLastPart.run();
      socket.getOutputStream().write(parts[parts.length - 1]);
      socket.getOutputStream().flush();
      return socket.getInputStream().readAllBytes();
    }
  }

  /** The JSON lines of a streaming response, without headers and chunk sizes. */
  record Lines(SSLSocket socket, BufferedReader reader) implements AutoCloseable {

    /** The next line, or null at the end of the stream. */
    @Nullable
    String next() throws IOException {
      String line = reader.readLine();
      while (line != null && !line.startsWith("{")) {
        if (line.equals("0")) {
          // The last chunk; the connection stays open.
          return null;
        }
        line = reader.readLine();
      }
      return line;
    }

    @Override
    public void close() throws IOException {
      closeNow(socket);
    }
  }

  /** Opens a streaming response. */
  Lines lines(String target) throws IOException {
    SSLSocket socket = sent(
        ("GET " + target + " HTTP/1.1\r\nHost: localhost\r\n" + credential + "\r\n").getBytes(StandardCharsets.UTF_8));
    BufferedReader reader = new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8));
    // The status line. Until it arrives, a write could overtake the request and precede the watch's start.
    reader.readLine();
    return new Lines(socket, reader);
  }

  /** Sends exactly these bytes and closes the connection. */
  void hangUpAfter(byte[]... parts) throws IOException {
    sent(parts).close();
  }

  SSLSocket sent(byte[]... parts) throws IOException {
    SSLSocket socket = (SSLSocket) tls.get().getSocketFactory()
        .createSocket(InetAddress.getLoopbackAddress(), port);
    socket.setSSLParameters(Tls.parameters());
    socket.setSoTimeout(60_000);
    socket.setTcpNoDelay(true);
    for (byte[] part : parts) {
      socket.getOutputStream().write(part);
    }
    socket.getOutputStream().flush();
    return socket;
  }

  /** Headers are ASCII, but the body may be binary. */
  private static int endOfHead(byte[] bytes) {
    return new String(bytes, StandardCharsets.ISO_8859_1).indexOf("\r\n\r\n") + 4;
  }

  private static Response parse(byte[] bytes) throws IOException {
    String text = new String(bytes, StandardCharsets.UTF_8);
    int end = text.indexOf("\r\n\r\n");
    if (end < 0) {
      throw new IOException("incomplete response of " + bytes.length + " bytes");
    }
    String[] lines = text.substring(0, end).split("\r\n", -1);
    Map<String, String> headers = new LinkedHashMap<>();
    for (int i = 1; i < lines.length; i++) {
      int colon = lines[i].indexOf(':');
      headers.put(lines[i].substring(0, colon).toLowerCase(java.util.Locale.ROOT),
          lines[i].substring(colon + 1).strip());
    }
    return new Response(Integer.parseInt(lines[0].split(" ", 3)[1]), headers, text.substring(end + 4),
        Arrays.copyOfRange(bytes, endOfHead(bytes), bytes.length));
  }
}
