package io.spike.nexus.auth;

import io.spike.identity.SpiffeId;
import io.spike.nexus.access.Credential;
import io.spike.nexus.access.DenialReason;
import io.spike.nexus.access.Operation;
import io.spike.nexus.access.TenantClosedException;
import io.spike.nexus.call.Failure;
import io.spike.nexus.http.Authenticator;
import io.spike.nexus.http.HttpRequest;
import io.spike.nexus.http.RejectedCredentialException;
import io.spike.nexus.token.Token;
import io.spike.nexus.token.Tokens;
import java.time.InstantSource;
import java.util.Optional;
import java.util.Set;

/** Authenticates a request by the first credential present: a token, a JWT-SVID or the client certificate. Thread-safe. */
public final class AuthenticatorChain implements Authenticator {

  private static final String BEARER = "Bearer ";
  private static final Set<String> READ_METHODS = Set.of("GET", "LIST", "SCAN");

  private final Tokens tokens;
  private final JwtSvids svids;
  private final VerifiedJwtCache verifiedJwtCache;

  public AuthenticatorChain(Tokens tokens, JwtSvids svids, InstantSource clock) {
    this.tokens = tokens;
    this.svids = svids;
    this.verifiedJwtCache = new VerifiedJwtCache(clock);
  }

  /** The token or JWT-SVID that was sent. */
  public static Optional<String> bearerToken(HttpRequest request) {
    return request.header("X-Vault-Token").map(String::strip).filter(text -> !text.isEmpty())
        .or(() -> request.header("Authorization")
            .filter(text -> text.regionMatches(true, 0, BEARER, 0, BEARER.length()))
            .map(text -> text.substring(BEARER.length()).strip()).filter(text -> !text.isEmpty()));
  }

  /** The tenant to which the credential would restrict the caller; empty for none. Validates nothing and never blocks. */
  public String restrictedTenant(HttpRequest request) {
    return bearerToken(request)
        .map(text -> Tokens.isToken(text) ? tokens.parse(text).map(Token::tenant).orElse("") : svids.tenant())
        .orElse("");
  }

  @Override
  public Credential authenticate(HttpRequest request, Operation operation) throws Exception {
    Optional<String> bearer = bearerToken(request);
    if (bearer.isEmpty()) {
      return Authenticator.certificate(request).orElseThrow(() -> Failure.NO_CREDENTIALS);
    }
    Optional<Credential> credential = Tokens.isToken(bearer.get())
        ? authenticateToken(bearer.get(), checksTokenAgain(request, operation))
        : authenticateJwtSvid(bearer.get());
    if (credential.isPresent()) {
      // A put's precondition covers the token's revocation, but not its groups.
      if (operation == Operation.SECRET_PUT && !credential.get().groups().get().isEmpty()) {
        tokens.catchUp();
      }
      return credential.get();
    }
    // Without any identity there is no audit record: unauthenticated clients must not be able to grow the log.
    throw RejectedCredentialException.invalidToken(
        Authenticator.certificate(request).orElseThrow(() -> Failure.INVALID_TOKEN), DenialReason.TOKEN_INVALID.code());
  }

  /** Whether the operation notices a revocation by itself: a read after it has caught up, a put through its precondition. */
  private static boolean checksTokenAgain(HttpRequest request, Operation operation) {
    return operation != Operation.CAPABILITIES_READ
        && (READ_METHODS.contains(request.method()) || operation.maySkipResponse()
            || operation == Operation.SECRET_PUT);
  }

  /** Empty if this cluster did not issue the token. */
  private Optional<Credential> authenticateToken(String text, boolean isCheckedAgain) throws Exception {
    tokens.catchUpWithKeyOf(text);
    Optional<Credential> token = tokens.credential(text);
    if (token.isEmpty()) {
      return token;
    }
    // Before a rejection, catch up on renewals.
    if (!isCheckedAgain || invalidReason(token.get()).isPresent()) {
      tokens.catchUp();
      Optional<String> reason = invalidReason(token.get());
      if (reason.isPresent()) {
        throw RejectedCredentialException.invalidToken(token.get(), reason.get());
      }
    }
    return token;
  }

  private static Optional<String> invalidReason(Credential token) {
    try {
      return token.validity().invalidReason();
    } catch (TenantClosedException _) {
      // Authorization throws this again, and records the attempt.
      return Optional.empty();
    }
  }

  private Optional<Credential> authenticateJwtSvid(String svid) throws Failure {
    Optional<SpiffeId> known = verifiedJwtCache.find(svid);
    if (known.isPresent()) {
      return Optional.of(new Credential(known.get(), Credential.Method.JWT_SVID, svids.tenant(), null));
    }
    try {
      Credential credential = svids.verify(svid);
      verifiedJwtCache.add(svid, credential.id());
      return Optional.of(credential);
    } catch (Failure e) {
      if (e.reason() != null) {
        throw e;
      }
      return Optional.empty();
    }
  }
}
