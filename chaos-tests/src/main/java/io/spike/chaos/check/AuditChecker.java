package io.spike.chaos.check;

import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.summingLong;

import io.spike.chaos.history.Action;
import io.spike.chaos.history.Event.Audited;
import io.spike.chaos.history.Event.JournalLoss;
import io.spike.chaos.history.Event.Operation;
import io.spike.chaos.history.Event.StoredVersion;
import io.spike.chaos.history.History;
import io.spike.chaos.history.Outcome;
import io.spike.chaos.history.AuditModeTenant;
import io.spike.chaos.history.Workload;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Checks that the cluster's audit log has a record of each write, read and denial that the clients saw, as
 * docs/reference/audit.md promises under "What is recorded". A read may lack its record if a fault destroyed the node's journal,
 * the local file in which records wait for replication, unless its tenant is in strict mode. A tenant in folded mode
 * aggregates reads, so only their total is checked.
 */
public final class AuditChecker implements Checker {

  private static final String READ_OPERATION = "secret get";

  @Override
  public List<String> check(History history) {
    List<String> violations = new ArrayList<>();
    checkWrites(history, violations);
    checkReads(history, violations);
    checkDenials(history, violations);
    return violations;
  }

  private static void checkWrites(History history, List<String> violations) {
    Map<String, Long> records = history.eventsOfType(Audited.class)
        .filter(record -> record.operation().equals("secret put") && record.outcome().isEmpty())
        .collect(groupingBy(record -> record.key() + "@" + record.version(), counting()));
    history.eventsOfType(StoredVersion.class).map(version -> version.key() + "@" + version.version())
        .filter(version -> records.getOrDefault(version, 0L) != 1)
        .forEach(version -> violations
            .add("the write of " + version + " has " + records.getOrDefault(version, 0L) + " records"));
  }

  private static void checkReads(History history, List<String> violations) {
    List<JournalLoss> losses = history.eventsOfType(JournalLoss.class).toList();
    Predicate<Operation> mustBeRecorded = read -> read.is(Outcome.OK)
        && (read.key().startsWith(AuditModeTenant.STRICT.pathPrefix()) || losses.stream().noneMatch(
            loss -> loss.node().equals(read.node()) && read.call() <= loss.end()
                && read.end() >= (read.key().startsWith(AuditModeTenant.FOLDED.pathPrefix())
                    ? loss.repeatsStart()
                    : loss.start())));
    List<Audited> records = history.eventsOfType(Audited.class)
        .filter(record -> record.operation().equals(READ_OPERATION)
            && record.outcome().isEmpty() && record.actor().contains("/workload/"))
        .toList();
    Map<String, Long> byRequest = records.stream()
        .collect(groupingBy(record -> record.key() + " " + record.request(), summingLong(Audited::count)));
    Map<String, Long> byKey = records.stream().collect(groupingBy(Audited::key, summingLong(Audited::count)));
    history.operationsByKey(Workload.REGISTER).forEach((key, operations) -> {
      List<Operation> reads = operations.stream().filter(operation -> operation.is(Action.READ)).toList();
      if (key.startsWith(AuditModeTenant.FOLDED.pathPrefix())) {
        long min = reads.stream().filter(mustBeRecorded).count();
        long max = reads.stream().filter(read -> read.is(Outcome.OK) || read.is(Outcome.UNKNOWN)).count();
        long recorded = byKey.getOrDefault(key, 0L);
        if (recorded < min || recorded > max) {
          violations.add("%s was read %d to %d times, but its records count %d".formatted(key, min, max, recorded));
        }
        return;
      }
      for (Operation read : reads) {
        long recorded = byRequest.getOrDefault(key + " " + read.request().id(), 0L);
        if (recorded > 1 || (recorded == 0 && mustBeRecorded.test(read))) {
          violations.add(read + " has " + recorded + " records");
        }
      }
    });
  }

  /** The policy workload stays below the rate at which denials are aggregated. */
  private static void checkDenials(History history, List<String> violations) {
    Map<String, Long> records = history.eventsOfType(Audited.class).filter(record -> record.outcome().equals("denied"))
        .collect(groupingBy(Audited::key, summingLong(Audited::count)));
    history.operationsByKey(Workload.POLICY).forEach((key, operations) -> {
      long denied = operations.stream().map(Operation::result)
          .filter(result -> result.status() == 401 || result.status() == 403).count();
      long recorded = records.getOrDefault(key, 0L);
      if (recorded < denied) {
        violations.add("%s was denied %d times, but its records count %d".formatted(key, denied, recorded));
      }
    });
  }
}
