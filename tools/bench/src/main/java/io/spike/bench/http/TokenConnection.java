package io.spike.bench.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicLong;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;

/**
 * One HTTP/1.1 connection over TLS 1.3 to a loopback port, authenticated with a Vault token. It is minimal because it
 * shares the CPUs with the servers under test. Not thread-safe.
 */
public final class TokenConnection implements AutoCloseable {

  private static final int TIMEOUT_MILLIS = 120_000;
  private static final AtomicLong CONNECTION_COUNT = new AtomicLong();

  private final SSLSocket socket;
  private final InputStream in;
  private final String commonHeaders;
  private boolean reusable = true;

  /** A response; the body is decoded as ISO 8859-1. */
  public record Response(int status, String body) {}

  private TokenConnection(SSLSocket socket, String commonHeaders) throws IOException {
    this.socket = socket;
    this.in = new BufferedInputStream(socket.getInputStream(), 2048);
    this.commonHeaders = commonHeaders;
  }

  /**
   * Connects. The first request performs a full handshake.
   *
   * @param token empty to authenticate with the certificate of {@code tls}
   */
  public static TokenConnection open(SSLContext tls, KeyExchange keyExchange, int port, String token)
      throws IOException {
    return open(tls, keyExchange, port, token, InetAddress.getLoopbackAddress());
  }

  /** Connects from a loopback address that no recent connection had. Requires Linux. */
  public static TokenConnection openFromNewAddress(SSLContext tls, int port, String token) throws IOException {
    long number = CONNECTION_COUNT.incrementAndGet();
    return open(tls, KeyExchange.X25519, port, token,
        InetAddress.getByAddress(new byte[]{127, 1, (byte) (number >> 8), (byte) number}));
  }

  private static TokenConnection open(SSLContext tls, KeyExchange keyExchange, int port, String token,
      InetAddress source) throws IOException {
    Socket plain = new Socket();
    try {
      plain.bind(new InetSocketAddress(source, 0));
      plain.setTcpNoDelay(true);
      plain.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), TIMEOUT_MILLIS);
      plain.setSoTimeout(TIMEOUT_MILLIS);
      // A unique peer name prevents session resumption. A name without a dot is not sent as SNI.
      SSLSocket socket = (SSLSocket) tls.getSocketFactory().createSocket(plain,
          "new" + CONNECTION_COUNT.incrementAndGet(), port,
          true);
      SSLParameters parameters = new SSLParameters(new String[]{"TLS_AES_128_GCM_SHA256"}, new String[]{"TLSv1.3"});
      parameters.setNamedGroups(new String[]{keyExchange.group});
      socket.setSSLParameters(parameters);
      return new TokenConnection(socket,
          "Host: localhost:" + port + "\r\n" + (token.isEmpty() ? "" : "X-Vault-Token: " + token + "\r\n"));
    } catch (IOException e) {
      plain.close();
      throw e;
    }
  }

  /** Sends a request with an ASCII JSON body, or none if {@code body} is empty. After an exception, close the connection. */
  public Response send(String method, String path, String body, String... headers) throws IOException {
    String extraHeaders = headers.length == 0 ? "" : String.join("\r\n", headers) + "\r\n";
    String content = body.isEmpty()
        ? ""
        : "Content-Type: application/json\r\nContent-Length: " + body.length() + "\r\n";
    socket.getOutputStream()
        .write((method + " " + path + " HTTP/1.1\r\n" + commonHeaders + extraHeaders + content + "\r\n" + body)
            .getBytes(ISO_8859_1));
    int status = Integer.parseInt(readLine().substring("HTTP/1.1 ".length(), "HTTP/1.1 200".length()));
    int length = 0;
    boolean chunked = false;
    for (String line = readLine(); !line.isEmpty(); line = readLine()) {
      String header = line.toLowerCase(Locale.ROOT);
      if (header.startsWith("content-length:")) {
        length = Integer.parseInt(header.substring("content-length:".length()).strip());
      }
      chunked |= header.equals("transfer-encoding: chunked");
      reusable &= !header.equals("connection: close");
    }
    return new Response(status, chunked ? readChunkedBody() : readText(length));
  }

  /** False once the server has announced that it closes the connection. */
  public boolean isReusable() {
    return reusable;
  }

  private String readChunkedBody() throws IOException {
    StringBuilder body = new StringBuilder();
    int size;
    do {
      size = Integer.parseInt(readLine(), 16);
      body.append(readText(size));
      readLine();
    } while (size > 0);
    return body.toString();
  }

  private String readText(int length) throws IOException {
    byte[] bytes = in.readNBytes(length);
    if (bytes.length < length) {
      throw new EOFException("the server closed the connection");
    }
    return new String(bytes, ISO_8859_1);
  }

  private String readLine() throws IOException {
    ByteArrayOutputStream line = new ByteArrayOutputStream(64);
    for (int next; (next = in.read()) != '\n';) {
      if (next < 0) {
        throw new EOFException("the server closed the connection");
      }
      if (next != '\r') {
        line.write(next);
      }
    }
    return line.toString(ISO_8859_1);
  }

  @Override
  public void close() {
    try {
      socket.close();
    } catch (IOException _) {
      // The server closed it first.
    }
  }
}
