package io.spike.api;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The result of revoking all tokens of an identity.
 *
 * @param revokedUntil the time of the revocation
 * @param otherSubjects the other subjects that the login's account has used, whose tokens are revoked too
 * @param warnings why some tokens of the account may not be covered
 * @param err null on success
 * @param jwtsRefusedUntil JWTs issued up to this time no longer log in; null unless the request refused them
 * @param coversLogins whether the revocation of a SPIFFE ID also ends the tokens that issuers gave it, on every node
 */
@Json
public record RevokeTokensResponse(Instant revokedUntil, @OmitEmpty List<String> otherSubjects,
    @OmitEmpty List<String> warnings, @Nullable ErrorCode err, @OmitEmpty @Nullable Instant jwtsRefusedUntil,
    @OmitEmpty boolean coversLogins) {

  /** The result for a login. */
  public RevokeTokensResponse(Instant revokedUntil, List<String> otherSubjects, List<String> warnings,
      @Nullable ErrorCode err, @Nullable Instant jwtsRefusedUntil) {
    this(revokedUntil, otherSubjects, warnings, err, jwtsRefusedUntil, false);
  }

  /** The result of revoking only tokens. */
  public RevokeTokensResponse(Instant revokedUntil, List<String> otherSubjects, List<String> warnings,
      @Nullable ErrorCode err) {
    this(revokedUntil, otherSubjects, warnings, err, null);
  }
}
