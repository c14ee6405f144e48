package io.spike.nexus.issuer;

import com.nimbusds.jose.jwk.JWK;
import io.spike.nexus.call.Failure;
import java.util.List;

/** An issuer's signing keys. May block, and throws a 503 {@link Failure} while they are unavailable. Thread-safe. */
@FunctionalInterface
interface KeySource {

  List<JWK> currentKeys() throws Failure;

  /** The keys to try for a JWT that none of the current keys signed, because the issuer may have rotated them. */
  default List<JWK> refetchKeys() throws Failure {
    return List.of();
  }

  /** Whether the keys change only when an administrator replaces them. */
  default boolean isStatic() {
    return true;
  }
}
