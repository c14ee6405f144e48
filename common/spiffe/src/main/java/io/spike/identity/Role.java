package io.spike.identity;

/**
 * The built-in roles, each with the environment variable that holds its trust roots: the SPIFFE ID prefixes under which
 * the role's path is recognized.
 */
public enum Role {
  /** The secret store. */
  NEXUS("SPIKE_TRUST_ROOT_NEXUS", "/spike/nexus"),
  /** Holds one shard of the root key. */
  KEEPER("SPIKE_TRUST_ROOT_KEEPER", "/spike/keeper"),
  /** Initializes a cluster, once. */
  BOOTSTRAP("SPIKE_TRUST_ROOT_BOOTSTRAP", "/spike/bootstrap"),
  /** Everyday administration. */
  SUPERUSER("SPIKE_TRUST_ROOT_PILOT", "/spike/pilot/role/superuser"),
  /** Exports recovery shards. */
  RECOVER("SPIKE_TRUST_ROOT_PILOT", "/spike/pilot/role/recover"),
  /** Submits recovery shards. */
  RESTORE("SPIKE_TRUST_ROOT_PILOT", "/spike/pilot/role/restore"),
  /** Reads audit records and cluster status, but never secret values. */
  AUDITOR("SPIKE_TRUST_ROOT_PILOT", "/spike/pilot/role/auditor"),
  /** Encrypts and decrypts, and nothing else. */
  LITE("SPIKE_TRUST_ROOT_LITE_WORKLOAD", "/spike/workload/role/lite");

  private final String variable;
  private final String path;

  Role(String variable, String path) {
    this.variable = variable;
    this.path = path;
  }

  /** The environment variable with the trust roots of this role. */
  public String variable() {
    return variable;
  }

  /** The path below a trust root. */
  public String path() {
    return path;
  }
}
