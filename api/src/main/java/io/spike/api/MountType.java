package io.spike.api;

import java.util.Arrays;
import java.util.Locale;

/** The secrets engine that Vault's clients find at a mount alias. */
public enum MountType {
  /** KV version 2. */
  KV2,
  /** KV version 1. */
  KV1,
  /** Transit, with key names of its own. */
  TRANSIT;

  /** The string used in requests and responses. */
  public String wire() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** Throws {@link IllegalArgumentException} for an unknown word. */
  public static MountType fromWire(String word) {
    return Arrays.stream(values()).filter(type -> type.wire().equals(word)).findFirst()
        .orElseThrow(() -> new IllegalArgumentException("type must be kv2, kv1 or transit"));
  }
}
