package io.spike.chaos.check;

import static io.spike.chaos.check.Histories.KEY;
import static io.spike.chaos.check.Histories.SECOND;
import static io.spike.chaos.check.Histories.data;
import static io.spike.chaos.check.Histories.history;
import static io.spike.chaos.check.Histories.list;
import static io.spike.chaos.check.Histories.operation;
import static io.spike.chaos.check.Histories.put;
import static io.spike.chaos.check.Histories.read;
import static io.spike.chaos.check.Histories.stored;
import static io.spike.chaos.history.Outcome.NOT_SENT;
import static io.spike.chaos.history.Outcome.OK;
import static io.spike.chaos.history.Outcome.UNKNOWN;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.spike.chaos.history.Action;
import io.spike.chaos.history.Api;
import io.spike.chaos.history.Event;
import io.spike.chaos.history.Event.Audited;
import io.spike.chaos.history.Event.Watched;
import io.spike.chaos.history.Workload;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each checker accepts what is allowed, and finds a planted violation of each of its rules. */
class HistoryCheckersTest {

  private static void accepts(Checker checker, Event... events) throws Exception {
    assertThat(checker.check(history(events))).isEmpty();
  }

  private static void finds(String violation, Checker checker, Event... events) throws Exception {
    assertThat(checker.check(history(events))).anyMatch(found -> found.contains(violation));
  }

  @Test
  void linearizabilityCheckerRejectsStaleAndNeverStoredValues() throws Exception {
    Checker checker = new LinearizabilityChecker();
    accepts(checker, put(0, "a", OK, 1), put(2, "b", OK, 2), read(2, KEY, "a"), read(4, KEY, "b"));
    finds("read4", checker, put(0, "a", OK, 1), put(2, "b", OK, 2), read(4, KEY, "a"));
    accepts(checker, put(0, "a", OK, 1), put(2, "b", UNKNOWN, 0), read(6, KEY, "a"), read(8, KEY, "b"), stored(2, "b"));
    finds("read8", checker, put(0, "a", OK, 1), put(2, "b", UNKNOWN, 0), read(8, KEY, "b"), stored(1, "a"));
  }

  @Test
  void durabilityCheckerDetectsLostOrOverwrittenWrite() throws Exception {
    Checker checker = new DurabilityChecker();
    accepts(checker, put(0, "a", OK, 1), put(2, "b", UNKNOWN, 0), stored(1, "a"));
    finds("is lost", checker, put(0, "a", OK, 1));
    finds("is lost", checker, put(0, "a", OK, 1), put(2, "b", UNKNOWN, 0), stored(1, "b"), stored(2, "a"));
  }

  @Test
  void exactlyOnceCheckerDetectsDuplicateUnsentAndUnrequestedWrites() throws Exception {
    Checker checker = new ExactlyOnceChecker();
    accepts(checker, put(0, "a", OK, 1), put(2, "b", UNKNOWN, 0), stored(1, "a"), stored(2, "b"));
    finds("[1, 2]", checker, put(0, "a", OK, 2), stored(1, "a"), stored(2, "a"));
    finds("NOT_SENT", checker, put(0, "a", NOT_SENT, 0), stored(1, "a"));
    finds("no request wrote", checker, stored(1, "a"));
  }

  @Test
  void revocationCheckerDetectsAccessAfterConfirmedRevocation() throws Exception {
    Checker checker = RevocationChecker.REVOKED;
    Event granted = suspension(0, Action.GRANT, 200);
    Event revoked = suspension(2, Action.REVOKE, 200);
    accepts(checker, granted, revoked, suspension(2, Action.READ, 200), suspension(4, Action.READ, 423));
    finds("succeeded after", checker, granted, revoked, suspension(4, Action.READ, 200),
        suspension(6, Action.GRANT, 200));
    finds("succeeded after", checker, granted, revoked, suspension(4, Action.PUT, 200));
    accepts(checker, revoked, suspension(4, Action.GRANT, 200), suspension(6, Action.READ, 200));
    accepts(checker, suspension(0, Action.GRANT, 503), revoked, suspension(6, Action.READ, 200));
    accepts(checker, suspension(2, Action.REVOKE, 503), suspension(6, Action.READ, 200));
  }

