package io.spike.store.crypto;

/** A key was used after it had been wiped, as happens to requests in flight when a node or a tenant is sealed. */
public final class SecretWipedException extends IllegalStateException {

  SecretWipedException(String message) {
    super(message);
  }
}
