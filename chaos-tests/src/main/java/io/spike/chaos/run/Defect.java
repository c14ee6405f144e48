package io.spike.chaos.run;

import io.spike.chaos.report.Verdict;
import java.io.IOException;

/** The deliberate bugs that the harness must catch, with the scenario and the checker that do so. */
enum Defect {

  // @formatter:off
  SKIP_FSYNC(Scenario.BLACKOUT, "durability"),
  UNCONFIRMED_READS(Scenario.ISOLATION, "linearizability"),
  FORGET_REQUEST_IDS(Scenario.ISOLATION, "exactly-once"),
  DROP_AUDIT_RECORD(Scenario.ISOLATION, "audit");
  // @formatter:on

  private final Scenario scenario;
  private final String checker;

  Defect(Scenario scenario, String checker) {
    this.scenario = scenario;
    this.checker = checker;
  }

  Scenario scenario() {
    return scenario;
  }

  String checker() {
    return checker;
  }

  /**
   * Nodes that lost different entries violate Raft's assumptions and may never recover. The run then fails before it can
   * read the final state.
   */
  boolean isCaughtBy(Verdict verdict) {
    return verdict.failedCheckers().contains(checker)
        || (this == SKIP_FSYNC && verdict.totals().faults() > 0 && verdict.failedCheckers().contains("completion"));
  }

  void injectInto(BrokenBuild build) throws IOException {
    switch (this) {
      case SKIP_FSYNC -> build.flushOnlyOnClose("ratis-server",
          "org/apache/ratis/server/raftlog/segmented/BufferedWriteChannel");
      case UNCONFIRMED_READS -> build.edit("raft", "io/spike/raft/read/Reads", "if (self.equals(node.leader())) {",
          "if (node.term() > 0) { return CompletableFuture.completedFuture(null); } if (self.equals(node.leader())) {");
      case FORGET_REQUEST_IDS -> build.edit("store", "io/spike/store/log/Applier",
          "findDuplicateOutcome(proposal);", "null;");
      // The client numbers its requests, so this drops one record in ten.
      case DROP_AUDIT_RECORD -> build.edit("nexus/audit", "io/spike/nexus/audit/Audit", "accessLog.append(events);",
          "if (!events.getFirst().requestId().matches(\"r[0-9]*5\")) { accessLog.append(events); }");
    }
  }

  @Override
  public String toString() {
    return Options.toKebabCase(this);
  }
}