  private static Event suspension(long time, Action action, int status) {
    return operation(time, Workload.SUSPENSION, action, "tenant", status);
  }

  @Test
  void checkerDetectsReadOfDestroyedSecretEvenAfterUndelete() throws Exception {
    finds("succeeded after", RevocationChecker.DESTROYED, onSecret(0, Action.DESTROY), onSecret(2, Action.UNDELETE),
        onSecret(4, Action.READ));
  }

  private static Event onSecret(long time, Action action) {
    return operation(time, Workload.DESTROY, action, "folder/a", 200);
  }

  @Test
  void listCheckerDetectsMissingAndUnexpectedSecretPaths() throws Exception {
    Checker checker = new ListChecker();
    Event written = onSecret(2, Action.PUT);
    Event destroyed = onSecret(6, Action.DESTROY);
    accepts(checker, written, destroyed, list(2, Api.NATIVE), list(4, Api.NATIVE, "folder/a"), list(8, Api.NATIVE),
        list(8, Api.VAULT, "folder/a"));
    finds("lacks", checker, written, destroyed, list(4, Api.NATIVE));
    finds("lacks", checker, written, destroyed, list(8, Api.VAULT));
    finds("contains", checker, written, destroyed, list(8, Api.NATIVE, "folder/a"));
    finds("contains", checker, written, list(0, Api.NATIVE, "folder/a"));
  }

  @Test
  void auditCheckerRequiresOneRecordPerWriteAndDenial() throws Exception {
    Checker checker = new AuditChecker();
    Event write = new Audited("app", "secret put", KEY, 1, "", "", 1);
    accepts(checker, stored(1, "a"), write);
    finds("has 0 records", checker, stored(1, "a"));
    finds("has 2 records", checker, stored(1, "a"), write, write);
    Event denied = operation(0, Workload.POLICY, Action.READ, "path", 401);
    accepts(checker, denied, new Audited("guest", "secret get", "path", 0, "denied", "", 1));
    finds("denied 1 times", checker, denied);
  }

  @Test
  void auditCheckerToleratesRecordsLostWithDiskExceptInStrictMode() throws Exception {
    Checker checker = new AuditChecker();
    Event loss = new Event.JournalLoss(4 * SECOND, 0, 6 * SECOND, "nexus-1");
    accepts(checker, read(0, KEY, "a"), access(KEY, "read0", 1), read(4, KEY, "a"), loss);
    finds("has 0 records", checker, read(0, KEY, "a"), loss);
    finds("has 2 records", checker, read(0, KEY, "a"), access(KEY, "read0", 1), access(KEY, "read0", 1));
    finds("has 0 records", checker, read(4, "tenants/strict/registers/0", "a"), loss);
    accepts(checker, read(1, "tenants/folded/registers/0", "a"), loss);
  }

  @Test
  void auditCheckerVerifiesCountOfAggregatedReadRecords() throws Exception {
    Checker checker = new AuditChecker();
    String key = "tenants/folded/registers/0";
    accepts(checker, read(0, key, "a"), read(2, key, "a"), access(key, "read2", 2));
    finds("count 1", checker, read(0, key, "a"), read(2, key, "a"), access(key, "read2", 1));
    finds("count 3", checker, read(0, key, "a"), read(2, key, "a"), access(key, "read2", 3));
  }

  private static Event access(String key, String request, long count) {
    return new Audited("spiffe://spike.ist/workload/app", "secret get", key, 1, "", request, count);
  }

  @Test
  void watchCheckerDetectsMissingDuplicateAndReorderedEvents() throws Exception {
    Checker checker = new WatchChecker();
    Event closed = new Event.WatchClosed("");
    Event first = new Watched("", 10, KEY, 1);
    Event second = new Watched("", 11, KEY, 2);
    accepts(checker, first, second, closed, stored(2, "b"));
    finds("followed version 0", checker, second, closed, stored(2, "b"));
    finds("followed version 1", checker, first, first, second, closed, stored(2, "b"));
    finds("position 10", checker, first, new Watched("", 9, KEY, 2), closed, stored(2, "b"));
    finds("ended at", checker, first, closed, stored(2, "b"));
  }

