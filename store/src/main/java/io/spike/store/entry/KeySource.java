package io.spike.store.entry;

/** The source of the root key that unsealed the store. Codes are part of the storage format and never reused. */
public enum KeySource {
  /** Shards from the Keepers, the servers that each hold one Shamir shard of the root key. */
  KEEPERS(1),
  /** Recovery shards that operators kept. */
  RECOVERY_SHARDS(2);

  private final int code;

  KeySource(int code) {
    this.code = code;
  }

  /** The stored code, 1 to 255. */
  public int code() {
    return code;
  }

  /** The source of a stored code; throws {@link IllegalArgumentException} for an unknown one. */
  public static KeySource of(int code) {
    return switch (code) {
      case 1 -> KEEPERS;
      case 2 -> RECOVERY_SHARDS;
      default -> throw new IllegalArgumentException("key source " + code + " is unknown");
    };
  }
}
