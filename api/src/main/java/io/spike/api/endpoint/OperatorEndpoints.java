package io.spike.api.endpoint;

import io.spike.api.AddHolderRequest;
import io.spike.api.ApproveHoldersRequest;
import io.spike.api.CancelMoveRequest;
import io.spike.api.CancelMoveResponse;
import io.spike.api.ChangeImportReceiptsRequest;
import io.spike.api.ClusterAnswer;
import io.spike.api.CompromiseRequest;
import io.spike.api.CompromiseResponse;
import io.spike.api.ConfirmHolderRequest;
import io.spike.api.DeleteBackupsRequest;
import io.spike.api.DeleteBackupsResponse;
import io.spike.api.EmptyAnswer;
import io.spike.api.EmptyRequest;
import io.spike.api.HealthAnswer;
import io.spike.api.HolderChallengeRequest;
import io.spike.api.HolderChallengeResponse;
import io.spike.api.HolderThresholdRequest;
import io.spike.api.HoldersResponse;
import io.spike.api.ImportReceiptsRequest;
import io.spike.api.ImportReceiptsResponse;
import io.spike.api.KeeperCountRequest;
import io.spike.api.MemberRequest;
import io.spike.api.MembersAnswer;
import io.spike.api.RecoverAnswer;
import io.spike.api.RemoveHoldersRequest;
import io.spike.api.RestoreAnswer;
import io.spike.api.RestoreProgressResponse;
import io.spike.api.RestoreRequest;
import io.spike.api.RotateAnswer;
import io.spike.api.RotateRequest;
import io.spike.api.Routes;
import io.spike.api.StartMoveRequest;
import io.spike.api.StartMoveResponse;
import io.spike.api.UpgradeCheckRequest;
import io.spike.api.UpgradeCheckResponse;
import io.spike.api.UpgradeFinalizeRequest;
import io.spike.api.UpgradeStatus;
import io.spike.api.VerifyAnswer;
import io.spike.api.VerifyRequest;

/** Endpoints for operating the cluster: health, membership, the root key and backups. */
public final class OperatorEndpoints {

  /**
   * Get the health of this node. Returns 200 on the leader, 429 on a follower that is serving, 501 before bootstrap,
   * and 503 if the node is sealed or knows no leader, all with the same body. The plain HTTP health port also serves
   * it, without an SVID.
   */
  public static final Endpoint<EmptyRequest, HealthAnswer> HEALTH = Endpoint
      .get(Routes.HEALTH, EmptyRequest.class, HealthAnswer.class, "health read");

  /** Get the status of all nodes and Keepers, as this node sees it. */
  public static final Endpoint<EmptyRequest, ClusterAnswer> CLUSTER = Endpoint
      .get(Routes.CLUSTER, EmptyRequest.class, ClusterAnswer.class, "cluster read");

  /** List the voting members, then the nodes that are waiting to join. */
  public static final Endpoint<EmptyRequest, MembersAnswer> MEMBERS = Endpoint
      .get(Routes.CLUSTER_MEMBERS, EmptyRequest.class, MembersAnswer.class, "cluster read");

  /**
   * Add a node that is waiting to join. Returns 409, with the reason in {@code X-Spike-Message}, if no such node is
   * waiting, the quorum would be at risk, or another change is in progress.
   */
  public static final Endpoint<MemberRequest, MembersAnswer> ADD_MEMBER = Endpoint
      .write(Routes.CLUSTER_MEMBERS, MemberRequest.class, MembersAnswer.class, "members change")
      .withAction(Routes.ACTION_ADD).withErrorsAs(MembersAnswer.class);

  /** Remove a node from the cluster. Returns 409 if the quorum would be at risk or another change is in progress. */
  public static final Endpoint<MemberRequest, MembersAnswer> REMOVE_MEMBER = Endpoint
      .write(Routes.CLUSTER_MEMBERS, MemberRequest.class, MembersAnswer.class, "members change")
      .withAction(Routes.ACTION_REMOVE).withErrorsAs(MembersAnswer.class);

