package io.spike.nexus.api.vault;

import io.spike.identity.PeerRefusedException;
import io.spike.identity.SpiffeId;
import io.spike.nexus.call.Failure;
import io.spike.nexus.http.HttpRequest;
import io.spike.nexus.http.RejectedCredentialException;
import io.spike.nexus.token.JwtAuthenticator;
import io.spike.nexus.token.Token;
import io.spike.nexus.token.Tokens;
import java.util.Optional;
import java.util.Set;

/** Authenticates a request by the first credential present: a token, a JWT-SVID or the client certificate. */
record Credentials(Tokens tokens, JwtAuthenticator authenticator, VerifiedJwts verified) {

  /** The identity of an unauthenticated caller on a route that needs no authentication. */
  private static final SpiffeId NOBODY = new SpiffeId("nobody.invalid", "/without/certificate");
  private static final String BEARER = "Bearer ";
  private static final Set<String> READS = Set.of("GET", "LIST", "SCAN");

  /** The token or JWT-SVID that was sent. */
  static Optional<String> sent(HttpRequest request) {
    return request.header("X-Vault-Token").map(String::strip).filter(text -> !text.isEmpty())
        .or(() -> request.header("Authorization")
            .filter(text -> text.regionMatches(true, 0, BEARER, 0, BEARER.length()))
            .map(text -> text.substring(BEARER.length()).strip()).filter(text -> !text.isEmpty()));
  }

  /** The tenant to which the credential confines the caller; empty for none. */
  String confinedTo(HttpRequest request) {
    Optional<String> sent = sent(request);
    return sent.isEmpty()
        ? ""
        : Tokens.isOne(sent.get()) ? tokens.read(sent.get()).map(Token::tenant).orElse("") : authenticator.tenant();
  }

  SpiffeId caller(HttpRequest request) throws Exception {
    Optional<String> sent = sent(request);
    if (sent.isEmpty()) {
      return certified(request).orElseThrow(() -> VaultFailures.NO_CREDENTIALS);
    }
    Optional<SpiffeId> id = Tokens.isOne(sent.get()) ? byToken(request, sent.get()) : byJwt(sent.get());
    if (id.isPresent()) {
      return id.get();
    }
    // Without any identity there is no record: unauthenticated clients must not be able to grow the log.
    throw RejectedCredentialException.invalid(certified(request).orElseThrow(() -> Failure.INVALID_TOKEN),
        "the token is not valid");
  }

  /** Empty if this cluster did not issue the token. */
  private Optional<SpiffeId> byToken(HttpRequest request, String text) throws Exception {
    // A read catches this node up anyway, and Index rechecks the token afterwards. Before rejecting, find() catches up
    // on renewals.
    Optional<Token> here = READS.contains(request.method()) ? tokens.findHere(text) : Optional.empty();
    Optional<Token> valid = here.isPresent() ? here : tokens.find(text);
    if (valid.isEmpty()) {
      Optional<Token> issued = tokens.read(text);
      if (issued.isPresent()) {
        throw RejectedCredentialException.invalid(issued.get().id(), tokens.whyInvalid(text));
      }
    }
    return valid.map(Token::id);
  }

  private Optional<SpiffeId> byJwt(String svid) throws Failure {
    Optional<SpiffeId> known = verified.find(svid);
    if (known.isPresent()) {
      return known;
    }
    try {
      SpiffeId id = authenticator.verify(svid);
      verified.add(svid, id);
      return Optional.of(id);
    } catch (Failure e) {
      if (e.reason() != null) {
        throw e;
      }
      return Optional.empty();
    }
  }

  /** The caller of a route that needs no authentication. */
  static SpiffeId anybody(HttpRequest request) {
    return certified(request).orElse(NOBODY);
  }

  static Optional<SpiffeId> certified(HttpRequest request) {
    try {
      return Optional.of(request.peer());
    } catch (PeerRefusedException _) {
      return Optional.empty();
    }
  }
}
