package io.spike.chaos.http;

import io.spike.chaos.history.Outcome;
import io.spike.identity.SpiffeId;
import io.spike.identity.SvidSource;
import io.spike.identity.Tls;
import io.spike.identity.TrustBundle;
import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;

/** Sends each request exactly once, with one identity. Thread-safe. */
public final class Client implements AutoCloseable {

  static {
    // The JDK would otherwise repeat a GET whose connection was closed.
    System.setProperty("jdk.httpclient.redirects.retrylimit", "1");
    System.setProperty("jdk.httpclient.disableRetryConnect", "true");
  }

  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(2);

  /** The last one is current. Each SVID needs its own, because a connection keeps the certificate of its handshake. */
  private final List<HttpClient> clients = new CopyOnWriteArrayList<>();

  private Client(SvidSource source, Supplier<SSLContext> tls) {
    Runnable connect = () -> clients.add(HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1)
        .proxy(HttpClient.Builder.NO_PROXY).connectTimeout(CONNECT_TIMEOUT).sslContext(tls.get()).build());
    connect.run();
    source.onChange(_ -> connect.run());
  }

  public static Client of(SvidSource source) {
    return new Client(source, () -> Tls.client(source, Client::isNexus));
  }

  /** A client that reloads {@code bundle} whenever {@code source} changes. */
  public static Client withoutCertificate(SvidSource source, Supplier<TrustBundle> bundle) {
    return new Client(source, () -> Tls.clientWithoutSvid(bundle.get(), Client::isNexus));
  }

  public static boolean isNexus(SpiffeId id) {
    return id.path().equals("/spike/nexus");
  }

  public Response send(URI server, Call call) throws InterruptedException {
    CompletableFuture<HttpResponse<byte[]>> response = clients.getLast().sendAsync(request(server, call),
        BodyHandlers.ofByteArray());
    try {
      // The request's own timeout does not cover the body.
      return new Response(response.get(call.timeout().toMillis(), TimeUnit.MILLISECONDS));
    } catch (TimeoutException e) {
      return new Response(Outcome.UNKNOWN, e);
    } catch (ExecutionException e) {
      Throwable cause = e.getCause() == null ? e : e.getCause();
      boolean notSent = cause instanceof ConnectException || cause instanceof HttpConnectTimeoutException;
      return new Response(notSent ? Outcome.NOT_SENT : Outcome.UNKNOWN, cause);
    } finally {
      response.cancel(true);
    }
  }

  /** Returns once the response headers have arrived. */
  public HttpResponse<InputStream> stream(URI server, Call call) throws IOException, InterruptedException {
    return clients.getLast().send(request(server, call), BodyHandlers.ofInputStream());
  }

  private static HttpRequest request(URI server, Call call) {
    HttpRequest.Builder request = HttpRequest.newBuilder(server.resolve(call.path())).timeout(call.timeout())
        .method(call.method(), call.body().isEmpty() ? BodyPublishers.noBody() : BodyPublishers.ofString(call.body()));
    call.headers().forEach(request::header);
    return request.build();
  }

  @Override
  public void close() {
    clients.forEach(HttpClient::shutdownNow);
  }
}
