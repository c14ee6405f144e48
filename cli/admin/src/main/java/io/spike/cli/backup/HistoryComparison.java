package io.spike.cli.backup;

import io.spike.cli.line.CommandException;
import io.spike.nexus.backup.TargetHistory;
import io.spike.store.EventStore;
import io.spike.store.files.FileTrees;
import io.spike.store.log.DataChanges;
import io.spike.store.log.LogStore;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Compares a log with the signed log of another history. Each result is a clause about that history; it is empty only
 * if the comparison has found no difference.
 *
 * @param log the log that is being restored
 */
record HistoryComparison(LogStore log, RestoreJob job) {

  /** Says why the log is not known to descend from the other history and to have all its changes. */
  Optional<String> compareWithPredecessor(TargetHistory other)
      throws CommandException, IOException, InterruptedException {
    Map<String, Long> included = includedHistories(log);
    if (other.end() <= included.getOrDefault(other.id(), 0L))
      return findDeletedEnd(other);
    return compare(other, theirs -> included.containsKey(theirs.shortHistoryId().orElseThrow())
        ? findMissingChange(theirs)
        : Optional.of("is no predecessor of " + log.shortHistoryId().orElseThrow()));
  }

  /** Says why the other history may have begun after the log's, and have changes that the log lacks. */
  Optional<String> compareWithSuccessor(TargetHistory other)
      throws CommandException, IOException, InterruptedException {
    // Names have whole seconds.
    if (other.newestTime().plusSeconds(1).isBefore(Instant.ofEpochSecond(0, log.historyStartTime())))
      return Optional.empty();
    return compare(other,
        theirs -> theirs.historyStartTime() < log.historyStartTime() ? Optional.empty() : findMissingChange(theirs));
  }

  private Optional<String> compare(TargetHistory other, Function<LogStore, Optional<String>> findDifference)
      throws CommandException, IOException, InterruptedException {
    Optional<String> deleted = findDeletedEnd(other);
    if (deleted.isPresent())
      return deleted;
    job.console.notice("comparing with history " + other.id());
    Path directory = job.tempPath("alternative");
    try (EventStore store = new ChainLoader(other, job.shards, job.console).load(other.end(), directory).orElse(null)) {
      if (store == null || store.state().sequence() < other.end())
        return Optional.of("cannot be read to its end");
      if (!Arrays.equals(store.state().requireCluster().logPublicKey(), log.state().requireCluster().logPublicKey()))
        return Optional.of("is signed by another key");
      return findDifference.apply(store.log());
    } finally {
      FileTrees.delete(directory);
    }
  }

  private static Optional<String> findDeletedEnd(TargetHistory other) throws InterruptedException {
    try {
      return other.listDeleted().stream().filter(each -> each.id().equals(other.id()) && each.end() > other.end())
          .findAny().map(_ -> "has later objects behind delete markers (read them with "
              + TargetFlags.ORIGINAL_VERSIONS + ")");
    } catch (IOException _) {
      // Not every store lists versions. The same listing for the restored history prints the warning.
      return Optional.empty();
    }
  }

  private Optional<String> findMissingChange(LogStore theirs) {
    Map<String, Long> included = includedHistories(log);
    long lastShared = includedHistories(theirs).entrySet().stream()
        .mapToLong(each -> Math.min(each.getValue(), included.getOrDefault(each.getKey(), 0L))).max().orElseThrow();
    // The entry that starts a history changes no data.
    long after = theirs.inheritedHistories().containsValue(lastShared) ? lastShared + 1 : lastShared;
    return DataChanges.findFirstAfter(theirs, after)
        .map(change -> "has changes from " + change.clusterEpoch() + "." + change.sequence() + " ("
            + Instant.ofEpochSecond(0, change.logTime()) + ") that history " + log.shortHistoryId().orElseThrow()
            + " lacks");
  }

  /** The log's last entry of each history. A history's ID is the hash of its first entry, so the IDs prove descent. */
  private static Map<String, Long> includedHistories(LogStore log) {
    Map<String, Long> included = new HashMap<>(log.inheritedHistories());
    included.put(log.shortHistoryId().orElseThrow(), log.state().sequence());
    return included;
  }
}
