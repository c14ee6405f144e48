package io.spike.sync;

import io.spike.api.ErrorCode;
import io.spike.api.Position;
import io.spike.api.ReadMetadataResponse;
import io.spike.api.ReadTypedRequest;
import io.spike.api.ReadTypedResponse;
import io.spike.api.endpoint.SecretEndpoints;
import io.spike.client.SpikeClient;
import io.spike.client.SpikeException;
import org.jspecify.annotations.Nullable;

/**
 * Linearizable reads of the SPIKE secrets that are synced to Kubernetes. Every failed request throws
 * {@link SpikeException}.
 */
final class SourceReader {

  private final SpikeClient spike;
  private final SyncMetrics metrics;
  private volatile boolean isRehearsal;

  SourceReader(SpikeClient spike, SyncMetrics metrics) {
    this.spike = spike;
    this.metrics = metrics;
  }

  /** A deleted secret keeps its metadata, so 404 is no evidence of a deletion: the store may be new, or only partly restored. */
  Source describe(String path) {
    try {
      ReadMetadataResponse metadata = spike.readMetadata(path);
      isRehearsal = metadata.rehearsal();
      if (!metadata.rehearsal()) {
        return new Source(metadata.secret(), metadata.newestVersion(), metadata.clusterId());
      }
    } catch (SpikeException e) {
      // This is how a rehearsal stops a controller of any version, if it has the chart's SPIFFE ID.
      if (e.code() != ErrorCode.ENTITY_EXISTS) {
        throw e;
      }
      isRehearsal = true;
    }
    throw new SyncException(SyncException.Reason.REHEARSAL,
        "SPIKE was restored as a rehearsal, so no Secret is changed");
  }

  /** Whether the last description came from a rehearsal. */
  boolean isRehearsal() {
    return isRehearsal;
  }

  /** Whether the store is a restored copy, whose original may still be running. Call it after a successful read. */
  boolean isRestored() {
    Position position = spike.position();
    return position == null || position.epoch() > 1;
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
