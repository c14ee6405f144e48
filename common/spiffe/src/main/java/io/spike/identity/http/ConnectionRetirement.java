package io.spike.identity.http;

import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http2.HTTP2Connection;
import org.eclipse.jetty.http2.frames.GoAwayFrame;
import org.eclipse.jetty.io.Connection;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.server.ConnectionMetaData;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;
import org.eclipse.jetty.util.thread.Scheduler;

/**
 * Closes connections before their certificates expire, without losing requests. A connection may serve for half of the
 * lifetime that either side's certificate had left when it was opened, and never longer than the server's maximum.
 *
 * <p>HTTP/1.1 can only close safely with a response: once the time is up, the next response has {@code Connection:
 * close}, and the connection may stay idle for as long again. HTTP/2 has GOAWAY, which is always safe, so a timer sends
 * it. Anything that a client delays beyond that is rejected by the per-request check.
 */
final class ConnectionRetirement extends Handler.Wrapper implements Connection.Listener {

  private static final String NOT_AFTER = "io.spike.identity.http.notAfter";
  private static final String RETIRED = "io.spike.identity.http.retired";
  private static final long JITTER_DIVISOR = 4;
  private static final long MIN_IDLE_MILLIS = 1_000;
  private static final long DRAIN_MILLIS = 2_000;

  private final long maxAgeMillis;
  private final long maxIdleMillis;
  private final Map<Connection, Scheduler.Task> goAways = new ConcurrentHashMap<>();

  ConnectionRetirement(Duration maxAge, Duration maxIdle) {
    this.maxAgeMillis = maxAge.toMillis();
    this.maxIdleMillis = maxIdle.toMillis();
  }

  @Override
  public void onClosed(Connection connection) {
    Scheduler.Task goAway = goAways.remove(connection);
    if (goAway != null) {
      goAway.cancel();
    }
  }

  // Not done when the connection opens: the peer's certificate has not arrived when the protocol is chosen.
  @Override
  public boolean handle(Request request, Response response, Callback callback) throws Exception {
    SSLSession session = MtlsRequest.sessionOf(request);
    Connection connection = request.getConnectionMetaData().getConnection();
    if (session == null) {
      return super.handle(request, response, callback);
    }
    long notAfter = notAfter(request.getConnectionMetaData(), session);
    if (connection instanceof HTTP2Connection http2) {
      if (connection.getEndPoint().isOpen() && !http2.getSession().isClosed()) {
        goAways.computeIfAbsent(http2, unused -> goAwayLater(http2, notAfter));
      }
    } else {
      closeWhenDue(connection.getEndPoint(), notAfter, request, response);
    }
    return super.handle(request, response, callback);
  }

  void retireNow(Request request, Response response) {
    ConnectionMetaData connection = request.getConnectionMetaData();
    if (!(connection.getConnection() instanceof HTTP2Connection http2)) {
      response.getHeaders().put(HttpHeader.CONNECTION, "close");
    } else if (connection.setAttribute(RETIRED, true) == null) {
      // After the response, because some clients fail all open requests when GOAWAY arrives.
      Request.addCompletionListener(request, unused -> {
        Scheduler.Task scheduled = goAways.get(http2);
        if (scheduled != null && scheduled.cancel()) {
          goAway(http2);
        }
      });
    }
  }

  private Scheduler.Task goAwayLater(HTTP2Connection connection, long notAfter) {
    long age = System.currentTimeMillis() - connection.getEndPoint().getCreatedTimeStamp();
    long delay = Math.max(1, retirementAgeMillis(connection.getEndPoint(), notAfter) - age);
    return getServer().getScheduler().schedule(() -> goAway(connection), delay, TimeUnit.MILLISECONDS);
  }

  // Two-step GOAWAY (RFC 9113 section 6.8). Jetty's shutdown does both steps at once when no stream is open, so a
  // request in flight would get neither a response nor a signal to retry.
  private void goAway(HTTP2Connection connection) {
    connection.getSession().frames(null, List.of(GoAwayFrame.GRACEFUL), Callback.NOOP);
    goAways.put(connection, getServer().getScheduler().schedule(() -> {
      goAways.remove(connection);
      connection.getSession().shutdown();
    }, DRAIN_MILLIS, TimeUnit.MILLISECONDS));
  }

  private void closeWhenDue(EndPoint endPoint, long notAfter, Request request, Response response) {
    long due = retirementAgeMillis(endPoint, notAfter);
    if (System.currentTimeMillis() - endPoint.getCreatedTimeStamp() > due) {
      response.getHeaders().put(HttpHeader.CONNECTION, "close");
    } else if (due < maxIdleMillis) {
      // The short idle timeout applies only between requests; a response may take longer.
      endPoint.setIdleTimeout(maxIdleMillis);
      Request.addCompletionListener(request, unused -> endPoint.setIdleTimeout(Math.max(due, MIN_IDLE_MILLIS)));
    }
  }

  /** The age at which this connection should end. */
  private long retirementAgeMillis(EndPoint endPoint, long notAfter) {
    long allowed = Math.clamp((notAfter - endPoint.getCreatedTimeStamp()) / 2, 1, maxAgeMillis);
    return allowed - jitter(endPoint, allowed);
  }

  // Jitter, constant per connection, so that connections opened together do not all close together.
  private static long jitter(EndPoint endPoint, long allowed) {
    return Math.floorMod(System.identityHashCode(endPoint) * 0x9E3779B97F4A7C15L,
        Math.max(1, allowed / JITTER_DIVISOR));
  }

  // Not cached in the session: that would make the JDK send another session ticket.
  private static long notAfter(ConnectionMetaData connection, SSLSession session) {
    if (connection.getAttribute(NOT_AFTER) instanceof Long known) {
      return known;
    }
    long notAfter = leafExpiryMillis(session.getLocalCertificates());
    try {
      notAfter = Math.min(notAfter, leafExpiryMillis(session.getPeerCertificates()));
    } catch (SSLPeerUnverifiedException ignored) {
      // No client certificate: each request is authenticated separately, and a handshake costs more than most requests.
    }
    connection.setAttribute(NOT_AFTER, notAfter);
    return notAfter;
  }

  private static long leafExpiryMillis(Certificate[] chain) {
    return chain != null && chain.length > 0 && chain[0] instanceof X509Certificate leaf
        ? leaf.getNotAfter().getTime()
        : Long.MAX_VALUE;
  }
}
