package io.spike.chaos.history;

public enum Api {
  NATIVE, VAULT
}
