package io.spike.nexus.config;

import io.spike.api.config.Sources;
import io.spike.nexus.backup.BackupSettings;
import io.spike.server.ServerSetting;
import java.util.List;

/**
 * The environment variables and flags of a node, in addition to those that all servers have. Keepers are the servers
 * that each hold one Shamir shard of the root key.
 */
final class Setting {

  /** The HTTP listen address, in Go's format. */
  static final ServerSetting TLS_PORT = new ServerSetting("SPIKE_NEXUS_TLS_PORT", "--tls-port", ":8553");
  /** The directory for all persistent data; {@code ~} is the home directory. */
  static final ServerSetting DATA_DIR = new ServerSetting("SPIKE_NEXUS_DATA_DIR", "--data-dir", "~/.spike/data");
  /** The Keepers' HTTPS URLs, in shard index order. */
  static final ServerSetting KEEPER_PEERS = new ServerSetting("SPIKE_NEXUS_KEEPER_PEERS", "--keeper-peers", null);
  /** How often the leader sends every Keeper its shard unconditionally. */
  static final ServerSetting KEEPER_UPDATE_INTERVAL = new ServerSetting("SPIKE_NEXUS_KEEPER_UPDATE_INTERVAL",
      "--keeper-update-interval", "5m");
  /** The number of Shamir shares, n. */
  static final ServerSetting SHARES = new ServerSetting("SPIKE_NEXUS_SHAMIR_SHARES", "--shamir-shares", null);
  /** The Shamir threshold, k. */
  static final ServerSetting THRESHOLD = new ServerSetting("SPIKE_NEXUS_SHAMIR_THRESHOLD", "--shamir-threshold", null);
  /** The largest shard index that a restore accepts; Go SPIKE's name and default. */
  static final ServerSetting MAX_SHARE_COUNT = new ServerSetting("SPIKE_NEXUS_SHAMIR_MAX_SHARE_COUNT",
      "--shamir-max-share-count", "1000");
  /** Whether to serve everything or only the cipher; Go SPIKE's name and default. */
  static final ServerSetting BACKEND_STORE = new ServerSetting("SPIKE_NEXUS_BACKEND_STORE",
      "--backend-store", "sqlite");
  /** How many versions a new secret keeps. */
  static final ServerSetting MAX_VERSIONS = new ServerSetting("SPIKE_NEXUS_MAX_SECRET_VERSIONS",
      "--max-secret-versions", "10");
  static final ServerSetting NODE = new ServerSetting("SPIKE_NEXUS_NODE", "--node", null);
  /** {@code name@raft-host:port=https://host:port}, comma-separated. */
  static final ServerSetting MEMBERS = new ServerSetting("SPIKE_NEXUS_MEMBERS", "--members", null);
  /** The URL of the StatefulSet that membership follows; off when unset. */
  static final ServerSetting STATEFULSET = new ServerSetting("SPIKE_NEXUS_STATEFULSET", "--statefulset", null);

  /** The directory with the token and the CA certificate for reading that StatefulSet. */
  static final ServerSetting KUBERNETES_CREDENTIALS = new ServerSetting("SPIKE_NEXUS_KUBERNETES_CREDENTIALS",
      "--kubernetes-credentials", "/var/run/secrets/kubernetes.io/serviceaccount");

