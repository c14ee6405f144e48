package io.spike.sync;

import io.spike.api.ErrorCode;
import io.spike.api.ReadMetadataResponse;
import io.spike.api.ReadTypedRequest;
import io.spike.api.ReadTypedResponse;
import io.spike.api.endpoint.SecretEndpoints;
import io.spike.client.SpikeClient;
import io.spike.client.SpikeException;
import org.jspecify.annotations.Nullable;

/**
 * Linearizable reads of the SPIKE secrets that are synced to Kubernetes. Every failure throws
 * {@link SpikeException}.
 */
final class SourceReader {

  private final SpikeClient spike;
  private final SyncMetrics metrics;

  SourceReader(SpikeClient spike, SyncMetrics metrics) {
    this.spike = spike;
    this.metrics = metrics;
  }

  /** A deleted secret keeps its metadata, so 404 is no evidence of a deletion: the store may be new, or only partly restored. */
  Source describe(String path) {
    ReadMetadataResponse metadata = spike.readMetadata(path);
    return new Source(metadata.secret(), metadata.newestVersion(), metadata.clusterId());
  }

  /** Null if the secret is outside its validity period by the store's clock. The caller closes the result. */
  @Nullable
  ReadTypedResponse read(String path) {
    try {
      ReadTypedResponse response = spike.call(SecretEndpoints.READ_TYPED, new ReadTypedRequest(path, false));
      metrics.valueReads.inc();
      return response;
    } catch (SpikeException e) {
      if (e.code() == ErrorCode.SECRET_EXPIRED || e.code() == ErrorCode.SECRET_NOT_YET_VALID) {
        return null;
      }
      throw e;
    }
  }

  /** Whether the store confirms that the secret is outside its validity period. */
  boolean isOutsideValidityPeriod(String path) {
    try (ReadTypedResponse response = read(path)) {
      return response == null;
    }
  }
}
