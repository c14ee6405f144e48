package io.spike.cli.backup;

import io.spike.api.Position;
import io.spike.cli.line.CommandException;
import io.spike.nexus.backup.TargetHistory;
import io.spike.store.log.LogStore;
import java.io.IOException;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Selects the history to restore. Names only suggest one, because a copy that was written later can hold older data; its
 * signed log must then prove that it has the changes of the others.
 *
 * @param alternatives the histories that the operator has not ruled out
 */
record HistoryChoice(TargetHistories histories, TargetHistory chosen, List<TargetHistory> alternatives) {

  /** @param logKey empty if the operator has passed none */
  static HistoryChoice of(TargetHistories histories, String logKey, RestoreJob job) throws CommandException {
    String id = job.parsed.value(TargetFlags.HISTORY, "");
    Position frozenAt = TargetFlags.finalPosition(job.parsed);
    List<TargetHistory> ofCluster = prefer(histories.all(),
        each -> logKey.startsWith("spike/" + each.increments().cluster()));
    List<TargetHistory> ofEpoch = prefer(ofCluster, each -> frozenAt != null && each.epoch() == frozenAt.epoch());
    List<TargetHistory> candidates = id.isEmpty()
        ? ofEpoch.stream().filter(each -> ofEpoch.stream().noneMatch(later -> isUpgradedTo(each, later))).toList()
        : histories.all().stream().filter(each -> id.equals(each.id()) || id.equals(fullName(each))).toList();
    if (candidates.isEmpty())
      throw CommandException
          .usage("the target has no such history; " + describeOptions(histories) + histories.adviseOnVersions());
    // Anyone who can write to the target could sign a longer history with a key of their own.
    if (candidates.size() > 1 && logKey.isEmpty())
      throw CommandException.usage("the target has several histories; pass your copy of 'spike audit key' with "
          + TargetFlags.LOG_KEY + " to select the one that extends the others, or " + describeOptions(histories));
    TargetHistory chosen = Collections.max(candidates,
        Comparator.comparingLong(TargetHistory::epoch).thenComparing(TargetHistory::newestTime));
    return new HistoryChoice(histories, chosen, candidates.stream().filter(each -> !each.equals(chosen)).toList());
  }

  /** The matching histories, or all if none matches, so that a later check can name the mismatch. */
  private static List<TargetHistory> prefer(List<TargetHistory> all, Predicate<TargetHistory> condition) {
    return all.stream().anyMatch(condition) ? all.stream().filter(condition).toList() : all;
  }

  /** Only the bootstrapped cluster has the first epoch, so its unnamed backups are from before an upgrade. */
  private static boolean isUpgradedTo(TargetHistory earlier, TargetHistory later) {
    return earlier.isUnnamed() && !later.isUnnamed() && earlier.epoch() == 1 && later.epoch() == 1
        && earlier.increments().cluster().equals(later.increments().cluster())
        && !earlier.newestTime().isAfter(later.newestTime());
  }

  /** @param log that of the chosen history, signed by the operator's log key */
  void requireExtendsAlternatives(LogStore log, RestoreJob job)
      throws CommandException, IOException, InterruptedException {
    for (TargetHistory other : alternatives) {
      Optional<String> difference = new HistoryComparison(log, job).compareWithPredecessor(other);
      if (difference.isPresent())
        throw CommandException.usage("the target has several histories, and none provably has all changes: history "
            + other.id() + " " + difference.get() + "; " + describeOptions(histories));
      job.console.notice("using history " + chosen.id() + ", which has all changes of history " + other.id());
    }
  }

  private static String describeOptions(TargetHistories histories) {
    return "name the one that your clients used last with " + TargetFlags.HISTORY + ": " + histories.all().stream()
        .map(each -> fullName(each) + " (last written " + each.newestTime() + ")").collect(Collectors.joining(", "))
        + ".";
  }

  private static String fullName(TargetHistory history) {
    return history.increments().cluster() + "." + history.id();
  }
}
