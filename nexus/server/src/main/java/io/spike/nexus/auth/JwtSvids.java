package io.spike.nexus.auth;

import io.spike.api.ErrorCode;
import io.spike.api.Reason;
import io.spike.identity.PeerRefusedException;
import io.spike.identity.SvidSource;
import io.spike.nexus.access.Credential;
import io.spike.nexus.call.Failure;
import java.io.IOException;

/**
 * Authenticates JWT-SVIDs of one audience, for the secrets of one tenant. Disabled unless both are set. Thread-safe.
 *
 * @param source its Workload API validates them
 * @param audience empty if disabled
 * @param tenant the tenant to which these callers are restricted
 */
public record JwtSvids(SvidSource source, String audience, String tenant) {

  public boolean isEnabled() {
    return !audience.isEmpty();
  }

  /** Whether a JWT claims to be a JWT-SVID. */
  public static boolean isJwtSvid(String jwt) {
    return UnverifiedJwt.subject(jwt).filter(subject -> subject.startsWith("spiffe://")).isPresent();
  }

  /** Validates a JWT-SVID. May block. */
  public Credential verify(String svid) throws Failure {
    if (!isEnabled()) {
      throw Failure.of(ErrorCode.ACCESS_UNAUTHORIZED, "JWT login is not enabled: to accept JWT-SVIDs, an operator "
          + "must set SPIKE_NEXUS_JWT_AUDIENCE and SPIKE_NEXUS_JWT_TENANT");
    }
    try {
      return new Credential(source.jwtPeer(svid, audience), Credential.Method.JWT_SVID, tenant, null);
    } catch (PeerRefusedException e) {
      throw Failure.badRequest("error validating token: " + e.getMessage());
    } catch (IOException _) {
      throw Failure.notReady(Reason.TIMEOUT, "cannot validate the JWT: the Workload API is not responding");
    }
  }
}
