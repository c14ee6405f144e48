package io.spike.nexus.token;

import io.spike.api.ErrorCode;
import io.spike.identity.PeerRefusedException;
import io.spike.identity.SpiffeId;
import io.spike.identity.SvidSource;
import io.spike.nexus.call.Failure;
import java.io.IOException;

/**
 * Authenticates JWT-SVIDs of one audience, for the secrets of one tenant. Disabled unless both are set. Thread-safe.
 *
 * @param source its Workload API validates them
 * @param audience empty if disabled
 * @param tenant the tenant to which these callers are confined
 */
public record JwtAuthenticator(SvidSource source, String audience, String tenant) {

  public boolean isOpen() {
    return !audience.isEmpty();
  }

  /** Validates a JWT-SVID and returns its SPIFFE ID. May block. */
  public SpiffeId verify(String svid) throws Failure {
    if (!isOpen()) {
      throw Failure.of(ErrorCode.ACCESS_UNAUTHORIZED, "JWT login is not enabled");
    }
    try {
      return source.jwtPeer(svid, audience);
    } catch (PeerRefusedException e) {
      throw Failure.badRequest("error validating token: " + e.getMessage());
    } catch (IOException _) {
      throw Failure.notReady(io.spike.api.Reason.TIMEOUT,
          "cannot validate the JWT: the Workload API is not responding");
    }
  }
}