  /**
   * Transfer leadership to another node. Without {@code node}, any other node can become the leader. Requests do not
   * fail during the transfer.
   */
  public static final Endpoint<MemberRequest, MembersAnswer> OPERATOR_TRANSFER = Endpoint
      .write(Routes.OPERATOR_TRANSFER, MemberRequest.class, MembersAnswer.class, "operator transfer")
      .withErrorsAs(MembersAnswer.class);

  /** Get the cluster's feature level, the level that each member supports, and whether the upgrade is held. */
  public static final Endpoint<EmptyRequest, UpgradeStatus> UPGRADE_STATUS = Endpoint
      .get(Routes.UPGRADE, EmptyRequest.class, UpgradeStatus.class, "cluster read");

  /** Find the nodes, policies and issuers that an upgrade affects. Repeat it with {@code next} until that is 0. */
  public static final Endpoint<UpgradeCheckRequest, UpgradeCheckResponse> UPGRADE_CHECK = Endpoint
      .read(Routes.UPGRADE_CHECK, UpgradeCheckRequest.class, UpgradeCheckResponse.class, "upgrade check");

  /**
   * Raise the feature level despite a hold. Earlier releases cannot run afterwards. Returns 409 while a member is
   * unreachable or not upgraded, and without {@code force} while a finding of the checks holds the level. Idempotent.
   */
  public static final Endpoint<UpgradeFinalizeRequest, UpgradeStatus> UPGRADE_FINALIZE = Endpoint
      .write(Routes.UPGRADE_FINALIZE, UpgradeFinalizeRequest.class, UpgradeStatus.class, "feature level raised");

  /** Initialize the cluster, or verify that it has the root key. Compatible with SPIKE. */
  public static final Endpoint<VerifyRequest, VerifyAnswer> VERIFY = Endpoint
      .write(Routes.BOOTSTRAP_VERIFY, VerifyRequest.class, VerifyAnswer.class, "bootstrap verify")
      .withErrorsAs(VerifyAnswer.class);

  /**
   * Seal the cluster. Each node wipes its keys when it applies the entry, and does not fetch the root key again, even
   * after a restart, until the cluster is unsealed or restored. Idempotent.
   */
  public static final Endpoint<EmptyRequest, EmptyAnswer> OPERATOR_SEAL = Endpoint
      .write(Routes.OPERATOR_SEAL, EmptyRequest.class, EmptyAnswer.class, "operator seal");

  /**
   * Let nodes fetch the root key from the Keepers again. Sealed nodes also serve it. Returns 503 {@code sealed} while
   * the Keepers cannot supply the root key. Idempotent.
   */
  public static final Endpoint<EmptyRequest, EmptyAnswer> OPERATOR_UNSEAL = Endpoint
      .write(Routes.OPERATOR_UNSEAL, EmptyRequest.class, EmptyAnswer.class, "operator unseal");

  /**
   * Rotate the root key, a tenant key or a cipher key. Returns once the new key is current. In the background, a
   * tenant's existing data is re-encrypted; for the root key, the Keepers receive new shards and keys are rewrapped.
   * The old root key and its recovery shards remain valid until recovery shards of the new key have been issued. Old
   * cipher keys are kept for decryption.
   */
  public static final Endpoint<RotateRequest, RotateAnswer> OPERATOR_ROTATE = Endpoint
      .write(Routes.OPERATOR_ROTATE, RotateRequest.class, RotateAnswer.class, "operator rotate")
      .withErrorsAs(RotateAnswer.class);

  /**
   * Rotate the root key to another number of Keepers or another threshold. Returns 409 unless every member reaches the same
   * Keepers.
   */
  public static final Endpoint<KeeperCountRequest, RotateAnswer> KEEPER_COUNT = Endpoint
      .write(Routes.KEEPER_COUNT, KeeperCountRequest.class, RotateAnswer.class, "operator rotate");

