package io.spike.keeper;

import io.spike.api.KeeperState;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;

/**
 * The latest state of each Keeper: whether it holds its shard of the root key. Logs a Keeper's state only when it
 * changes. Thread-safe.
 */
final class KeeperReports {

  private final Logger log;
  private volatile List<KeeperReport> reports;

  KeeperReports(KeeperClient keepers, int count, Logger log) {
    this.log = log;
    var unknown = new ArrayList<KeeperReport>();
    for (int index = 1; index <= count; index++) {
      unknown.add(KeeperReport.unknown(keepers, index));
    }
    this.reports = List.copyOf(unknown);
  }

  List<KeeperReport> all() {
    return reports;
  }

  /** One clause for each Keeper that ever returned a wrong shard, even if it has been repaired since. */
  List<String> describeWrongShards() {
    return reports.stream().filter(report -> report.wrongShardCount() > 0)
        .map(report -> "Keeper " + report.index() + " at " + report.address() + " returned a wrong shard "
            + (report.wrongShardCount() == 1 ? "once" : report.wrongShardCount() + " times"))
        .toList();
  }

  boolean allHoldShards() {
    return reports.stream().allMatch(report -> report.state() == KeeperState.HOLDS_SHARD);
  }

  /** Continues the counts of an earlier instance for the same Keepers. */
  synchronized void carryOverCounts(KeeperReports before) {
    List<KeeperReport> counted = before.reports;
    reports = reports.stream()
        .map(report -> report.index() > counted.size()
            ? report
            : report
                .withWrongShardCount(report.wrongShardCount() + counted.get(report.index() - 1).wrongShardCount()))
        .toList();
  }

  /** One per Keeper, index 1 first. */
  synchronized void replace(List<KeeperReport> next) {
    var counted = new ArrayList<KeeperReport>();
    for (int i = 0; i < next.size(); i++) {
      KeeperReport before = reports.get(i);
      KeeperReport after = next.get(i);
      boolean wrong = after.state() == KeeperState.WRONG_SHARD;
      counted.add(after.withWrongShardCount(before.wrongShardCount() + (wrong ? 1 : 0)));
      if (before.state() != after.state()) {
        logReport(after);
      }
    }
    reports = List.copyOf(counted);
  }

  private void logReport(KeeperReport report) {
    switch (report.state()) {
      case HOLDS_SHARD -> log.info("Keeper {} at {} holds its shard", report.index(), report.address());
      case EMPTY -> log.warn("Keeper {} at {} holds no shard", report.index(), report.address());
      case UNREACHABLE, WRONG_SHARD -> log.warn("{}", report.detail());
      case UNKNOWN -> log.debug("Keeper {} at {} has not been checked", report.index(), report.address());
    }
  }
}
