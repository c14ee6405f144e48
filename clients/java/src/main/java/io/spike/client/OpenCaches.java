package io.spike.client;

import io.spike.api.GetSecretRequest;
import io.spike.api.ImportSecretRequest;
import io.spike.api.PutSecretRequest;
import io.spike.api.RemoveVersionsRequest;
import io.spike.api.SecretVersionsRequest;
import io.spike.api.WriteJsonRequest;
import io.spike.api.WriteMetadataRequest;
import io.spike.api.WriteSecretRequest;
import io.spike.api.WriteTypedRequest;
import io.spike.api.endpoint.AuthEndpoints;
import io.spike.api.endpoint.Endpoint;
import io.spike.api.endpoint.SecretEndpoints;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/** The caches of one client. Passes on what its other calls reveal, without waiting for a watch. Thread-safe. */
final class OpenCaches {

  private final List<CacheEntries> caches = new CopyOnWriteArrayList<>();
  private volatile boolean closed;

  void add(CacheEntries cache) {
    caches.add(cache);
    if (closed)
      cache.close();
  }

  void remove(CacheEntries cache) {
    caches.remove(cache);
  }

  /**
   * Removes the secret that a finished call may have changed, or that the cluster refused.
   *
   * @param failure null if the call succeeded
   */
  void onCall(Endpoint<?, ?> endpoint, Object request, @Nullable SpikeException failure) {
    if (caches.isEmpty())
      return;
    // A batch that is sent by hand may change any secret.
    if (endpoint.equals(AuthEndpoints.LOGOUT) || endpoint.equals(SecretEndpoints.BATCH))
      clear();
    boolean mayHaveWritten = !endpoint.isReadOnly() && (failure == null || failure.outcomeUnknown());
    String path = mayHaveWritten || (failure != null && !failure.isOutage()) ? secretPath(request) : null;
    if (path != null)
      caches.forEach(cache -> cache.invalidate(path));
  }

  /** The secret that a request reads or changes; null for any other request. */
  static @Nullable String secretPath(Object request) {
    return switch (request) {
      case GetSecretRequest get -> get.path();
      case PutSecretRequest put -> put.path();
      case WriteSecretRequest write -> write.path();
      case WriteJsonRequest write -> write.path();
      case WriteTypedRequest write -> write.path();
      case WriteMetadataRequest write -> write.path();
      case SecretVersionsRequest versions -> versions.path();
      case RemoveVersionsRequest versions -> versions.path();
      case ImportSecretRequest version -> version.path();
      default -> null;
    };
  }

  /** For when the client's credential is no longer valid. */
  void clear() {
    caches.forEach(CacheEntries::clear);
  }

  void close() {
    closed = true;
    caches.forEach(CacheEntries::close);
  }
}
