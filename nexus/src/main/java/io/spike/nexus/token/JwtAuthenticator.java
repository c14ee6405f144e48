package io.spike.nexus.token;

import io.spike.api.ErrorCode;
import io.spike.identity.PeerRefusedException;
import io.spike.identity.SpiffeId;
import io.spike.identity.SvidSource;
import io.spike.nexus.call.Failure;
import java.io.IOException;

/**
 * Lets callers in by a JWT-SVID: of one audience, to the secrets of one tenant. Closed unless both are set. Thread-safe.
 *
 * @param source whose Workload API judges them
 * @param audience empty while the door is closed
 * @param tenant whose secrets alone they get
 */
public record JwtAuthenticator(SvidSource source, String audience, String tenant) {

  /** Whether anybody can come in. */
  public boolean isOpen() {
    return !audience.isEmpty();
  }

  /** Who a JWT-SVID says it is, verified now. May block. */
  public SpiffeId verify(String svid) throws Failure {
    if (!isOpen()) {
      throw Failure.of(ErrorCode.ACCESS_UNAUTHORIZED, "logins by JWT are off here");
    }
    try {
      return source.jwtPeer(svid, audience);
    } catch (PeerRefusedException e) {
      throw Failure.badRequest("error validating token: " + e.getMessage());
    } catch (IOException _) {
      throw Failure.notReady(io.spike.api.Reason.TIMEOUT, "the Workload API, which judges tokens, does not answer");
    }
  }
}
