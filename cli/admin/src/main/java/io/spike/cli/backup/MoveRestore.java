package io.spike.cli.backup;

import io.spike.api.Position;
import io.spike.cli.command.Progress;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.ParsedArguments;
import io.spike.client.SpikeClient;
import io.spike.nexus.backup.BackupTarget;
import io.spike.nexus.backup.FreezeCheck;
import io.spike.nexus.backup.Increments;
import io.spike.nexus.backup.MoveMarkers;
import io.spike.store.backup.Backup;
import io.spike.store.cluster.Cluster;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Completes a planned move: restores a log that ends frozen, unless the old cluster has accepted writes again. */
final class MoveRestore {

  private static final Duration CONFIRMATION_TIMEOUT = Duration.ofSeconds(20);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

  private final RestoreJob job;
  private final MoveMarkers markers;
  private final FreezeCheck laterObjects;
  private final long frozenSequence;
  private Optional<String> ownClaim = Optional.empty();

  private MoveRestore(RestoreJob job, Increments increments, Backup backup) {
    this.job = job;
    this.markers = new MoveMarkers(increments.target(), increments.cluster(), increments.history());
    this.laterObjects = new FreezeCheck(increments, backup);
    this.frozenSequence = backup.cluster().frozenSequence();
  }

  /** Verifies the move without writing to the target. Empty if this restore does not complete one. */
  static Optional<MoveRestore> of(RestoreJob job, Increments increments, Backup backup)
      throws CommandException, IOException, InterruptedException {
    ParsedArguments parsed = job.parsed;
    requireFrozenAt(TargetFlags.finalPosition(parsed), backup);
    if (!backup.cluster().isFrozen() || TargetFlags.mayLoseWrites(parsed) || parsed.has(BackupRestore.REHEARSAL))
      return Optional.empty();
    MoveRestore move = new MoveRestore(job, increments, backup);
    Optional<String> cancellation = move.findCancellation();
    if (cancellation.isPresent())
      throw new CommandException(ExitCode.CONFLICT, "nothing was restored: " + cancellation.get()
          + "; run 'spike operator move start' again or, if the old cluster is lost, restore with "
          + TargetFlags.ALLOW_INCOMPLETE + " and without " + TargetFlags.FINAL + ".");
    if (!move.markers.claims().isEmpty())
      job.console.notice(
          "warning: an earlier restore has claimed the old cluster; if it completed, delete that copy, whose writes are not included");
    return Optional.of(move);
  }

  private static void requireFrozenAt(@Nullable Position expected, Backup backup) throws CommandException {
    Cluster cluster = backup.cluster();
    Position actual = cluster.isFrozen() ? new Position(cluster.clusterEpoch(), cluster.frozenSequence()) : null;
    if (expected != null && !expected.equals(actual))
      throw new CommandException(ExitCode.VERIFICATION_FAILED, "nothing was restored: " + (actual == null
          ? "the backups end at " + backup.position() + ", where the cluster is not frozen"
          : "the backups are frozen at " + actual + ", not at " + expected)
          + "; check the target, or run 'spike operator move start' again and use the position that it prints.");
  }

  int upload(SpikeClient client, Path file) throws CommandException {
    BackupUpload.send(client, file.toString(), job, this::claim);
    boolean isConfirmed = awaitConfirmation();
    job.console.out().println(isConfirmed
        ? "No write is lost: the old cluster is frozen, and the restore has all its changes."
        : "The restore has all changes up to the freeze, but the old cluster has not confirmed that it is still frozen. It may be "
            + "stopped, or this target may be read-only or a copy. Check that the move was not canceled, and stop the old cluster.");
    job.console
        .notice("after unsealing, point the clients to this cluster, and stop the old one and its controllers. If you "
            + "have rotation rules, then run 'spike secret rotation resume'");
    job.console.notice("this cluster lacks the audit records of reads that the old one still serves; to keep them, run "
        + "'spike audit export' there before you stop it");
    return isConfirmed || !job.parsed.has(TargetFlags.FINAL) ? ExitCode.OK : ExitCode.INCOMPLETE;
  }

  /** A copy of the target would not show a later cancellation. */
  private boolean awaitConfirmation() {
    Instant deadline = Instant.now().plus(CONFIRMATION_TIMEOUT);
    try (Progress _ = Progress.start(job.console, "waiting for the old cluster")) {
      while (ownClaim.isPresent() && Instant.now().isBefore(deadline)) {
        if (markers.isConfirmed(ownClaim.get()))
          return true;
        Thread.sleep(POLL_INTERVAL);
      }
    } catch (IOException e) {
      job.console.notice("warning: " + BackupTarget.describe(e));
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
    return false;
  }

  /** As late as possible, so that a failed upload does not stand in the way of a cancellation. */
  private void claim() throws CommandException {
    try {
      Optional<String> claim = writeClaim();
      Optional<String> cancellation = findCancellation();
      if (cancellation.isPresent()) {
        if (claim.isPresent())
          withdraw(claim.get());
        throw new CommandException(ExitCode.CONFLICT, "the restore was not completed: " + cancellation.get()
            + "; to move later, empty the new nodes' data directories and run 'spike operator move start' again.");
      }
      ownClaim = claim;
    } catch (IOException | InterruptedException e) {
      throw TargetHistories.failure(e);
    }
  }

  /** A disaster recovery must work with read-only access. */
  private Optional<String> writeClaim() throws CommandException, InterruptedException {
    try {
      return Optional.of(markers.addClaim(frozenSequence));
    } catch (IOException e) {
      String problem = "cannot write the move's claim to the target (" + e.getMessage() + ")";
      if (job.parsed.has(TargetFlags.FINAL))
        throw new CommandException(ExitCode.UNAVAILABLE,
            "the restore was not completed: " + problem + "; run it again with write access.");
      job.console.notice("warning: " + problem);
      return Optional.empty();
    }
  }

  private void withdraw(String claim) throws InterruptedException {
    try {
      markers.remove(claim);
    } catch (IOException e) {
      job.console.notice(
          "warning: cannot delete " + claim + " (" + e.getMessage() + "); until you do, a cancellation needs --force");
    }
  }

  private Optional<String> findCancellation() throws IOException, InterruptedException {
    Optional<String> marker = markers.cancellations(frozenSequence).stream().findFirst();
    return marker.isPresent()
        ? Optional.of(marker.get() + " shows that the move was canceled")
        : laterObjects.findEnd();
  }
}
