package io.spike.keeper;

import io.spike.api.Routes;
import io.spike.api.wire.AuditStream;
import io.spike.identity.SvidSource;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http.HttpStatus;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;

/**
 * {@code GET /health} for probes: 200 as long as the Keeper answers, and whether it holds a shard. {@code GET /ready} is 503
 * unless it holds the current shard; the mTLS port serves regardless, so that it can be given one. {@code GET /metrics} tells when
 * its identity ends and what its audit stream leaves out, as Prometheus reads it.
 */
final class KeeperHealth extends Handler.Abstract.NonBlocking {

  private static final String METRICS = "/metrics";
  private static final String READY = "/ready";

  private final HeldShards shards;
  private final SvidSource identity;
  private final AuditStream told;

  KeeperHealth(HeldShards shards, SvidSource identity, AuditStream told) {
    this.shards = shards;
    this.identity = identity;
    this.told = told;
  }

  @Override
  public boolean handle(Request request, Response response, Callback callback) {
    String path = request.getHttpURI().getPath();
    boolean metrics = METRICS.equals(path);
    if (!metrics && !Routes.HEALTH.equals(path) && !READY.equals(path)) {
      Response.writeError(request, response, callback, HttpStatus.NOT_FOUND_404);
      return true;
    }
    if (!"GET".equals(request.getMethod()) && !"HEAD".equals(request.getMethod())) {
      Response.writeError(request, response, callback, HttpStatus.METHOD_NOT_ALLOWED_405);
      return true;
    }
    if (READY.equals(path) && !shards.isCurrent()) {
      response.setStatus(HttpStatus.SERVICE_UNAVAILABLE_503);
    }
    String body = metrics ? metrics() : "{\"state\":\"" + shards.state().wire() + "\"}";
    response.getHeaders().put(HttpHeader.CONTENT_TYPE, metrics ? "text/plain; version=0.0.4" : "application/json")
        .put(HttpHeader.CACHE_CONTROL, "no-store");
    response.write(true, ByteBuffer.wrap(body.getBytes(StandardCharsets.US_ASCII)), callback);
    return true;
  }

  private String metrics() {
    return """
        # HELP spike_svid_expiry_seconds When this Keeper's identity ends, seconds since 1970; it is renewed at half its life.
        # TYPE spike_svid_expiry_seconds gauge
        spike_svid_expiry_seconds %d
        # HELP spike_audit_stream_dropped_total Requests that the audit stream leaves out, since it was not read quickly enough.
        # TYPE spike_audit_stream_dropped_total counter
        spike_audit_stream_dropped_total %d
        """
        .formatted(TimeUnit.MILLISECONDS.toSeconds(identity.current().chain().getFirst().getNotAfter().getTime()),
            told.dropped());
  }
}
