package io.spike.nexus.config;

import io.spike.api.config.Sources;
import io.spike.keeper.process.ServerSetting;
import java.util.List;

/** Everything that a node can be told beside what every server can. */
final class Setting {

  /** Where to serve HTTP, Go's listen form. */
  static final ServerSetting TLS_PORT = new ServerSetting("SPIKE_NEXUS_TLS_PORT", "--tls-port", ":8553");
  /** Where everything durable lies; {@code ~} is the home directory. */
  static final ServerSetting DATA_DIR = new ServerSetting("SPIKE_NEXUS_DATA_DIR", "--data-dir", "~/.spike/data");
  /** https URLs of the Keepers; the place in the list is the index of the shard. */
  static final ServerSetting KEEPER_PEERS = new ServerSetting("SPIKE_NEXUS_KEEPER_PEERS", "--keeper-peers", null);
  /** How often the leader gives every Keeper its shard, whatever it holds. */
  static final ServerSetting KEEPER_UPDATE_INTERVAL = new ServerSetting("SPIKE_NEXUS_KEEPER_UPDATE_INTERVAL",
      "--keeper-update-interval", "5m");
  /** n. */
  static final ServerSetting SHARES = new ServerSetting("SPIKE_NEXUS_SHAMIR_SHARES", "--shamir-shares", "3");
  /** k. */
  static final ServerSetting THRESHOLD = new ServerSetting("SPIKE_NEXUS_SHAMIR_THRESHOLD", "--shamir-threshold", "2");
  /** The largest index of a shard that a restore takes; SPIKE's name and default. */
  static final ServerSetting MAX_SHARE_COUNT = new ServerSetting("SPIKE_NEXUS_SHAMIR_MAX_SHARE_COUNT",
      "--shamir-max-share-count", "1000");
  /** What is served: everything, or the cipher alone. SPIKE's name and default. */
  static final ServerSetting BACKEND_STORE = new ServerSetting("SPIKE_NEXUS_BACKEND_STORE",
      "--backend-store", "sqlite");
  /** How many versions a new secret keeps. */
  static final ServerSetting MAX_VERSIONS = new ServerSetting("SPIKE_NEXUS_MAX_SECRET_VERSIONS",
      "--max-secret-versions", "10");
  /** This node's name. */
  static final ServerSetting NODE = new ServerSetting("SPIKE_NEXUS_NODE", "--node", null);
  /** {@code name@raft-host:port=https://host:port}, comma-separated. */
  static final ServerSetting MEMBERS = new ServerSetting("SPIKE_NEXUS_MEMBERS", "--members", null);
  /** UUID of the Raft group. */
  static final ServerSetting CLUSTER = new ServerSetting("SPIKE_NEXUS_CLUSTER", "--cluster", null);
  /** The plain connector; off when unset. */
  static final ServerSetting HEALTH_PORT = new ServerSetting("SPIKE_NEXUS_HEALTH_PORT", "--health-port", null);
  /** Where Vault's clients are served that show no certificate; off when unset. */
  static final ServerSetting VAULT_PORT = new ServerSetting("SPIKE_NEXUS_VAULT_PORT", "--vault-port", null);
  /** How long a token counts, from a login or a renewal on. */
  static final ServerSetting TOKEN_TTL = new ServerSetting("SPIKE_NEXUS_TOKEN_TTL", "--token-ttl", "1h");
  /** The audience of JWT-SVIDs that one can log in with; off when unset. */
  static final ServerSetting JWT_AUDIENCE = new ServerSetting("SPIKE_NEXUS_JWT_AUDIENCE", "--jwt-audience", null);
  /** The tenant whose secrets alone such a login is for. */
  static final ServerSetting JWT_TENANT = new ServerSetting("SPIKE_NEXUS_JWT_TENANT", "--jwt-tenant", null);
  /** The largest plaintext that the cipher takes; SPIKE's name and default. */
  static final ServerSetting MAX_CIPHERTEXT = new ServerSetting("SPIKE_NEXUS_CRYPTO_MAX_CIPHERTEXT_SIZE",
      "--crypto-max-ciphertext-size", "65536");
  /** Whether a tenant's first write, or first use of the cipher, creates the tenant. */
  static final ServerSetting AUTO_CREATE_TENANTS = new ServerSetting("SPIKE_NEXUS_AUTO_CREATE_TENANTS",
      "--auto-create-tenants", "true");
  /** A snapshot is taken after so many Raft entries at latest. */
  static final ServerSetting SNAPSHOT_ENTRIES = new ServerSetting("SPIKE_NEXUS_RAFT_SNAPSHOT_ENTRIES",
      "--raft-snapshot-entries", "100000");
  /** So many Raft entries are kept behind a snapshot, for peers that were away briefly. */
  static final ServerSetting KEPT_ENTRIES = new ServerSetting("SPIKE_NEXUS_RAFT_KEPT_ENTRIES",
      "--raft-kept-entries", "1000");
  /** Size of a Raft log file, the unit in which the log is purged. */
  static final ServerSetting SEGMENT_BYTES = new ServerSetting("SPIKE_NEXUS_RAFT_SEGMENT_BYTES",
      "--raft-segment-bytes", "33554432");
  /** How old the root key may become before it is rotated; unset: it never is by itself. */
  static final ServerSetting ROOT_ROTATION_INTERVAL = new ServerSetting("SPIKE_NEXUS_ROOT_ROTATION_INTERVAL",
      "--root-rotation-interval", null);
  /** How old a tenant's key may become before it is rotated; unset: it never is by itself. */
  static final ServerSetting TENANT_ROTATION_INTERVAL = new ServerSetting("SPIKE_NEXUS_TENANT_ROTATION_INTERVAL",
      "--tenant-rotation-interval", null);
  /** The least time between two erasures of what was destroyed. */
  static final ServerSetting ERASURE_INTERVAL = new ServerSetting("SPIKE_NEXUS_ERASURE_INTERVAL",
      "--erasure-interval", "10m");
  /** How long after its start, or a leap of log time, a leader waits before it has old values pruned. */
  static final ServerSetting PRUNING_DELAY = new ServerSetting("SPIKE_NEXUS_PRUNING_DELAY", "--pruning-delay", "1h");
  /** The least time between two places in the log at which nodes compare what they hold. */
  static final ServerSetting COMPARISON_INTERVAL = new ServerSetting("SPIKE_NEXUS_COMPARISON_INTERVAL",
      "--comparison-interval", "10s");
  /** The least time between the starts of two passes over all stored rows. */
  static final ServerSetting SCRUB_INTERVAL = new ServerSetting("SPIKE_NEXUS_SCRUB_INTERVAL",
      "--scrub-interval", "24h");
  /** How fast stored rows are read for that. */
  static final ServerSetting SCRUB_BYTES_PER_SECOND = new ServerSetting("SPIKE_NEXUS_SCRUB_BYTES_PER_SECOND",
      "--scrub-bytes-per-second", "8388608");
  /** Where backups are kept: an absolute directory, or a bucket; unset: none are made by themselves. */
  static final ServerSetting BACKUP_TARGET = new ServerSetting("SPIKE_NEXUS_BACKUP_TARGET", "--backup-target", null);
  /** How old the newest proven backup may become. */
  static final ServerSetting BACKUP_INTERVAL = new ServerSetting("SPIKE_NEXUS_BACKUP_INTERVAL", "--backup-interval",
      "24h");
  /** How many proven backups are kept. */
  static final ServerSetting BACKUP_KEEP = new ServerSetting("SPIKE_NEXUS_BACKUP_KEEP", "--backup-keep", "7");
  /** Region of the bucket. */
  static final ServerSetting BACKUP_REGION = new ServerSetting("SPIKE_NEXUS_BACKUP_REGION", "--backup-region",
      "us-east-1");
  /** File with the keys of the bucket. */
  static final ServerSetting BACKUP_CREDENTIALS = new ServerSetting("SPIKE_NEXUS_BACKUP_CREDENTIALS",
      "--backup-credentials", null);
  /** File with the certificate authorities of the bucket's endpoint; unset: this machine's. */
  static final ServerSetting BACKUP_CA = new ServerSetting("SPIKE_NEXUS_BACKUP_CA", "--backup-ca", null);
  /** Whether the bucket's name is in the host or the path of the target. */
  static final ServerSetting BACKUP_ADDRESSING = new ServerSetting("SPIKE_NEXUS_BACKUP_ADDRESSING",
      "--backup-addressing", "auto");
  /** Where this node stands: nodes of one zone may be lost at once. */
  static final ServerSetting ZONE = new ServerSetting("SPIKE_NEXUS_ZONE", "--zone", null);
  /** The zone whose nodes shall lead where they can. */
  static final ServerSetting LEADER_ZONE = new ServerSetting("SPIKE_NEXUS_LEADER_ZONE", "--leader-zone", null);
  /** Where the Keepers stand, in the order of their URLs. */
  static final ServerSetting KEEPER_ZONES = new ServerSetting("SPIKE_NEXUS_KEEPER_ZONES", "--keeper-zones", null);
  /** Whether lines of the audit stream name what requests are about. */
  static final ServerSetting AUDIT_RESOURCES = new ServerSetting("SPIKE_NEXUS_AUDIT_RESOURCES",
      "--audit-resources", "true");

