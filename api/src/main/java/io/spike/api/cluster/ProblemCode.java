package io.spike.api.cluster;

import io.spike.api.ClusterProblem;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * The problems that a cluster's status can list, most severe first. Their names are stable, and each has a section in
 * docs/operations/outage.md.
 */
public enum ProblemCode {
  NOT_INITIALIZED(Severity.OUTAGE,
      "The cluster serves nothing, because the nodes that respond have no data.",
      "Start all nodes and Keepers, and follow the advice above.",
      "spike status"),

  QUORUM_LOST(Severity.OUTAGE,
      "Reads and writes fail, because there is no leader.",
      "Start the unreachable nodes, or repair the network between them.",
      "spike operator members list"),

  SEALED(Severity.OUTAGE,
      "No secret can be read, because no node has the root key.",
      "Start any stopped Keeper. If too few have a shard, submit recovery shards with the restore role.",
      "spike operator shards submit"),

  SEALED_BY_OPERATOR(Severity.OUTAGE,
      "No secret can be read, because an operator has sealed the cluster.",
      "Find out why before you unseal it.",
      "spike operator unseal"),

  DISK_FULL(Severity.OUTAGE,
      "Reads and writes are refused, because the disks are nearly full.",
      "Add disk space, or find out what fills it.",
      "spike tenant usage"),

  NO_SERVING_NODE(Severity.OUTAGE,
      "Reads and writes fail on every node that responds.",
      "Fix the cause that each node reports.",
      "spike status"),

  NODE_UNREACHABLE(Severity.CRITICAL,
      "The cluster tolerates fewer failures while a node is unreachable.",
      "Start the node, or check its Raft address and port.",
      "spike operator members list"),

  STORAGE_STALLED(Severity.CRITICAL,
      "A node cannot store changes, and writes wait if the quorum depends on it.",
      "Repair or replace its volume. Do not restart the last unsealed node.",
      "spike operator members list"),

  NODE_NOT_SERVING(Severity.CRITICAL,
      "A running node refuses requests.",
      "Wait if it is catching up; otherwise fix the cause that it reports.",
      "spike status"),

  HISTORY_CONFLICT(Severity.CRITICAL,
      "The nodes do not all have this cluster's data, and a wrong repair can lose it.",
      "Keep all data directories until you have followed the advice above.",
      "spike operator members list"),

  REPLICAS_DIFFER(Severity.CRITICAL,
      "Nodes can return different data for the same request.",
      "Read the nodes' logs, and replace the data of the damaged node.",
      "spike operator members list"),

  ENTRIES_UNDECRYPTABLE(Severity.CRITICAL,
      "Some changes have no effect, because they cannot be decrypted.",
      "Find the entries in the node's log, and the node that wrote them.",
      "spike audit query --entries"),

  WRITES_REFUSED(Severity.CRITICAL,
      "Writes are refused, because the disks are filling up.",
      "Add disk space, or find out what fills it.",
      "spike tenant usage"),

  FROZEN(Severity.CRITICAL,
      "Writes are refused because of a planned move.",
      "Finish the move and stop this cluster, or cancel the move.",
      "spike operator move cancel"),

  AUDIT_BACKLOG(Severity.CRITICAL,
      "Audit queries miss recent reads, and the node will refuse requests once its backlog is full.",
      "Check that the node reaches the leader, and that no tenant is sealed.",
      "spike tenant list"),

  TOO_FEW_KEEPERS(Severity.CRITICAL,
      "A node that restarts cannot unseal itself.",
      "Start the Keepers, and restart no unsealed node until they have their shards.",
      "spike status --check"),

  KEEPER_INVALID_SHARD(Severity.CRITICAL,
      "A Keeper may have been tampered with.",
      "Check its machine, and that no other cluster uses it. If in doubt, replace the root key.",
      "spike operator rotate root"),

  KEYS_COMPROMISED(Severity.CRITICAL,
      "The cluster still uses keys from before a compromise.",
      "Wait for the steps above, or take those that need a person.",
      "spike operator rotate all"),

  CERTIFICATE_EXPIRING(Severity.CRITICAL,
      "Connections fail once a certificate or its CA has expired.",
      "Renew it, or repair what should have renewed it, such as SPIRE or cert-manager.",
      "spike status --check"),

  SHARDS_NOT_EXPORTED(Severity.CRITICAL,
      "If all servers lose their keys, all data is lost, and no backup can be restored.",
      "Export the recovery shards with the recover role, and store them offline; or register holders.",
      "spike operator shards export"),

  HOLDER_SHARDS_MISSING(Severity.CRITICAL,
      "The holders may be unable to restore a backup.",
      "Check the backup target's availability, permissions and lifecycle rules.",
      "spike operator holders list"),

  NO_BACKUP(Severity.CRITICAL,
      "If the disks are lost, all data is lost.",
      "Set SPIKE_NEXUS_BACKUP_TARGET on every node. Until then, save backups by hand.",
      "spike operator backup save spike.backup"),

