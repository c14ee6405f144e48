package io.spike.nexus.http;

import io.spike.identity.PeerRefusedException;
import io.spike.nexus.access.Credential;
import io.spike.nexus.access.Operation;
import java.util.Optional;

/** Authenticates the requests of every {@linkplain Api#acceptsTokens() API that accepts tokens}. May block. */
@FunctionalInterface
public interface Authenticator {

  /** Accepts only client certificates. */
  Authenticator CERTIFICATES = (request, _) -> Credential.certificate(request.peer());

  /** Any exception ends the request; a {@link RejectedCredentialException} is recorded as a denial. */
  Credential authenticate(HttpRequest request, Operation operation) throws Exception;

  /** The client certificate; empty if there is no valid one. */
  static Optional<Credential> certificate(HttpRequest request) {
    try {
      return Optional.of(Credential.certificate(request.peer()));
    } catch (PeerRefusedException _) {
      return Optional.empty();
    }
  }
}