  /** Get the progress of a recovery from a compromise, or plan one. Needs an X.509-SVID. */
  public static final Endpoint<CompromiseRequest, CompromiseResponse> COMPROMISE_CHECK = Endpoint
      .read(Routes.COMPROMISE_CHECK, CompromiseRequest.class, CompromiseResponse.class, "compromise check");

  /**
   * End all tokens, and start to replace the root, tenant and cipher keys. Needs an X.509-SVID. Returns 409 if old
   * certificates may still work, the plan has changed, or a root key rotation is in progress.
   */
  public static final Endpoint<CompromiseRequest, CompromiseResponse> COMPROMISE_RECOVER = Endpoint
      .write(Routes.COMPROMISE_RECOVER, CompromiseRequest.class, CompromiseResponse.class, "compromise recover");

  /**
   * Get all recovery shards. The request is recorded in the log before the shards are returned. Compatible with SPIKE.
   */
  public static final Endpoint<EmptyRequest, RecoverAnswer> OPERATOR_RECOVER = Endpoint
      .write(Routes.OPERATOR_RECOVER, EmptyRequest.class, RecoverAnswer.class, "operator recover")
      .withErrorsAs(RecoverAnswer.class);

  /** List the holders of recovery shards. */
  public static final Endpoint<EmptyRequest, HoldersResponse> LIST_HOLDERS = Endpoint
      .read(Routes.HOLDERS + "/list", EmptyRequest.class, HoldersResponse.class, "holders list");

  /**
   * Register a holder, who receives shards once confirmed. With the same key, it updates the expiry or records a
   * revocation. Returns 409 if the name or the key is taken. Replacing a key rotates the root key.
   */
  public static final Endpoint<AddHolderRequest, HoldersResponse> ADD_HOLDER = Endpoint
      .write(Routes.HOLDERS + "/add", AddHolderRequest.class, HoldersResponse.class, "holders change");

  /** Remove holders, which rotates the root key. Without {@code force}, returns 409 if too few would remain. */
  public static final Endpoint<RemoveHoldersRequest, HoldersResponse> REMOVE_HOLDERS = Endpoint
      .write(Routes.HOLDERS + "/remove", RemoveHoldersRequest.class, HoldersResponse.class, "holders change");

  /** Set how many holders a restore needs. Raising the threshold rotates the root key. */
  public static final Endpoint<HolderThresholdRequest, HoldersResponse> SET_HOLDER_THRESHOLD = Endpoint
      .write(Routes.HOLDERS + "/threshold", HolderThresholdRequest.class, HoldersResponse.class, "holders change");

  /** Get a challenge that is encrypted to a holder. It is valid for 30 days. */
  public static final Endpoint<HolderChallengeRequest, HolderChallengeResponse> CHALLENGE_HOLDER = Endpoint
      .read(Routes.HOLDERS + "/challenge", HolderChallengeRequest.class, HolderChallengeResponse.class,
          "holders challenge");

  /** Confirm a holder with a decrypted challenge. Idempotent. */
  public static final Endpoint<ConfirmHolderRequest, HoldersResponse> CONFIRM_HOLDER = Endpoint
      .write(Routes.HOLDERS + "/confirm", ConfirmHolderRequest.class, HoldersResponse.class, "holders change");

  /** Let restored holders receive new root keys. Returns 409 if the list has changed since that revision. */
  public static final Endpoint<ApproveHoldersRequest, HoldersResponse> APPROVE_HOLDERS = Endpoint
      .write(Routes.HOLDERS + "/approve", ApproveHoldersRequest.class, HoldersResponse.class, "holders change");

  /**
   * Submit one recovery shard. Any node accepts it, even if sealed, and the leader collects the shards. Returns 400 if
   * the shard is not from the current share set or the cluster already has its root key. Compatible with SPIKE, with
   * the additional fields {@code note} and {@code needsKeepers}.
   */
  public static final Endpoint<RestoreRequest, RestoreAnswer> OPERATOR_RESTORE = Endpoint
      .write(Routes.OPERATOR_RESTORE, RestoreRequest.class, RestoreAnswer.class, "operator restore")
      .withErrorsAs(RestoreAnswer.class);