  BACKUP_ON_DATA_DISK(Severity.CRITICAL,
      "One failure can destroy both a node's data and the backups.",
      "Mount another disk or a network share at the backup target, or use a bucket.",
      "spike status --check"),

  BACKUP_TARGET_DIFFERS(Severity.CRITICAL,
      "The nodes do not see the same backups, so no target may have all that a restore needs.",
      "Give all nodes one target: a bucket, or a network share that each of them mounts.",
      "spike status --check"),

  BACKUP_OVERDUE(Severity.CRITICAL,
      "There is no recent backup to restore.",
      "Wait if the first one is being taken. Otherwise repair the backup target, and save a backup by hand.",
      "spike operator backup save spike.backup"),

  BACKUP_BEHIND(Severity.CRITICAL,
      "A restore would lose recent changes.",
      "Fix the cause above. Until then, save backups by hand.",
      "spike operator backup save spike.backup"),

  BACKUP_TARGET_SHARED(Severity.CRITICAL,
      "Another copy of this cluster may be serving different data.",
      "Stop the copy that should not run, and delete its backups.",
      "spike status --check"),

  BACKUP_FAILING(Severity.WARNING,
      "The backup target may not have the backups that you expect.",
      "Check the target's availability, permissions and lifecycle rules.",
      "spike status --check"),

  TOO_FEW_HOLDERS(Severity.WARNING,
      "The holders receive no recovery shards.",
      "Add and confirm holders with the recover role, or lower their threshold.",
      "spike operator holders list"),

  HOLDERS_NOT_APPROVED(Severity.WARNING,
      "A restore may have brought back a removed holder, so the holders receive no new root key.",
      "Check their fingerprints and threshold, remove former holders, and approve the rest with the recover role.",
      "spike operator holders approve"),

  HOLDER_ROTATION_PENDING(Severity.WARNING,
      "Shards of a former holder, for a lower threshold, or from before the holders, are still valid.",
      "The leader rotates the root key once enough holders can receive it. Without holders, rotate it and export the shards.",
      "spike operator holders list"),

  HOLDER_KEY_INVALID(Severity.WARNING,
      "A holder's key has expired or is revoked.",
      "Register the extended key or a new one, or remove the holder.",
      "spike operator holders list"),

  KEEPER_WITHOUT_SHARD(Severity.WARNING,
      "Fewer Keepers are left to unseal a node that restarts.",
      "Start or replace the Keeper; an unsealed leader then sends it its shard.",
      "spike status --check"),

  KEEPER_COUNT_DIFFERS(Severity.WARNING,
      "The root key is not split among the configured Keepers.",
      "Run 'spike operator rotate root --keepers N', or correct the nodes' list of Keepers.",
      "spike status --check"),

  KEEPER_SEALER_FAILING(Severity.WARNING,
      "A Keeper's shard may not survive its restart.",
      "Repair the Keeper's sealer.",
      "spike status --require-saved-shards"),

  SEALER_KEY_CHANGED(Severity.WARNING,
      "A Keeper's next start may get a key that does not open its saved shard.",
      "While the cluster is unsealed, run 'sudo spike init install' on that host; without 'spike init', restart the Keeper.",
      "spike status --require-saved-shards"),

  SEALED_AFTER_RESTART(Severity.WARNING,
      "After a restart of all servers, the cluster stays sealed until someone submits recovery shards.",
      "Set SPIKE_KEEPER_SEALER on the Keepers, or repair a sealer that fails.",
      "spike status --require-saved-shards"),

  NO_REDUNDANCY(Severity.WARNING,
      "The failure of one server stops the cluster, or its unsealing.",
      "Run at least three nodes, and more Keepers than their threshold.",
      "spike operator members list"),

  ZONE_INDISPENSABLE(Severity.WARNING,
      "The cluster cannot survive the loss of one zone.",
      "Spread the nodes and the Keepers over three zones.",
      "spike operator members list"),

  DISK_LOW(Severity.WARNING,
      "Writes, and then reads, will be refused if the disks keep filling up.",
      "Add disk space, or find out what fills it.",
      "spike tenant usage"),

  NO_AUDIT_LIMIT(Severity.WARNING,
      "The audit log grows with every read. Once it has filled the disks, reads stop.",
      "Check its size, and run 'spike audit storage set --size-limit SIZE'. A limit of 0 keeps every record.",
      "spike audit storage"),

  AUDIT_STORAGE(Severity.WARNING,
      "Audit records may fill the disk, be deleted early or be unreadable.",
      "Correct the size limit or the archive.",
      "spike audit storage"),

  SERVER_CERTIFICATE_UNUSABLE(Severity.WARNING,
      "Clients of the token listener cannot connect now, or after the next restart.",
      "Correct the server certificate's files.",
      "spike status --check"),

  CLIENT_CERTIFICATE_EXPIRING(Severity.WARNING,
      "Commands from this machine fail once its certificate or CA has expired.",
      "Renew this client's SVID or trust bundle.",
      "spike status --check"),

