package io.spike.chaos.history;

/** The API that a request uses. */
public enum Api {
  NATIVE, VAULT
}
