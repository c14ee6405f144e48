package io.spike.nexus.api.probe;

import io.spike.api.HealthAnswer;
import io.spike.api.Routes;
import io.spike.api.wire.Codecs;
import io.spike.nexus.cluster.Health;
import io.spike.nexus.cluster.NodeState;
import io.spike.nexus.metrics.Metrics;
import java.nio.ByteBuffer;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http.HttpStatus;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;
import org.jspecify.annotations.Nullable;

/**
 * The plain HTTP port, for unauthenticated probes: {@code /health} as on the main port, {@code /ready} (200 or 503),
 * and {@code /metrics} in Prometheus format. All three return 503 while the node starts or stops.
 */
public final class ProbeHandler extends Handler.Abstract.NonBlocking {

  /** 200 if the node is serving, otherwise 503. */
  private static final String READY = "/ready";
  private static final String METRICS = "/metrics";
  private static final int MAX_QUEUED_SCRAPES = 32;

  private record Running(NodeState node, Metrics metrics) {}

  /** A scrape reads the store and the file system. If they hang, the probes must still get responses. */
  private final Executor scrapes = new ThreadPoolExecutor(0, 1, 1, TimeUnit.SECONDS,
      new ArrayBlockingQueue<>(MAX_QUEUED_SCRAPES), Thread.ofPlatform().daemon().name("metrics").factory());
  private volatile @Nullable Running running;

  /** Reports on {@code node} until the result is closed. */
  public AutoCloseable attach(NodeState node, Metrics metrics) {
    running = new Running(node, metrics);
    return () -> running = null;
  }

  @Override
  public boolean handle(Request request, Response response, Callback callback) {
    if (!(running instanceof Running(NodeState node, Metrics metrics))) {
      Response.writeError(request, response, callback, HttpStatus.SERVICE_UNAVAILABLE_503);
      return true;
    }
    boolean get = "GET".equals(request.getMethod()) || "HEAD".equals(request.getMethod());
    String path = String.valueOf(request.getHttpURI().getPath());
    int status = switch (path) {
      case Routes.HEALTH -> Health.httpStatus(node);
      case METRICS -> HttpStatus.OK_200;
      case READY -> node.isServing() ? HttpStatus.OK_200 : HttpStatus.SERVICE_UNAVAILABLE_503;
      default -> HttpStatus.NOT_FOUND_404;
    };
    if (!get || status == HttpStatus.NOT_FOUND_404) {
      Response.writeError(request, response, callback, get ? status : HttpStatus.METHOD_NOT_ALLOWED_405);
      return true;
    }
    response.setStatus(status);
    if (!path.equals(METRICS)) {
      send(response, "application/json", Codecs.of(HealthAnswer.class).encode(Health.response(node)), callback);
      return true;
    }
    try {
      scrapes.execute(() -> scrape(metrics, response, callback));
    } catch (RejectedExecutionException _) {
      Response.writeError(request, response, callback, HttpStatus.SERVICE_UNAVAILABLE_503);
    }
    return true;
  }

  private static void scrape(Metrics metrics, Response response, Callback callback) {
    try {
      send(response, Metrics.CONTENT_TYPE, metrics.scrape(), callback);
    } catch (RuntimeException e) {
      callback.failed(e);
    }
  }

  private static void send(Response response, String contentType, byte[] body, Callback callback) {
    response.getHeaders().put(HttpHeader.CONTENT_TYPE, contentType).put(HttpHeader.CACHE_CONTROL, "no-store");
    response.write(true, ByteBuffer.wrap(body), callback);
  }
}
