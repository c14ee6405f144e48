package io.spike.chaos.history;

/** The API that a fault test's request uses: SPIKE's own, or its Vault-compatible one. */
public enum Api {
  NATIVE, VAULT
}
