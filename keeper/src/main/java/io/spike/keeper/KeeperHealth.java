package io.spike.keeper;

import io.spike.api.Routes;
import io.spike.api.ShardStorage;
import io.spike.api.wire.AuditStream;
import io.spike.api.wire.StandardError;
import io.spike.identity.SvidSource;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.cert.X509Certificate;
import java.time.Duration;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http.HttpStatus;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;
import org.jspecify.annotations.Nullable;

/**
 * The probe routes of a Keeper, the server that holds one shard of the root key. {@code GET /health} always returns 200
 * and reports whether it holds a shard. {@code GET /ready} returns 503 unless it has a usable SVID, holds the current shard and, with a sealer, has saved
 * a shard since it started, which stops a rolling update to a broken sealer at the first Keeper. The mTLS port
 * serves regardless, so that it can receive one. {@code GET /metrics} reports whether the shard is saved, its identity's expiry and dropped audit
 * stream lines in Prometheus format.
 */
final class KeeperHealth extends Handler.Abstract.NonBlocking {

  private static final String METRICS = "/metrics";
  private static final String READY = "/ready";

  private final HeldShards shards;
  private final @Nullable EncryptedShards encrypted;
  private final SvidSource identity;
  private final AuditStream auditStream;

  KeeperHealth(HeldShards shards, @Nullable EncryptedShards encrypted, SvidSource identity, AuditStream auditStream) {
    this.encrypted = encrypted;
    this.shards = shards;
    this.identity = identity;
    this.auditStream = auditStream;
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
    if (READY.equals(path) && !isReady()) {
      response.setStatus(HttpStatus.SERVICE_UNAVAILABLE_503);
    }
    String body = metrics ? metrics() + storageMetrics() : health();
    response.getHeaders().put(HttpHeader.CONTENT_TYPE, metrics ? "text/plain; version=0.0.4" : "application/json")
        .put(HttpHeader.CACHE_CONTROL, "no-store");
    response.write(true, ByteBuffer.wrap(body.getBytes(StandardCharsets.US_ASCII)), callback);
    return true;
  }

  private boolean isReady() {
    return shards.isCurrent() && (encrypted == null || encrypted.hasSaved()) && identity.current().problem().isEmpty();
  }

  private String health() {
    return "{\"state\":\"" + shards.state().wire()
        + (encrypted == null ? "" : "\",\"storage\":\"" + encrypted.report().state().wire()) + "\"}";
  }

  private String storageMetrics() {
    return encrypted == null ? "" : """
        # HELP spike_keeper_shard_saved 1 if this Keeper's current shards are on disk and its sealer has decrypted them.
        # TYPE spike_keeper_shard_saved gauge
        spike_keeper_shard_saved %d
        """.formatted(encrypted.report().state() == ShardStorage.SAVED ? 1 : 0);
  }

  private String metrics() {
    X509Certificate svid = identity.current().chain().getFirst();
    return """
        # HELP spike_svid_expiry_seconds Expiry time of this Keeper's SVID, in Unix seconds. The SVID is renewed at half its lifetime.
        # TYPE spike_svid_expiry_seconds gauge
        spike_svid_expiry_seconds %d
        # HELP spike_svid_lifetime_seconds Total validity period of this Keeper's SVID.
        # TYPE spike_svid_lifetime_seconds gauge
        spike_svid_lifetime_seconds %d
        # HELP spike_log_messages_dropped_total Messages dropped from the operational log because its consumer was too slow.
        # TYPE spike_log_messages_dropped_total counter
        spike_log_messages_dropped_total %d
        # HELP spike_audit_stream_dropped_total Requests dropped from the audit stream because its consumer was too slow.
        # TYPE spike_audit_stream_dropped_total counter
        spike_audit_stream_dropped_total %d
        """
        .formatted(svid.getNotAfter().toInstant().getEpochSecond(),
            Duration.between(svid.getNotBefore().toInstant(), svid.getNotAfter().toInstant()).toSeconds(),
            StandardError.dropped(), auditStream.dropped());
  }
}
