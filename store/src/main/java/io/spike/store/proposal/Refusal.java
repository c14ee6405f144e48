package io.spike.store.proposal;

import java.util.List;

/**
 * The reason why the replicated state machine rejected a proposal, grouped by the type of object. A rejection changes
 * only the Raft position. Codes are part of the wire format between nodes.
 */
public sealed interface Refusal {

  /** Refusals that apply to any proposal. */
  sealed interface OfProposal extends Refusal {}

  /** Refusals of cluster commands. */
  sealed interface OfCluster extends Refusal {}

  /** Refusals that concern a tenant's record. */
  sealed interface OfTenant extends Refusal {}

  /** Refusals of secret commands. */
  sealed interface OfSecret extends Refusal {}

  /** Refusals of policy commands. */
  sealed interface OfPolicy extends Refusal {}

  /** Refusals of audit commands. */
  sealed interface OfAudit extends Refusal {}

  /** Refusals of commands about the log itself. */
  sealed interface OfLog extends Refusal {}

  /** Refusals of node commands. */
  sealed interface OfNode extends Refusal {}

  /** The bytes are not a valid proposal at this feature level. */
  record Malformed() implements OfProposal {}

  /** The proposal's expiry is before log time: the proposal arrived too late. */
  record Expired() implements OfProposal {}

  /** The proposal's expiry is more than ten minutes after log time. */
  record TooEarly() implements OfProposal {}

  /** Permissions changed since the mutation was authorized: authorize it again. */
  record StaleAuthorization() implements OfProposal {}

  /** Encrypted under a key epoch that is no longer current: encrypt it again. */
  record StaleEpoch() implements OfProposal {}

  /** A revision in the precondition is no longer current: derive the mutations again. */
  record StaleRevision() implements OfProposal {}

  /** The request id was used by the same caller for something else. */
  record RequestReused() implements OfProposal {}

  /**
   * The secret's live version or the policy's active version (0 for none) is not the expected one. For an import: the
   * secret's newest version is not below the imported one, or was written in this cluster.
   */
  record VersionConflict(long actual) implements OfSecret, OfPolicy {}

  /** There is no such secret. */
  record SecretUnknown() implements OfSecret {}

  /** None of the named versions could be undeleted. */
  record NothingRestored() implements OfSecret {}

  /** No such policy is active. */
  record PolicyUnknown() implements OfPolicy {}

  /** The tenant does not exist. */
  record TenantUnknown() implements OfTenant {}

  /** The tenant number is taken or was never next: retry with a larger one. */
  record TenantNumberTaken() implements OfTenant {}

  /** The tenant name is taken: it exists already. */
  record TenantNameTaken() implements OfTenant {}

  /** The tenant is suspended and accepts no writes. */
  record TenantSuspended() implements OfTenant {}

  /** The tenant is sealed and accepts no writes. */
  record TenantSealed() implements OfTenant {}

  /** The tenant was erased; no writes in it or about it are accepted. */
  record TenantErased() implements OfTenant {}

  /**
   * The tenant or one of its scopes would exceed a limit.
   *
   * @param scope scope number; 0 for the whole tenant
   * @param limit code of the {@link io.spike.store.tenant.TenantSetting}
   * @param max the limit's value
   * @param use current usage, or the value's size for the value size limit
   */
  record LimitReached(int scope, int limit, long max, long use) implements OfTenant {}

  /** The cluster is already initialized. */
  record AlreadyInitialized() implements OfCluster {}

  /** The log already has this, or is not ready for it yet. */
  record NothingNew() implements OfNode, OfCluster, OfAudit {}

  /** An operator sealed the cluster: only control entries are accepted. */
  record ClusterSealed() implements OfProposal {}

  /** An operator froze the cluster for a planned move: no changes are accepted. */
  record ClusterFrozen() implements OfProposal {}

  /** The cluster is not initialized, or its Keepers do not hold their shards yet. */
  record NotReady() implements OfProposal {}

  /** The checkpoint does not match this log: its origin, size, root or signature is wrong. */
  record CheckpointWrong() implements OfLog {}

  /** A state root was recorded less than a second ago, or only the log's own entries were added since. */
  record StateRootNotDue() implements OfLog {}

  /**
   * The checkpoint is valid, but too early, not larger than the newest, or covers nothing new except the log's own
   * entries.
   */
  record CheckpointNotDue() implements OfLog {}

  /** The code on the wire between nodes. */
  default int code() {
    return switch (this) {
      case Malformed _ -> 1;
      case Expired _ -> 2;
      case TooEarly _ -> 3;
      case StaleAuthorization _ -> 4;
      case StaleEpoch _ -> 5;
      case RequestReused _ -> 6;
      case VersionConflict _ -> 7;
      case SecretUnknown _ -> 8;
      case NothingRestored _ -> 9;
      case TenantUnknown _ -> 10;
      case TenantNumberTaken _ -> 11;
      case TenantNameTaken _ -> 12;
      case AlreadyInitialized _ -> 13;
      case NotReady _ -> 14;
      case StaleRevision _ -> 15;
      case CheckpointWrong _ -> 20;
      case CheckpointNotDue _ -> 21;
      case NothingNew _ -> 22;
      case StateRootNotDue _ -> 23;
      case PolicyUnknown _ -> 24;
      case ClusterSealed _ -> 30;
      case ClusterFrozen _ -> 31;
      case TenantSuspended _ -> 100;
      case TenantSealed _ -> 101;
      case TenantErased _ -> 102;
      case LimitReached _ -> 103;
    };
  }

  /** The numbers that follow the code on the wire; never empty. */
  default List<Long> details() {
    return switch (this) {
      case VersionConflict(long actual) -> List.of(actual);
      case LimitReached(int scope, int limit, long max, long use) -> List.of((long) scope, (long) limit, max, use);
      default -> List.of(0L);
    };
  }

  /** The refusal of a code, with its {@link #details}. */
  static Refusal of(int code, List<Long> details) {
    return switch (code) {
      case 1 -> new Malformed();
      case 2 -> new Expired();
      case 3 -> new TooEarly();
      case 4 -> new StaleAuthorization();
      case 5 -> new StaleEpoch();
      case 6 -> new RequestReused();
      case 7 -> new VersionConflict(details.getFirst());
      case 8 -> new SecretUnknown();
      case 9 -> new NothingRestored();
      case 10 -> new TenantUnknown();
      case 11 -> new TenantNumberTaken();
      case 12 -> new TenantNameTaken();
      case 13 -> new AlreadyInitialized();
      case 14 -> new NotReady();
      case 15 -> new StaleRevision();
      case 20 -> new CheckpointWrong();
      case 21 -> new CheckpointNotDue();
      case 22 -> new NothingNew();
      case 23 -> new StateRootNotDue();
      case 24 -> new PolicyUnknown();
      case 30 -> new ClusterSealed();
      case 31 -> new ClusterFrozen();
      case 100 -> new TenantSuspended();
      case 101 -> new TenantSealed();
      case 102 -> new TenantErased();
      case 103 ->
        new LimitReached(details.getFirst().intValue(), details.get(1).intValue(), details.get(2), details.get(3));
      default -> throw new IllegalArgumentException("refusal " + code + " is unknown");
    };
  }
}
