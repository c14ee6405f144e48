package io.spike.sync;

import io.prometheus.metrics.expositionformats.PrometheusTextFormatWriter;
import io.spike.identity.SvidSource;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Set;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http.HttpStatus;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;

/** Serves {@code /health}, {@code /ready} and {@code /metrics} for the controller that syncs secrets to Kubernetes. */
final class Probes extends Handler.Abstract.NonBlocking {

  private static final String READY = "/ready";
  private static final String METRICS = "/metrics";
  private static final Set<String> PATHS = Set.of("/health", READY, METRICS);

  private final Leadership leadership;
  private final SyncMetrics metrics;
  private final SvidSource identity;

  Probes(Leadership leadership, SyncMetrics metrics, SvidSource identity) {
    this.identity = identity;
    this.leadership = leadership;
    this.metrics = metrics;
  }

  @Override
  public boolean handle(Request request, Response response, Callback callback) throws IOException {
    String path = request.getHttpURI().getPath();
    if (!PATHS.contains(path)) {
      Response.writeError(request, response, callback, HttpStatus.NOT_FOUND_404);
    } else if (!"GET".equals(request.getMethod()) && !"HEAD".equals(request.getMethod())) {
      Response.writeError(request, response, callback, HttpStatus.METHOD_NOT_ALLOWED_405);
    } else if (path.equals(METRICS)) {
      write(response, PrometheusTextFormatWriter.CONTENT_TYPE, metrics.scrape(), callback);
    } else {
      boolean started = leadership.isReady();
      boolean ready = started && identity.current().problem().isEmpty();
      response.setStatus(ready || !path.equals(READY) ? HttpStatus.OK_200 : HttpStatus.SERVICE_UNAVAILABLE_503);
      String state = !started ? "starting" : metrics.leader.get() > 0 ? "leader" : "standby";
      write(response, "application/json", ("{\"state\":\"" + state + "\"}").getBytes(StandardCharsets.US_ASCII),
          callback);
    }
    return true;
  }

  private static void write(Response response, String type, byte[] body, Callback callback) {
    response.getHeaders().put(HttpHeader.CONTENT_TYPE, type).put(HttpHeader.CACHE_CONTROL, "no-store");
    response.write(true, ByteBuffer.wrap(body), callback);
  }
}
