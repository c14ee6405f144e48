package io.spike.rotator;

import io.prometheus.metrics.expositionformats.PrometheusTextFormatWriter;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.function.BooleanSupplier;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http.HttpStatus;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;

/** Serves {@code /health}, {@code /ready} and {@code /metrics}. */
final class Probes extends Handler.Abstract.NonBlocking {

  private final BooleanSupplier isReady;
  private final RotatorMetrics metrics;

  Probes(BooleanSupplier isReady, RotatorMetrics metrics) {
    this.isReady = isReady;
    this.metrics = metrics;
  }

  @Override
  public boolean handle(Request request, Response response, Callback callback) throws IOException {
    String path = request.getHttpURI().getPath();
    response.setStatus(switch (path) {
      case "/health", "/metrics" -> HttpStatus.OK_200;
      case "/ready" -> isReady.getAsBoolean() ? HttpStatus.OK_200 : HttpStatus.SERVICE_UNAVAILABLE_503;
      default -> HttpStatus.NOT_FOUND_404;
    });
    response.getHeaders().put(HttpHeader.CONTENT_TYPE, PrometheusTextFormatWriter.CONTENT_TYPE);
    response.write(true, ByteBuffer.wrap(path.equals("/metrics") ? metrics.scrape() : new byte[0]), callback);
    return true;
  }
}
