package io.spike.nexus.freeze;

import io.spike.api.CancelMoveRequest;
import io.spike.api.CancelMoveResponse;
import io.spike.api.ErrorCode;
import io.spike.nexus.backup.BackupCatalog;
import io.spike.nexus.backup.MoveMarkers;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Failure;
import io.spike.nexus.call.Result;
import io.spike.nexus.log.Clocks;
import io.spike.nexus.log.LogReader;
import io.spike.nexus.log.LogWriter;
import io.spike.store.EventStore;
import io.spike.store.proposal.Caller;
import io.spike.store.proposal.Outcome;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Ends the freeze of a planned move, unless a restore has taken over. Thread-safe. */
public record MoveCancellation(EventStore store, LogReader reader, LogWriter writer,
    Supplier<Optional<BackupCatalog>> catalog) {

  private static final Logger LOG = LoggerFactory.getLogger(MoveCancellation.class);
  /** Leaves a forced cancellation the time to commit, even if the target hangs. */
  private static final Duration TARGET_TIMEOUT = Duration.ofSeconds(5);

  public Result<CancelMoveResponse> cancel(Call call, CancelMoveRequest request) throws Exception {
    reader.catchUp(call.deadline());
    long freeze = store.state().requireCluster().frozenSequence();
    if (freeze == 0) {
      return new Result<>(new CancelMoveResponse(false, List.of(), null), store.state().position());
    }
    Caller caller = call.permissions().authorize(store.state());
    Optional<String> risk = TargetCheck.run("a restore", TARGET_TIMEOUT,
        () -> excludeRestores(freeze, request.force()));
    if (risk.isPresent() && !request.force()) {
      throw Failure.of(ErrorCode.ENTITY_EXISTS, "the cluster stays frozen: " + risk.get()
          + "; make sure that no new cluster runs or is being restored, then add --force");
    }
    if (writer.submitControlEntry(() -> store.controlProposals().unfreeze(caller, freeze),
        call.deadline()) instanceof Outcome.Accepted) {
      call.audit().setRecordedByEntry();
      LOG.warn("{} canceled the planned move{}", caller.spiffeId(), risk.map(text -> ", although " + text).orElse(""));
    } else if (store.state().isFrozen()) {
      throw Failure.of(ErrorCode.ENTITY_EXISTS,
          "the cluster stays frozen: another request has restarted the move; check 'spike status'");
    }
    return new Result<>(new CancelMoveResponse(true, risk.stream().toList(), null), store.state().position());
  }

  /** Returns why another cluster may have taken over; empty if no restore of this freeze can complete any more. */
  private Optional<String> excludeRestores(long freeze, boolean force) throws IOException, InterruptedException {
    BackupCatalog backups = catalog.get().orElseThrow(() -> new IOException("this node has no backup target"));
    MoveMarkers markers = backups.moveMarkers();
    String own = markers.addCancellation(freeze);
    boolean proceeds = force;
    try {
      Optional<String> successor = findSuccessor(backups, markers);
      proceeds |= successor.isEmpty();
      return successor;
    } finally {
      if (!proceeds) {
        markers.remove(own);
      }
    }
  }

  private Optional<String> findSuccessor(BackupCatalog backups, MoveMarkers markers)
      throws IOException, InterruptedException {
    if (!markers.claims().isEmpty()) {
      return Optional.of("a restore has claimed this cluster at the backup target");
    }
    Instant start = Clocks.instant(store.log().historyStartTime());
    return backups.list().others().stream().filter(other -> other.isSuccessorOf(backups.epoch(), start)).findFirst()
        .map(other -> "a restored cluster has written to the backup target, as history " + other.id());
  }
}
