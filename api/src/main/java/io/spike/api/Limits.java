package io.spike.api;

/** Size limits that servers enforce. Go SPIKE, the original implementation, has no limit on bodies or values. */
public final class Limits {

  /** The maximum size of a request body in bytes. */
  public static final int MAX_BODY_BYTES = 2 * 1024 * 1024;
  /** The maximum stored size of one version's values in bytes (see {@code ValuesJson}). */
  public static final int MAX_VALUE_BYTES = 1024 * 1024;
  /** The highest configurable plaintext limit of the cipher, bytes. */
  public static final int MAX_CIPHER_BYTES = 1024 * 1024 * 1024;
  /** The largest cipher plaintext in JSON mode, bytes; its base64 form fits in a body. */
  public static final int MAX_CIPHER_JSON_BYTES = 1024 * 1024;
  /** The maximum length of a secret's path in bytes, as in Go SPIKE. */
  public static final int MAX_PATH_BYTES = 500;
  /** The maximum length of a key name in bytes, as in Go SPIKE. */
  public static final int MAX_NAME_BYTES = 250;
  /** The maximum length of a policy's path pattern in bytes, as in Go SPIKE. */
  public static final int MAX_PATH_PATTERN_BYTES = 500;
  /** Exclusions of one policy. */
  public static final int MAX_EXCLUDE_PATTERNS = 128;
  /** The maximum length of a policy's SPIFFE ID pattern in bytes; Go SPIKE has no limit. */
  public static final int MAX_ID_PATTERN_BYTES = 1000;
  /** The maximum length of a request ID in characters. */
  public static final int MAX_REQUEST_ID = 128;
  /** Names per response of {@code /v1/secrets/names}. */
  public static final int MAX_NAMES = 1000;
  /** Versions per response of {@code /v1/secrets/details}; the newest are returned. */
  public static final int MAX_VERSIONS_DESCRIBED = 100;
  /** Entries per response of {@code /v1/audit/log}. */
  public static final int MAX_LOG_ENTRIES = 1000;
  /** Records per response of {@code /v1/audit/query}. */
  public static final int MAX_AUDIT_RECORDS = 1000;
  /** Changes per response of {@code /v1/acl/history}. */
  public static final int MAX_POLICY_CHANGES = 100;

  private Limits() {}
}