  @Test
  void replicaCheckerDetectsLostDataAndMisleadingNodeStatus() throws Exception {
    Checker checker = new SurvivingDataChecker();
    accepts(checker, new Event.Copy("nexus-1", 40, 40), new Event.Copy("nexus-2", 40, 41));
    finds("only 0 can be exported", checker, new Event.Copy("nexus-1", 40, 0));
    finds("advises bootstrap", checker, new Event.WrongStatus(0, "nexus-1", "advises bootstrap"));
  }

  @Test
  void convergenceCheckerDetectsReplicasWithDifferentLogsOrValues() throws Exception {
    Checker checker = new ConvergenceChecker();
    Event first = new Event.Replica("nexus-1", "head", Map.of(KEY, data("a")));
    accepts(checker, stored(1, "a"), first, new Event.Replica("nexus-2", "head", Map.of(KEY, data("a"))));
    finds("tree head", checker, stored(1, "a"), first, new Event.Replica("nexus-2", "fork", Map.of(KEY, data("a"))));
    finds("instead of", checker, stored(1, "a"), first, new Event.Replica("nexus-2", "head", Map.of()));
  }

  @Test
  void progressCheckerToleratesStallsOnlyDuringInjectedOutage() throws Exception {
    Checker checker = new ProgressChecker();
    Event outage = new Event.FaultWindow(10 * SECOND, 50 * SECOND, "kill-all", List.of(), true);
    accepts(checker, put(0, "a", OK, 1), outage, put(60, "b", OK, 2));
    finds("from 50.000 s", checker, put(0, "a", OK, 1), outage, put(90, "b", OK, 2));
    finds("from 1.000 s", checker, put(0, "a", OK, 1), put(60, "b", UNKNOWN, 0));
    finds("sealed", checker, new Event.Recovery(0, SECOND, "sealed"));
    finds("code 75", checker, new Event.Exit(0, "nexus-1", 75, false));
    accepts(checker, new Event.Exit(0, "nexus-1", 75, true));
  }

  @Test
  void statusCheckerRejectsUnexpectedErrorCodes() throws Exception {
    Checker checker = new StatusChecker();
    accepts(checker, operation(0, Workload.REGISTER, Action.CAS, KEY, 409), put(0, "a", UNKNOWN, 0));
    finds("got 409", checker, operation(0, Workload.REGISTER, Action.PATCH, KEY, 409));
    finds("got 401", checker, operation(0, Workload.REGISTER, Action.READ, KEY, 401));
    finds("got 400", checker, operation(0, Workload.POLICY, Action.GRANT, KEY, 400));
    finds("got 500", checker, operation(0, Workload.TOKEN, Action.READ, KEY, 500));
  }

  @Test
  void leakCheckerFindsCanarySecretAsPlaintextHexAndBase64(@TempDir Path directory) throws Exception {
    String canary = "canary-0123456789abcdef";
    Checker checker = new CanaryChecker(canary, List.of(directory));
    Path file = Files.write(directory.resolve("log"), new byte[]{-1, 0, 'c'});
    accepts(checker);
    for (String prefix : List.of("", "{", "{\"")) {
      byte[] bytes = (prefix + canary + "\"}").getBytes(UTF_8);
      for (String text : List.of(prefix + canary, HexFormat.of().formatHex(bytes),
          Base64.getEncoder().encodeToString(bytes))) {
        Files.writeString(file, text);
        finds("log contains", checker);
      }
    }
  }

  @Test
  void coverageCheckerRejectsRunWithTooFewFaultsOrOperations() {
    assertThat(new CoverageChecker(2, 1).check(history(put(0, "a", OK, 1)))).contains(
        "0 faults, fewer than the required 2", "0 leader changes, fewer than the required 1",
        "1 successful operations on registers, fewer than the required 80",
        "0 revocations in the TOKEN workload, fewer than the required 1");
  }
}