  /** UUID of the Raft group. */
  static final ServerSetting CLUSTER = new ServerSetting("SPIKE_NEXUS_CLUSTER", "--cluster", null);
  /** The plain HTTP port; off when unset. */
  static final ServerSetting HEALTH_PORT = new ServerSetting("SPIKE_NEXUS_HEALTH_PORT", "--health-port", null);
  /** The token listener, for clients without a certificate; off when unset. */
  static final ServerSetting VAULT_PORT = new ServerSetting("SPIKE_NEXUS_VAULT_PORT", "--vault-port", null);
  /** The TLS implementation of the token listener. */
  static final ServerSetting TOKEN_TLS = new ServerSetting("SPIKE_NEXUS_TOKEN_LISTENER_TLS", "--token-listener-tls",
      "jdk");
  /** The PEM chain of an ordinary certificate for the token listener. */
  static final ServerSetting SERVER_CERT = new ServerSetting("SPIKE_NEXUS_SERVER_CERT_FILE", "--server-cert-file",
      null);
  static final ServerSetting SERVER_KEY = new ServerSetting("SPIKE_NEXUS_SERVER_KEY_FILE", "--server-key-file", null);
  /** The URL at which browsers reach the token listener; the web console is off when unset. */
  static final ServerSetting CONSOLE_URL = new ServerSetting("SPIKE_NEXUS_CONSOLE_URL", "--console-url", null);
  /** The issuer that the console's sign-in form suggests. */
  static final ServerSetting CONSOLE_ISSUER = new ServerSetting("SPIKE_NEXUS_CONSOLE_ISSUER", "--console-issuer", null);
  /** The token TTL, from login or renewal. */
  static final ServerSetting TOKEN_TTL = new ServerSetting("SPIKE_NEXUS_TOKEN_TTL", "--token-ttl", "1h");
  /** The audience of JWT-SVIDs accepted for login; off when unset. */
  static final ServerSetting JWT_AUDIENCE = new ServerSetting("SPIKE_NEXUS_JWT_AUDIENCE", "--jwt-audience", null);
  /** The tenant to which JWT logins are confined. */
  static final ServerSetting JWT_TENANT = new ServerSetting("SPIKE_NEXUS_JWT_TENANT", "--jwt-tenant", null);
  /** The largest plaintext that the cipher accepts; Go SPIKE's name and default. */
  static final ServerSetting MAX_CIPHERTEXT = new ServerSetting("SPIKE_NEXUS_CRYPTO_MAX_CIPHERTEXT_SIZE",
      "--crypto-max-ciphertext-size", "65536");
  /** Whether a tenant's first write, or first use of the cipher, creates the tenant. */
  static final ServerSetting AUTO_CREATE_TENANTS = new ServerSetting("SPIKE_NEXUS_AUTO_CREATE_TENANTS",
      "--auto-create-tenants", "false");
  /** The maximum number of Raft entries between snapshots. */
  static final ServerSetting SNAPSHOT_ENTRIES = new ServerSetting("SPIKE_NEXUS_RAFT_SNAPSHOT_ENTRIES",
      "--raft-snapshot-entries", "100000");
  /** How many Raft entries are retained after a snapshot, for peers that were briefly offline. */
  static final ServerSetting KEPT_ENTRIES = new ServerSetting("SPIKE_NEXUS_RAFT_KEPT_ENTRIES",
      "--raft-kept-entries", "1000");
  /**
   * How long the disk may hang before the node leaves leadership and requests to the others. Not under SPIKE_NEXUS_,
   * because earlier releases refuse unknown names there, which would prevent a rollback.
   */
  static final ServerSetting STALL_TIMEOUT = new ServerSetting("SPIKE_STALL_TIMEOUT", "--stall-timeout", "2s");
  /** Size of a Raft log file, the unit in which the log is purged. */
  static final ServerSetting SEGMENT_BYTES = new ServerSetting("SPIKE_NEXUS_RAFT_SEGMENT_BYTES",
      "--raft-segment-bytes", "33554432");
  /** The age at which the root key is rotated; no automatic rotation when unset. */
  static final ServerSetting ROOT_ROTATION_INTERVAL = new ServerSetting("SPIKE_NEXUS_ROOT_ROTATION_INTERVAL",
      "--root-rotation-interval", null);
  /** The age at which a tenant's key is rotated; no automatic rotation when unset. */
  static final ServerSetting TENANT_ROTATION_INTERVAL = new ServerSetting("SPIKE_NEXUS_TENANT_ROTATION_INTERVAL",
      "--tenant-rotation-interval", null);
  /** The minimum time between erasures of destroyed values. */
  static final ServerSetting ERASURE_INTERVAL = new ServerSetting("SPIKE_NEXUS_ERASURE_INTERVAL",
      "--erasure-interval", "10m");
  /** How long a leader waits to prune old values after it starts or log time jumps. */
  static final ServerSetting PRUNING_DELAY = new ServerSetting("SPIKE_NEXUS_PRUNING_DELAY", "--pruning-delay", "1h");
  /** The minimum time between two comparisons of the replicas' state hashes. */
  static final ServerSetting COMPARISON_INTERVAL = new ServerSetting("SPIKE_NEXUS_COMPARISON_INTERVAL",
      "--comparison-interval", "10s");
  /** The minimum time between the starts of two full scrubs, in which the replicas hash and compare all stored rows. */
  static final ServerSetting SCRUB_INTERVAL = new ServerSetting("SPIKE_NEXUS_SCRUB_INTERVAL",
      "--scrub-interval", "24h");
  /** The rate at which a scrub reads rows. */
  static final ServerSetting SCRUB_BYTES_PER_SECOND = new ServerSetting("SPIKE_NEXUS_SCRUB_BYTES_PER_SECOND",
      "--scrub-bytes-per-second", "8388608");
  /** An absolute directory or a bucket for scheduled backups; off when unset. */
  static final ServerSetting BACKUP_TARGET = new ServerSetting("SPIKE_NEXUS_BACKUP_TARGET", "--backup-target", null);
  /** The maximum age of the newest verified backup. */
  static final ServerSetting BACKUP_INTERVAL = new ServerSetting("SPIKE_NEXUS_BACKUP_INTERVAL", "--backup-interval",
      "24h");
  /** How many verified backups are kept. */
  static final ServerSetting BACKUP_KEEP = new ServerSetting("SPIKE_NEXUS_BACKUP_KEEP", "--backup-keep", "7");
  /** Without the usual prefix, under which 0.2.0 rejects unknown variables after a rollback. */
  static final ServerSetting BACKUP_CONTINUOUS = new ServerSetting("SPIKE_BACKUP_CONTINUOUS", "--backup-continuous",
      "false");
  static final ServerSetting ZONE = new ServerSetting("SPIKE_NEXUS_ZONE", "--zone", null);
  static final ServerSetting LEADER_ZONE = new ServerSetting("SPIKE_NEXUS_LEADER_ZONE", "--leader-zone", null);
  /** The Keepers' zones, in the order of their URLs. */
  static final ServerSetting KEEPER_ZONES = new ServerSetting("SPIKE_NEXUS_KEEPER_ZONES", "--keeper-zones", null);
  /** Whether audit stream lines include the resource. */
  static final ServerSetting AUDIT_RESOURCES = new ServerSetting("SPIKE_NEXUS_AUDIT_RESOURCES",
      "--audit-resources", "true");
  /** An absolute directory or a bucket for audit segments beyond the size limit. */
  static final ServerSetting AUDIT_ARCHIVE = new ServerSetting("SPIKE_NEXUS_AUDIT_ARCHIVE", "--audit-archive", null);
  /** The audit size limit of a cluster that this node bootstraps; no effect on any other. */
  static final ServerSetting AUDIT_SIZE_LIMIT = new ServerSetting("SPIKE_NEXUS_AUDIT_SIZE_LIMIT", "--audit-size-limit",
      "15%");
  /** Not under SPIKE_NEXUS_, where earlier releases reject unknown variables: it must not prevent a rollback. */
  static final ServerSetting UPGRADE_HOLD = new ServerSetting("SPIKE_UPGRADE_HOLD", "--upgrade-hold", "false");
  /** The codes of problems that are deliberate. Not under SPIKE_NEXUS_, for the same reason. */
  static final ServerSetting ACCEPTED_PROBLEMS = new ServerSetting("SPIKE_ACCEPTED_PROBLEMS", "--accepted-problems",
      null);

