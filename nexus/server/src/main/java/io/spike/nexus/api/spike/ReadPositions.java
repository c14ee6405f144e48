package io.spike.nexus.api.spike;

import io.spike.api.CacheWatchRequest;
import io.spike.api.Position;
import io.spike.nexus.call.Failure;
import io.spike.nexus.secret.SecretPaths;
import java.util.HashMap;
import java.util.Map;

/** Parses the secrets that a client holds, each with the position at which it read them. */
final class ReadPositions {

  private ReadPositions() {}

  static Map<String, Position> parse(Map<String, String> secrets) throws Failure {
    if (secrets.isEmpty() || secrets.size() > CacheWatchRequest.MAX_SECRETS) {
      throw Failure.badRequest("secrets must have 1 to " + CacheWatchRequest.MAX_SECRETS + " paths");
    }
    Map<String, Position> positions = new HashMap<>();
    for (Map.Entry<String, String> secret : secrets.entrySet()) {
      String error = SecretPaths.validationError(secret.getKey());
      if (error != null) {
        throw Failure.badRequest(error);
      }
      try {
        positions.put(secret.getKey(), Position.parse(secret.getValue()));
      } catch (IllegalArgumentException _) {
        throw Failure.badRequest("each value in secrets must be a position such as 1.42");
      }
    }
    return positions;
  }
}
