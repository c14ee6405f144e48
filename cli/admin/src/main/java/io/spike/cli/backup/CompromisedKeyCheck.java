package io.spike.cli.backup;

import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.nexus.backup.CompromiseMarkers;
import io.spike.nexus.backup.TargetHistory;
import io.spike.store.CompromisedKeys;
import io.spike.store.log.LogStore;
import java.io.IOException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/** Keeps a restore from silently bringing back the keys that were replaced after a compromise. */
record CompromisedKeyCheck(RestoreJob job) {

  static final String ALLOW = "--allow-compromised-keys";

  /**
   * Returns whether the restore brings such keys back, with the operator's consent.
   *
   * @param latest the longest log that is known, which may be {@code restored}
   */
  boolean requireConsent(LogStore restored, LogStore latest, Optional<TargetHistory> history)
      throws IOException, InterruptedException, CommandException {
    Optional<Instant> marked = history.isEmpty()
        ? Optional.empty()
        : new CompromiseMarkers(history.get().increments().target(), history.get().increments().cluster()).latest();
    Optional<Instant> undone = Stream
        .concat(marked.stream(), CompromisedKeys.latestRecoveryOf(latest).map(CompromisedKeys.Recovery::time).stream())
        .max(Comparator.naturalOrder())
        .filter(time -> CompromiseMarkers.isLater(time, CompromisedKeys.latestRecoveryOf(restored)));
    if (undone.isEmpty())
      return false;
    String danger = "this state has the compromised keys that were replaced at "
        + undone.get().truncatedTo(ChronoUnit.SECONDS) + ", which decrypt its new data and forge its tokens";
    if (!job.parsed.has(ALLOW))
      throw new CommandException(ExitCode.VERIFICATION_FAILED,
          "nothing was restored: " + danger + "; restore a later state, or add " + ALLOW + ".");
    job.console
        .notice("warning: " + danger + "; keep clients away until you have run 'spike operator rotate all' again");
    return true;
  }
}