  /** All settings that a node recognizes. The address meant for Go SPIKE's clients is ignored. */
  static final Sources.Known KNOWN = new Sources.Known(ServerSetting.withCommonSettings(
      ServerSetting.trustRoot("SPIKE_TRUST_ROOT_PILOT", "--trust-root-pilot"),
      ServerSetting.trustRoot("SPIKE_TRUST_ROOT_LITE_WORKLOAD", "--trust-root-lite-workload"),
      TLS_PORT, DATA_DIR, KEEPER_PEERS, KEEPER_UPDATE_INTERVAL, SHARES, THRESHOLD, MAX_SHARE_COUNT, BACKEND_STORE,
      MAX_VERSIONS, NODE, MEMBERS, CLUSTER, HEALTH_PORT, MAX_CIPHERTEXT, VAULT_PORT, TOKEN_TTL, JWT_AUDIENCE,
      SERVER_CERT, SERVER_KEY, TOKEN_TLS,
      JWT_TENANT, CONSOLE_URL, CONSOLE_ISSUER, AUTO_CREATE_TENANTS, SNAPSHOT_ENTRIES,
      KEPT_ENTRIES, SEGMENT_BYTES, STALL_TIMEOUT,
      ROOT_ROTATION_INTERVAL, TENANT_ROTATION_INTERVAL, ERASURE_INTERVAL, PRUNING_DELAY,
      COMPARISON_INTERVAL, SCRUB_INTERVAL, SCRUB_BYTES_PER_SECOND,
      BACKUP_TARGET, BACKUP_INTERVAL, BACKUP_KEEP, BackupSettings.REGION, BackupSettings.CREDENTIALS, BackupSettings.CA,
      BackupSettings.ADDRESSING,
      BACKUP_CONTINUOUS, ZONE, LEADER_ZONE, KEEPER_ZONES, STATEFULSET, KUBERNETES_CREDENTIALS,
      AUDIT_RESOURCES, AUDIT_ARCHIVE, AUDIT_SIZE_LIMIT, UPGRADE_HOLD, ACCEPTED_PROBLEMS),
      "SPIKE_NEXUS_", List.of("SPIKE_NEXUS_API_URL"));

  private Setting() {}
}
