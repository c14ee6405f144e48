package io.spike.api.platform;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.Nullable;

/**
 * Creates connections that follow {@link HttpsProxy}, for libraries that use {@link HttpURLConnection}. Left to itself,
 * the AWS SDK sends HTTPS requests to {@code HTTP_PROXY}, and has other rules for {@code NO_PROXY}. Thread-safe.
 */
public final class ExternalConnections {

  private final Map<String, String> environment;
  private final @Nullable SSLSocketFactory tls;
  private final Duration connectTimeout;
  private final Duration readTimeout;
  /** Kept, because the JDK reuses a connection only with the same authenticator. */
  private volatile @Nullable HttpsProxy proxy;

  /** @param tls null for the JVM's default */
  public ExternalConnections(Map<String, String> environment, @Nullable SSLSocketFactory tls, Duration connectTimeout,
      Duration readTimeout) {
    this.environment = environment;
    this.tls = tls;
    this.connectTimeout = connectTimeout;
    this.readTimeout = readTimeout;
  }

  /**
   * Returns a connection that is not yet connected.
   *
   * @throws IOException if {@code target} needs the proxy, and the proxy's URL is not supported
   */
  public HttpURLConnection open(URI target) throws IOException {
    HttpsProxy selector = proxy;
    if (selector == null) {
      selector = HttpsProxy.find(target, environment);
      proxy = selector;
    }
    HttpURLConnection connection = selector == null
        ? (HttpURLConnection) target.toURL().openConnection()
        : selector.open(target);
    if (tls != null && connection instanceof HttpsURLConnection secure) {
      secure.setSSLSocketFactory(tls);
    }
    connection.setConnectTimeout(Math.toIntExact(connectTimeout.toMillis()));
    connection.setReadTimeout(Math.toIntExact(readTimeout.toMillis()));
    return connection;
  }
}
