package io.spike.chaos.history;

import java.util.List;
import java.util.Map;

/**
 * Something that happened during a fault test, written as one JSON line of its history. Times are nanoseconds since the
 * start; {@code call} is when a request was first sent. A register is a secret that clients read and write
 * concurrently.
 */
public sealed interface Event {

  /**
   * A request with all its retries.
   *
   * @param node where the last attempt went
   */
  record Operation(long call, long end, String node, Request request, Result result) implements Event {

    public boolean is(Action action) {
      return request.action() == action;
    }

    public boolean is(Workload workload) {
      return request.workload() == workload;
    }

    public boolean is(Outcome outcome) {
      return result.outcome() == outcome;
    }

    public String key() {
      return request.key();
    }

    @Override
    public String toString() {
      return "%s %s %s (request %s) on %s from %s to %s".formatted(request.api(), request.action(), key(), request.id(),
          node, Seconds.format(call), Seconds.format(end));
    }
  }

  /**
   * The time during which a fault was in force.
   *
   * @param end when the cause was removed
   * @param outage whether the fault may leave the cluster without a quorum or a key
   */
  record FaultWindow(long start, long end, String fault, List<String> targets, boolean outage) implements Event {}

  /** All nodes and Keepers were healthy again, or {@code problem} says why not. */
  record Recovery(long start, long end, String problem) implements Event {}

  /**
   * A fault may have destroyed the audit records that this node wrote during the interval to its journal, the local
   * file in which they wait for replication.
   *
   * @param repeatsStart where the interval begins for repeated reads, which wait longer
   */
  record JournalLoss(long start, long repeatsStart, long end, String node) implements Event {}

  /** A stopped node had {@code held} log entries before other nodes lost their disks; {@code found} can be exported afterwards. */
  record Copy(String node, long held, long found) implements Event {}

  /** A node's status misled the operator after disks were lost. */
  record WrongStatus(long time, String node, String problem) implements Event {}

  /** Time zero, in UTC like the servers' logs. */
  record Started(String utc) implements Event {}

  /** A node's health check began to pass or to fail. No response is a failure. */
  record Readiness(long time, String node, boolean ready) implements Event {}

  /** The status listed an outage between two faults, after the cluster had recovered. */
  record ReportedOutage(long call, long end, String code) implements Event {}

  /** A call of the Java client with all its retries; {@code error} is empty for success. */
  record ClientCall(long call, long end, String error) implements Event {}

  /** A write to a new secret, sent in a batch, with the number of versions that the secret had at the end. */
  record BatchedWrite(String key, Outcome outcome, long versions) implements Event {}

  record Elected(long time, String node) implements Event {}

  /** A server exited without a signal from the harness. */
  record Exit(long time, String server, int code, boolean expected) implements Event {}

  /** A write, as reported by the watch on {@code prefix}. */
  record Watched(String prefix, long position, String key, long version) implements Event {}

  /** A watch on {@code prefix} ran from before the first write until after the last. */
  record WatchClosed(String prefix) implements Event {}

  /** A version of a register after the run; {@code data} is empty if the version could not be found. */
  record StoredVersion(String key, long version, Map<String, String> data) implements Event {}

  /** What one node held after the run: its Merkle tree head, and the registers that it serves without a quorum. */
  record Replica(String node, String treeHead, Map<String, Map<String, String>> registers) implements Event {}

  /** A record of the cluster's audit log; {@code outcome} is empty for success. */
  record Audited(String actor, String operation, String key, long version, String outcome, String request,
      long count) implements Event {}

  /** A node's status called a higher log position safe than any before. */
  record Safe(long time, String node, long position) implements Event {}

  /** The backup target stored nothing during this interval. */
  record TargetOutage(long start, long end) implements Event {}

  /** All servers were destroyed. The target had caught up with all earlier faults, and worked until {@code healthyUntil}. */
  record SiteLost(long time, long healthyUntil) implements Event {}

  /** A new cluster was restored from the target, up to this log position. */
  record Restored(long time, long position) implements Event {}

  /**
   * A ciphertext that a client received after it had rotated the key.
   *
   * @param problem why the restored cluster does not decrypt it; empty if it does
   */
  record Ciphertext(long received, String engine, String problem) implements Event {}
}
