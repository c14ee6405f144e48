package io.spike.store.entry;

/**
 * The type of object that a log entry is about. The entries about one object form a stream. Codes are part of the
 * storage format and never reused.
 */
public enum Subject {
  /** The cluster: initialization, keys, seal. One stream, in tenant 0. */
  CLUSTER(1),
  /** A tenant's record; its stream is in tenant 0, under the blinded tenant name. */
  TENANT(2), SECRET(3), POLICY(4),
  /** A tenant folder with its own usage counters; its stream is named by its number. */
  SCOPE(5),
  /** Audit records of a tenant. */
  AUDIT(6),
  /** The log itself: its checkpoints, one stream in tenant 0, and its state roots, another. */
  LOG(7),
  /** One node of the cluster. Its stream, in tenant 0, is named by an unkeyed hash. */
  NODE(8),
  /** A trusted issuer, of the system tenant or of another one. */
  ISSUER(9),
  /** Tenant usage. Has no entries of its own: its counters, stored in tenant 0, change with other subjects' entries. */
  USE(26),
  /** Metadata records of secrets and tokens. */
  NOTE(39);

  private final int code;

  Subject(int code) {
    this.code = code;
  }

  /** The stored code, 1 to 255. */
  public int code() {
    return code;
  }

  /** The subject of a stored code; throws {@link IllegalArgumentException} for an unknown one. */
  public static Subject of(int code) {
    return switch (code) {
      case 1 -> CLUSTER;
      case 2 -> TENANT;
      case 3 -> SECRET;
      case 4 -> POLICY;
      case 5 -> SCOPE;
      case 6 -> AUDIT;
      case 7 -> LOG;
      case 8 -> NODE;
      case 9 -> ISSUER;
      case 26 -> USE;
      case 39 -> NOTE;
      default -> throw new IllegalArgumentException("subject " + code + " is unknown");
    };
  }
}
