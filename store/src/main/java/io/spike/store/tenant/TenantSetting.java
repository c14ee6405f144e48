package io.spike.store.tenant;

/**
 * Tenant settings. Each is a non-negative integer, 0 if never set. Codes are part of the storage format and never
 * reused.
 */
public enum TenantSetting {
  /** 1: its reads and writes are refused; nothing else changes. */
  SUSPENDED(1, true),
  /** 1: no node has its keys in memory. */
  SEALED(2, true),
  /** 1: superusers cannot read its values without a grant. */
  CLOSED_TO_OPERATOR(3, true),
  /** A grant lets superusers read its values until this log time, in nanoseconds since 1970. */
  GRANTED_UNTIL(8, Long.MAX_VALUE),
  /** Maximum secrets, 0 for unlimited. */
  MAX_SECRETS(16, false),
  /** Maximum versions across all its secrets, 0 for unlimited. */
  MAX_VERSIONS(17, false),
  /** Maximum bytes across all these versions, 0 for unlimited. */
  MAX_BYTES(18, false),
  /** Maximum active policies, 0 for unlimited. */
  MAX_POLICIES(19, false),
  /** Maximum bytes of one value, 0 for the default. */
  MAX_VALUE_BYTES(20, false),
  /** Maximum requests per second on each node, 0 for unlimited. */
  MAX_REQUESTS(21, false),
  /** Maximum bytes of everything that it stores, history included, 0 for unlimited. Proposers enforce it. */
  MAX_STORED_BYTES(22, false),
  /**
   * How access is recorded. 0 (folded): repeats share a record; 1 (full): one record
   * each; 2 (strict): each is recorded before the response is sent.
   */
  RECORDING(32, 2);

  private final int code;
  private final long max;

  TenantSetting(int code, boolean flag) {
    this(code, flag ? 1 : Long.MAX_VALUE);
  }

  TenantSetting(int code, long max) {
    this.code = code;
    this.max = max;
  }

  /** The stored code, 1 to 65535. */
  public int code() {
    return code;
  }

  /** Whether this value is valid. */
  public boolean accepts(long value) {
    return value >= 0 && value <= max;
  }

  /** The setting of a stored code; throws {@link IllegalArgumentException} for an unknown one. */
  public static TenantSetting of(int code) {
    for (TenantSetting setting : values()) {
      if (setting.code == code) {
        return setting;
      }
    }
    throw new IllegalArgumentException("tenant setting " + code + " is unknown");
  }
}