  /** All that a node can be told. The address for SPIKE's clients means nothing to it. */
  static final Sources.Known KNOWN = new Sources.Known(ServerSetting.commonAnd(
      ServerSetting.trustRoot("SPIKE_TRUST_ROOT_PILOT", "--trust-root-pilot"),
      ServerSetting.trustRoot("SPIKE_TRUST_ROOT_LITE_WORKLOAD", "--trust-root-lite-workload"),
      TLS_PORT, DATA_DIR, KEEPER_PEERS, KEEPER_UPDATE_INTERVAL, SHARES, THRESHOLD, MAX_SHARE_COUNT, BACKEND_STORE,
      MAX_VERSIONS, NODE, MEMBERS, CLUSTER, HEALTH_PORT, MAX_CIPHERTEXT, VAULT_PORT, TOKEN_TTL, JWT_AUDIENCE,
      JWT_TENANT, AUTO_CREATE_TENANTS, SNAPSHOT_ENTRIES,
      KEPT_ENTRIES, SEGMENT_BYTES, ROOT_ROTATION_INTERVAL, TENANT_ROTATION_INTERVAL, ERASURE_INTERVAL, PRUNING_DELAY,
      COMPARISON_INTERVAL, SCRUB_INTERVAL, SCRUB_BYTES_PER_SECOND,
      BACKUP_TARGET, BACKUP_INTERVAL, BACKUP_KEEP, BACKUP_REGION, BACKUP_CREDENTIALS, BACKUP_CA, BACKUP_ADDRESSING,
      ZONE, LEADER_ZONE, KEEPER_ZONES,
      AUDIT_RESOURCES),
      "SPIKE_NEXUS_", List.of("SPIKE_NEXUS_API_URL"));

  private Setting() {}
}
