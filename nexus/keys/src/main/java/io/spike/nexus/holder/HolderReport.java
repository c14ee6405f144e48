package io.spike.nexus.holder;

import io.spike.api.HolderStatus;
import io.spike.api.HoldersResponse;
import io.spike.api.cluster.ProblemCode;
import io.spike.nexus.backup.OpenPgpKeys;
import io.spike.nexus.cluster.NodeProblem;
import io.spike.store.cluster.Cluster;
import io.spike.store.metadata.HolderRegistration;
import io.spike.store.metadata.ShardHolder;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Describes the holders for the status.
 *
 * @param check empty if the target has not been checked since the last change
 */
record HolderReport(HolderRegistration registration, long revision, Cluster cluster, boolean isRehearsal,
    Optional<HolderTask.Check> check, Instant now) {

  HoldersResponse toResponse() {
    return new HoldersResponse(registration.holders().stream().map(this::describe).toList(), registration.threshold(),
        revision, !isRehearsal && registration.canReceiveNewKey(cluster), summarize(), coverage().uncovered());
  }

  List<NodeProblem> problems() {
    List<NodeProblem> found = new ArrayList<>();
    if (isRehearsal) {
      return found;
    }
    if (registration.hasValidWithdrawnShards(cluster)) {
      found.add(new NodeProblem(ProblemCode.HOLDER_ROTATION_PENDING, check.map(HolderTask.Check::rotationError)
          .filter(error -> !error.isEmpty())
          .orElse("root epoch " + cluster.validRootEpochs().getLast().number() + " is from before the change")));
    }
    if (!coverage().lostEpochs().isEmpty()) {
      found.add(new NodeProblem(ProblemCode.HOLDER_SHARDS_MISSING,
          "the target has too few intact shards of root epochs " + coverage().lostEpochs()));
    }
    if (coverage().needsFormerHolders()) {
      found.add(new NodeProblem(ProblemCode.HOLDER_SHARDS_MISSING,
          "the current holders cannot unseal root epoch " + cluster.rootEpoch()
              + "; confirm more, or export the shards"));
    }
    if (!registration.holders().isEmpty()) {
      checkHolders(found);
    }
    return found;
  }

  private void checkHolders(List<NodeProblem> found) {
    if (!registration.hasEnoughHolders()) {
      found.add(new NodeProblem(ProblemCode.TOO_FEW_HOLDERS, describeCount()));
    }
    if (registration.needsApproval(cluster)) {
      found.add(new NodeProblem(ProblemCode.HOLDERS_NOT_APPROVED, "the list is from before the last restore"));
    }
    registration.holders().stream()
        .filter(holder -> holder.key().isRevoked() || holder.key().isExpiredAt(now.getEpochSecond()))
        .forEach(holder -> found.add(
            new NodeProblem(ProblemCode.HOLDER_KEY_INVALID, "the key of " + holder.name() + " is " + stateOf(holder))));
    if (check.isEmpty() && registration.setNumber() > 0) {
      found.add(NodeProblem.unknown("the holders' shards have not been checked yet"));
    }
    NodeProblem.of(ProblemCode.HOLDER_SHARDS_MISSING, check.map(HolderTask.Check::error)).ifPresent(found::add);
  }

  private String summarize() {
    List<String> clauses = new ArrayList<>(List.of(describeCount()));
    if (isRehearsal) {
      return describeCount() + "; a rehearsal stores no shards";
    }
    if (!registration.hasEnoughHolders()) {
      clauses.add("too few to receive shards");
    } else if (registration.canReceive(cluster.root(), cluster)) {
      clauses.add("their shards of root epoch " + cluster.rootEpoch()
          + (coverage().coversCurrentKey()
              ? " are at the backup target (checked every minute)"
              : " are not verified at the backup target yet"));
    }
    if (registration.needsApproval(cluster)) {
      clauses.add("after the restore, they receive no new root key until 'spike operator holders approve'");
    }
    if (registration.needsRotation(cluster)) {
      clauses.add(registration.canReceiveNewKey(cluster)
          ? "the root key will be rotated"
          : "withdrawn shards stay valid until the root key is rotated");
    }
    check.map(HolderTask.Check::error).filter(error -> !error.isEmpty()).ifPresent(clauses::add);
    return String.join("; ", clauses);
  }

  private String describeCount() {
    return registration.confirmed().size() + " confirmed, with a threshold of " + registration.threshold();
  }

  private BackupCoverage coverage() {
    return check.map(HolderTask.Check::coverage).orElse(BackupCoverage.UNKNOWN);
  }

  private HolderStatus describe(ShardHolder holder) {
    return new HolderStatus(holder.name(), holder.key().fingerprint(), OpenPgpKeys.encryptionFingerprint(holder.key()),
        stateOf(holder), timeOf(holder.confirmedAt()),
        timeOf(holder.key().expiresAt()));
  }

  private String stateOf(ShardHolder holder) {
    if (holder.key().isRevoked()) {
      return "revoked";
    }
    return holder.key().isExpiredAt(now.getEpochSecond())
        ? "expired"
        : holder.isConfirmed() ? "confirmed" : "unconfirmed";
  }

  private static @Nullable Instant timeOf(long seconds) {
    return seconds == 0 ? null : Instant.ofEpochSecond(seconds);
  }
}
