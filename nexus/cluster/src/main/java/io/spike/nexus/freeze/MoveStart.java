package io.spike.nexus.freeze;

import io.spike.api.ContinuousBackupStatus;
import io.spike.api.ErrorCode;
import io.spike.api.Position;
import io.spike.api.Reason;
import io.spike.api.Rotation;
import io.spike.api.StartMoveRequest;
import io.spike.api.StartMoveResponse;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Failure;
import io.spike.nexus.call.Result;
import io.spike.nexus.journal.JournalDrain;
import io.spike.nexus.log.LogReader;
import io.spike.nexus.log.LogWriter;
import io.spike.nexus.secret.UnfinishedRotations;
import io.spike.nexus.shipping.ContinuousBackup;
import io.spike.store.EventStore;
import io.spike.store.proposal.Caller;
import io.spike.store.proposal.Outcome;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Freezes the cluster, and waits until its log is safe at the backup target. Thread-safe.
 *
 * @param target the location of that target
 */
public record MoveStart(EventStore store, LogReader reader, LogWriter writer, ContinuousBackup backup,
    JournalDrain journals, UnfinishedRotations rotations, String target) {

  private static final Logger LOG = LoggerFactory.getLogger(MoveStart.class);
  private static final Duration RESPONSE_TIME = Duration.ofMillis(500);
  /** A day of constant changes takes over 40 requests to list. */
  private static final Duration LISTING_TIMEOUT = Duration.ofSeconds(20);
  private static final String OPEN_ROOT_ROTATION = "a root key rotation is in progress; complete it as 'spike status' shows";

  public Result<StartMoveResponse> start(Call call, StartMoveRequest request) throws Exception {
    reader.catchUp(call.deadline());
    requireNone(findObstacle(request.force()));
    requireNone(
        findGapUpTo(backup.status().map(ContinuousBackupStatus::safePosition).map(Position::sequence).orElse(0L)));
    // The listing may have outlasted the call's deadline, and a rotation may have started meanwhile.
    Instant deadline = Call.deadlineFromNow();
    requireNone(findObstacle(request.force()));
    Position position = freeze(call, deadline);
    List<String> warnings = new ArrayList<>();
    journals.flushAll().forEach(node -> warnings.add("node " + node
        + " could not commit its pending audit records, so the new cluster may lack them"));
    int unfinished = rotations.find().size();
    if (unfinished > 0) {
      warnings.add("unfinished rotations: " + unfinished + "; their published credentials may not work until the new "
          + "cluster resumes them or you cancel the move; see 'spike secret rotation list'");
    }
    awaitSafe(deadline);
    if (store.state().requireCluster().frozenSequence() != position.sequence()) {
      throw Failure.of(ErrorCode.ENTITY_EXISTS,
          "another request has canceled or restarted the move; check 'spike status'");
    }
    return new Result<>(new StartMoveResponse(position, target, warnings, null), store.state().position());
  }

  private Optional<String> findObstacle(boolean force) {
    if (store.state().requireCluster().rotation() != null) {
      return Optional.of(OPEN_ROOT_ROTATION);
    }
    // Once the cluster is frozen, waiting for a rotation is futile.
    if (!force && !store.state().isFrozen()
        && rotations.find().stream().anyMatch(rotation -> rotation.state() == Rotation.State.RUNNING)) {
      return Optional.of("a credential is being rotated, and could not be published; retry when "
          + "'spike secret rotation list' shows none as running, or add --force");
    }
    return backup.problem();
  }

  /** Also if the cluster is frozen: a new position outdates the marker of a cancellation that did not finish. */
  private Position freeze(Call call, Instant deadline) throws Exception {
    Caller caller = call.permissions().authorize(store.state());
    Outcome outcome = writer.submitControlEntry(() -> store.controlProposals().freeze(caller), deadline);
    if (!(outcome instanceof Outcome.Accepted accepted)) {
      throw failure("a key rotation has just started; check 'spike status'");
    }
    call.audit().setRecordedByEntry();
    LOG.warn("{} froze the cluster for a planned move", caller.spiffeId());
    return new Position(accepted.clusterEpoch(), accepted.sequence());
  }

  private void awaitSafe(Instant deadline) throws Exception {
    // Includes the records that other nodes have just committed.
    reader.catchUpNow(deadline);
    long sequence = store.state().sequence();
    if (!backup.awaitSafe(sequence, deadline.minus(RESPONSE_TIME))) {
      throw failure(backup.problem().orElse("the upload did not finish in time"));
    }
    requireNone(findGapUpTo(sequence));
  }

  /** The leader's last check can be minutes old. */
  private Optional<String> findGapUpTo(long sequence) throws InterruptedException {
    return TargetCheck.run("missing objects", LISTING_TIMEOUT, () -> backup.catalog().findGapUpTo(sequence)
        .map(gap -> gap + "; put the object back, or wait until 'spike status' shows a new full backup"));
  }

  private void requireNone(Optional<String> obstacle) throws Failure {
    if (obstacle.isPresent()) {
      throw failure(obstacle.get());
    }
  }

  private Failure failure(String cause) {
    return store.state().isFrozen()
        ? Failure.notReady(Reason.FROZEN, "the cluster is frozen, but its last changes are not confirmed at the backup "
            + "target; run 'spike operator move start' again, or 'spike operator move cancel'. The cause: " + cause)
        : Failure.of(ErrorCode.ENTITY_EXISTS, "the move was not started: " + cause);
  }
}