  /**
   * Download a backup of the whole cluster. The request body is ignored. The response starts once the node has written
   * the backup to its own disk.
   */
  public static final Endpoint<byte[], byte[]> SAVE_BACKUP = Endpoint
      .read(Routes.BACKUP_SAVE, byte[].class, byte[].class, "backup save");

  /**
   * Upload the next chunk of a backup to an empty cluster, before bootstrap. The body is one chunk of the backup file
   * without its length prefix. Send the chunks in order; repeating one changes nothing. Returns 409 for a chunk of
   * another backup, or if the cluster is not empty.
   */
  public static final Endpoint<byte[], EmptyAnswer> RESTORE_BACKUP = Endpoint
      .write(Routes.BACKUP_RESTORE, byte[].class, EmptyAnswer.class, "backup restore");

  /** Identify the backup whose upload was interrupted. */
  public static final Endpoint<EmptyRequest, RestoreProgressResponse> RESTORE_PROGRESS = Endpoint
      .read(Routes.BACKUP_RESTORE_PROGRESS, EmptyRequest.class, RestoreProgressResponse.class, "backup restore");

  /**
   * Upload the next chunk of a backup for a rehearsal. It works like a restore, but the cluster will contact no rotation
   * target and write to no backup target, audit archive or Kubernetes Secret. Returns 400 if a node does not support that.
   */
  public static final Endpoint<byte[], EmptyAnswer> REHEARSE_BACKUP = Endpoint
      .write(Routes.BACKUP_REHEARSE, byte[].class, EmptyAnswer.class, "backup restore");

  /**
   * Delete the scheduled backups of another history of this cluster, such as the one that it was restored from. Returns
   * 409 until this history has a verified backup, and without {@code force} if the other one may still be running.
   */
  public static final Endpoint<DeleteBackupsRequest, DeleteBackupsResponse> DELETE_BACKUPS = Endpoint
      .write(Routes.BACKUP_DELETE, DeleteBackupsRequest.class, DeleteBackupsResponse.class, "backup delete");

  /**
   * Freeze the cluster for a planned move, and wait until all changes are at the backup target. Returns 409, without
   * freezing, if continuous backup does not work or a rotation is in progress. Returns 503 {@code frozen} if the upload
   * does not finish. Each call has a new final position.
   */
  public static final Endpoint<StartMoveRequest, StartMoveResponse> START_MOVE = Endpoint
      .write(Routes.MOVE_START, StartMoveRequest.class, StartMoveResponse.class, "move start");

  /**
   * Cancel a planned move, and accept writes again. Without {@code force}, returns 409 if the backup target shows a
   * restore or is unreachable. Idempotent.
   */
  public static final Endpoint<CancelMoveRequest, CancelMoveResponse> CANCEL_MOVE = Endpoint
      .write(Routes.MOVE_CANCEL, CancelMoveRequest.class, CancelMoveResponse.class, "move cancel");

  /** Read the fingerprints of what imports wrote. */
  public static final Endpoint<ImportReceiptsRequest, ImportReceiptsResponse> GET_IMPORT_RECEIPTS = Endpoint
      .read(Routes.IMPORT_RECEIPTS, ImportReceiptsRequest.class, ImportReceiptsResponse.class, "import receipts get")
      .withAction(Routes.ACTION_GET);

  /** Add and remove fingerprints of what imports wrote. Repeating the request changes nothing. */
  public static final Endpoint<ChangeImportReceiptsRequest, EmptyAnswer> CHANGE_IMPORT_RECEIPTS = Endpoint
      .write(Routes.IMPORT_RECEIPTS, ChangeImportReceiptsRequest.class, EmptyAnswer.class, "import receipts change");

  private OperatorEndpoints() {}
}
