package io.spike.nexus.api.vault;

import io.spike.api.ErrorCode;
import io.spike.api.Position;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Failure;
import io.spike.nexus.cluster.NodeState;
import io.spike.nexus.http.HttpResponse;
import io.spike.nexus.http.Route;
import io.spike.store.crypto.Crypto;
import io.spike.store.log.LogPosition;
import java.util.Optional;

/**
 * Implements Vault's {@code X-Vault-Index} header: the log position that clients receive with each response and send
 * back to read at least that state. Reads are always current, so a later position came from another cluster, or from
 * this one before it lost data. That yields 412, which clients retry; never 404, on which some clients delete their
 * copy.
 */
record VaultIndexCheck(NodeState node) {

  static final String HEADER = "X-Vault-Index";

  /** Reads something and renders it. */
  @FunctionalInterface
  interface ReadHandler {
    HttpResponse handle(Call call, VaultRequest request) throws Exception;
  }

  /** Wraps a read so that it fails if the client has seen a later position than this node's. */
  Route.Handler<VaultRequest> requireIndexReached(ReadHandler read) {
    return (call, request) -> {
      HttpResponse response;
      try {
        response = read.handle(call, request);
      } catch (Failure e) {
        throw e.code() == ErrorCode.API_NOT_FOUND && isAheadOfNode(request) ? VaultFailures.INDEX_NOT_REACHED : e;
      }
      if (isAheadOfNode(request)) {
        Crypto.wipe(response.body());
        throw VaultFailures.INDEX_NOT_REACHED;
      }
      return response;
    };
  }

  private boolean isAheadOfNode(VaultRequest request) {
    LogPosition current = node.logState().position();
    return requestedPosition(request)
        .filter(seen -> seen.epoch() != current.clusterEpoch() || seen.sequence() > current.sequence())
        .isPresent();
  }

  /** A client migrated from Vault may still send Vault's index, which is ignored. */
  private static Optional<Position> requestedPosition(VaultRequest request) {
    try {
      return request.http().header(HEADER).map(Position::parse);
    } catch (IllegalArgumentException _) {
      return Optional.empty();
    }
  }
}