  CLOCK_BEHIND(Severity.WARNING,
      "Changes get a wrong time, nodes do not compare their data, and audit proofs may fail.",
      "Synchronize the nodes' clocks.",
      "spike status --check"),

  SCALING_BLOCKED(Severity.WARNING,
      "The cluster does not have the requested number of nodes.",
      "Fix the cause above.",
      "spike operator members list"),

  UPGRADE_NOT_FINALIZED(Severity.WARNING,
      "Some features and security fixes are off.",
      "Finalize the upgrade, or roll it back.",
      "spike operator upgrade status"),

  ROOT_ROTATION_UNFINISHED(Severity.WARNING,
      "The previous root key is still valid.",
      "Check that all Keepers run. Unless holders receive the new recovery shards, export them.",
      "spike operator shards export"),

  ROTATION_FAILING(Severity.WARNING,
      "Some credentials are not being replaced, or no longer work.",
      "Look up the cause of each failed or overdue rule.",
      "spike secret rotation list"),

  SECRETS_EXPIRING(Severity.WARNING,
      "Some stored certificates, keys or other secrets have expired, or soon will.",
      "Store a new value for each, move its date, or delete it.",
      "spike secret list --due"),

  RISKY_POLICIES(Severity.WARNING,
      "Some policies probably grant other access than their authors meant.",
      "Replace each with the grant that lint suggests.",
      "spike policy lint --risky"), ISSUER_UNREACHABLE(Severity.WARNING,
          "Keys that an issuer has withdrawn stay valid, and its logins fail after a day or a restart.",
          "Search the node's log for 'signing keys', and repair or delete the issuer.",
          "spike status --check"),

  TASK_FAILING(Severity.WARNING,
      "Background work, such as erasing destroyed values, is not being done.",
      "Search the node's log for the task's name, and fix the cause.",
      "spike status --check"),

  REHEARSAL(Severity.WARNING,
      "This copy takes no backups and rotates no credentials.",
      "Keep clients away, and delete the cluster after the rehearsal.",
      "spike status"),

  STATUS_INCOMPLETE(Severity.UNKNOWN,
      "There may be problems that this list does not show.",
      "Fix the other problems, finish any upgrade, and check again.",
      "spike status --check"),

  ZONES_NOT_CHECKED(Severity.UNKNOWN,
      "The loss of one zone may stop the cluster, or its unsealing.",
      "Configure the zones, or check the servers' placement yourself and accept this problem.",
      "spike operator members list"),

  KEEPER_NOT_CHECKED(Severity.UNKNOWN,
      "A Keeper's certificate can expire without a warning.",
      "Upgrade the Keeper, or monitor its certificate in another way.",
      "spike status --check"),

  TENANTS_NOT_CHECKED(Severity.UNKNOWN,
      "A sealed or suspended tenant can have expiring secrets or other problems without a warning.",
      "Unseal or resume the tenant, unless it should stay as it is.",
      "spike tenant list");

  /** How urgent a problem is. */
  public enum Severity {
    /** The cluster serves no reads. */
    OUTAGE,
    /** Some requests fail, or one more event can cause an outage or lose data. */
    CRITICAL, WARNING,
    /** Something could not be checked. */
    UNKNOWN;

    /** The string used in responses. */
    public String wire() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  private final String wire = name().toLowerCase(Locale.ROOT).replace('_', '-');
  private final Severity severity;
  private final String consequence;
  private final String remedy;
  private final String command;

  ProblemCode(Severity severity, String consequence, String remedy, String command) {
    this.severity = severity;
    this.consequence = consequence;
    this.remedy = remedy;
    this.command = command;
  }

  /** The string used in responses, metrics and settings. */
  public String wire() {
    return wire;
  }

  public Severity severity() {
    return severity;
  }

  /** Whether the problem can be a deliberate choice, which an operator may accept. */
  public boolean isAcceptable() {
    return switch (this) {
      case NO_BACKUP, BACKUP_ON_DATA_DISK, SEALED_AFTER_RESTART, NO_REDUNDANCY, ZONE_INDISPENSABLE,
          DISK_LOW,
          UPGRADE_NOT_FINALIZED, ROTATION_FAILING, SECRETS_EXPIRING, RISKY_POLICIES, ISSUER_UNREACHABLE, REHEARSAL,
          ZONES_NOT_CHECKED,
          KEEPER_NOT_CHECKED,
          TENANTS_NOT_CHECKED ->
        true;
      default -> false;
    };
  }

  public ClusterProblem toProblem(List<String> details, boolean accepted) {
    return new ClusterProblem(wire, severity.wire(), consequence, details, remedy, command, accepted);
  }

  /** Empty for a code that this version does not know. */
  public static Optional<ProblemCode> fromWire(String wire) {
    for (ProblemCode code : values()) {
      if (code.wire.equals(wire))
        return Optional.of(code);
    }
    return Optional.empty();
  }
}
