package io.spike.cli.export;

import io.spike.api.LogEntry;
import io.spike.api.platform.HttpsProxy;
import io.spike.api.wire.LogCodecs;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Posts audit log entries to an HTTP endpoint as JSON lines; any 2xx status acknowledges them. */
final class HttpSink implements Sink {

  /** Half of nginx's default limit. */
  private static final int MAX_BODY_BYTES = 512 * 1024;
  private static final int CONTENT_TOO_LARGE = 413;

  private final URI endpoint;
  private final @Nullable TlsSource tls;
  private final @Nullable HeaderFile headers;
  private final Duration timeout;
  private @Nullable HttpClient client;
  /** Lowered whenever the endpoint rejects a body as too large. */
  private int maxBytes = MAX_BODY_BYTES;

  /** @param tls null for plain HTTP */
  HttpSink(URI endpoint, @Nullable TlsSource tls, @Nullable HeaderFile headers, Duration timeout) {
    this.endpoint = endpoint;
    this.tls = tls;
    this.headers = headers;
    this.timeout = timeout;
  }

  @Override
  public void send(List<LogEntry> entries) throws IOException, InterruptedException {
    Deque<LogEntry> waiting = new ArrayDeque<>(entries);
    try {
      while (!waiting.isEmpty()) {
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        List<LogEntry> batch = fillBody(body, waiting);
        int status = post(body.toByteArray());
        if (status == CONTENT_TOO_LARGE && (batch.size() > 1 || batch.getFirst().accesses().size() > 1)) {
          maxBytes = body.size() / 2;
          batch.reversed().forEach(waiting::addFirst);
        } else if (status / 100 != 2) {
          throw new IOException("the endpoint responded with status " + status + advice(status, body.size()));
        }
      }
    } catch (IOException e) {
      close();
      throw e;
    }
  }

  /** Moves as many entries into the body as fit, at least one. An entry that is too large is split between its access records. */
  private List<LogEntry> fillBody(ByteArrayOutputStream body, Deque<LogEntry> waiting) {
    List<LogEntry> batch = new ArrayList<>();
    while (!waiting.isEmpty()) {
      LogEntry entry = waiting.removeFirst();
      byte[] line = LogCodecs.line(entry);
      int records = entry.accesses().size();
      if (line.length >= maxBytes && records > 1) {
        waiting.addFirst(entry.withAccesses(entry.accesses().subList(records / 2, records)));
        waiting.addFirst(entry.withAccesses(entry.accesses().subList(0, records / 2)));
      } else if (body.size() + line.length >= maxBytes && !batch.isEmpty()) {
        waiting.addFirst(entry);
        break;
      } else {
        body.writeBytes(line);
        body.write('\n');
        batch.add(entry);
      }
    }
    return batch;
  }

  private int post(byte[] body) throws IOException, InterruptedException {
    HttpRequest.Builder request = HttpRequest.newBuilder(endpoint).timeout(timeout)
        .header("Content-Type", "application/x-ndjson").POST(HttpRequest.BodyPublishers.ofByteArray(body));
    if (headers != null)
      headers.addTo(request);
    if (client == null) {
      HttpClient.Builder builder = HttpsProxy.clientFor(endpoint, System.getenv()).connectTimeout(timeout);
      client = (tls == null ? builder : builder.sslContext(tls.load())).build();
    }
    // The timeout ends with the response headers, so the body is not waited for.
    HttpResponse<InputStream> response = client.send(request.build(), HttpResponse.BodyHandlers.ofInputStream());
    response.body().close();
    return response.statusCode();
  }

  private static String advice(int status, int bytes) {
    return switch (status) {
      case 401, 403 -> "; check --header-file and --cert";
      case CONTENT_TOO_LARGE -> " for a single record; raise its request size limit above " + bytes + " bytes";
      default -> "";
    };
  }

  @Override
  public void close() {
    if (client != null)
      client.shutdownNow();
    client = null;
  }
}
