package io.spike.dev;

import io.spike.api.HealthAnswer;
import io.spike.api.Routes;
import io.spike.api.wire.BadMessageException;
import io.spike.api.wire.Codecs;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import org.jspecify.annotations.Nullable;

/** Queries the plain-HTTP health endpoint of a Nexus (secret store) node. Stateless. */
final class HealthProbe {

  private static final int TIMEOUT_MILLIS = 1000;

  /**
   * A node's health response.
   *
   * @param status 200 leader, 429 serving follower, 501 not initialized, 503 sealed or without a leader
   */
  record Health(int status, HealthAnswer response) {

    /** Whether the node serves requests, as leader or follower. */
    boolean isServing() {
      return isLeader() || status == 429;
    }

    /** Whether a write to this node would succeed now. */
    boolean isLeader() {
      return status == 200;
    }
  }

  private HealthProbe() {}

  /** Queries the health endpoint on {@code port}; null if it does not respond. */
  static @Nullable Health fetch(int port) {
    HttpURLConnection connection = null;
    try {
      URI uri = URI.create("http://127.0.0.1:" + port + Routes.HEALTH);
      connection = (HttpURLConnection) uri.toURL().openConnection(Proxy.NO_PROXY);
      // A keep-alive connection would delay a node's shutdown.
      connection.setRequestProperty("Connection", "close");
      connection.setConnectTimeout(TIMEOUT_MILLIS);
      connection.setReadTimeout(TIMEOUT_MILLIS);
      int status = connection.getResponseCode();
      try (InputStream body = status < 400 ? connection.getInputStream() : connection.getErrorStream()) {
        return body == null ? null : new Health(status, Codecs.of(HealthAnswer.class).decode(body.readAllBytes()));
      }
    } catch (IOException | BadMessageException _) {
      return null;
    } finally {
      if (connection != null)
        connection.disconnect();
    }
  }
}
