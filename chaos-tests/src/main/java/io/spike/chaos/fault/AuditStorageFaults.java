package io.spike.chaos.fault;

import io.spike.chaos.cluster.Await;
import io.spike.chaos.cluster.Parallel;
import io.spike.chaos.cluster.Server;
import io.spike.chaos.http.Call;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;

/**
 * Faults during the packing, archiving and expiry of audit records. The workloads' tenants keep every record, so the
 * audit checker must find them all, nearly all in the archive. Only a tenant of these faults has a retention period.
 */
final class AuditStorageFaults {

  private static final long SIZE_LIMIT = 64 * 1024;
  /** Several of the first segments, because a node caches one. */
  private static final int OLD_ENTRIES = 300;
  private static final String TENANT = "expiring";
  private static final String PATH = "tenants/" + TENANT + "/secret";
  private static final Duration CLOCK_JUMP = Duration.ofDays(2);
  /** Longer than libfaketime's cache, the nodes' clock polls and the pruning delay. */
  private static final Duration CLOCK_SETTLING = Duration.ofSeconds(5);

  private AuditStorageFaults() {}

  /** Sets a small limit, and kills the leader once it has begun to pack the existing log. */
  static void killDuringRepacking(FaultInjection injection) throws IOException, InterruptedException {
    injection.operator().sendOrThrow(Call.post("/v1/secrets/write", Map.of("path", PATH, "values", Map.of("k", "v"))));
    read(injection);
    Server leader = injection.leader();
    injection.operator().sendOrThrow(Call.post("/v1/audit/storage", Map.of("sizeLimit", SIZE_LIMIT, "archive", true)));
    Await.until("packing has begun", () -> storage(injection, "packedUpTo") > 0);
    injection.addDetail("packed " + storage(injection, "packedUpTo") + " of " + storage(injection, "sequence"));
    ProcessFaults.kill(injection, leader);
    awaitArchiving(injection);
  }

  /** Kills the leader while its upload hangs. */
  static void pauseArchive(FaultInjection injection) throws IOException, InterruptedException {
    injection.cluster().archive().setPaused(true);
    awaitBacklog(injection);
    ProcessFaults.kill(injection, injection.leader());
    injection.cluster().archive().setPaused(false);
    awaitArchiving(injection);
  }

  /** Kills the archive, and then the leader while it uploads the backlog. */
  static void killArchive(FaultInjection injection) throws IOException, InterruptedException {
    injection.cluster().archive().kill();
    awaitBacklog(injection);
    injection.holdFault();
    injection.cluster().archive().start();
    awaitArchiving(injection);
    ProcessFaults.kill(injection, injection.leader());
  }

  /** Advances all clocks for the rest of the run, and lets records expire without the archive and across a leader change. */
  static void killDuringExpiry(FaultInjection injection) throws IOException, InterruptedException {
    Await.until("there are records to expire", () -> countReads(injection) > 0);
    injection.markAsOutage();
    // A retry across the jump would be outside the period in which the log remembers requests.
    try (var _ = Restores.quiesce(injection)) {
      Parallel.forEach(injection.cluster().nodes(), node -> node.setClockOffset(CLOCK_JUMP));
      Thread.sleep(CLOCK_SETTLING);
    }
    awaitArchiving(injection);
    injection.cluster().archive().kill();
    Server leader = injection.leader();
    long start = storage(injection, "sequence");
    for (String tenant : List.of(TENANT, "")) {
      injection.operator().sendOrThrow(Call.post("/v1/audit/retention", Map.of("tenant", tenant, "answers", 1)));
    }
    Await.until("expiry has begun",
        () -> !injection.operator().readLog("RecordsRemoved", start).path("entries").isEmpty());
    ProcessFaults.kill(injection, leader);
    injection.cluster().archive().start();
    awaitArchiving(injection);
    Await.until("the old records have expired", () -> countReads(injection) == 0);
  }

  private static void awaitBacklog(FaultInjection injection) throws IOException, InterruptedException {
    read(injection);
    Await.until("segments wait for the archive", () -> storage(injection, "localBytes") > SIZE_LIMIT);
    Await.until("a query reports that the archive is unavailable",
        () -> query(injection, Map.of("operation", "secret get", "to", OLD_ENTRIES)).stream()
            .anyMatch(page -> page.path("gaps").toString().contains("archive_unavailable")));
  }

  private static void awaitArchiving(FaultInjection injection) throws IOException, InterruptedException {
    long before = storage(injection, "archivedBytes");
    Await.until("another segment is archived", () -> storage(injection, "archivedBytes") > before);
  }

  private static void read(FaultInjection injection) throws IOException, InterruptedException {
    injection.operator().sendOrThrow(Call.post("/v1/store/secrets?action=get", Map.of("path", PATH)));
  }

  private static int countReads(FaultInjection injection) throws IOException, InterruptedException {
    return query(injection, Map.of("tenant", TENANT, "operation", "secret get")).stream()
        .mapToInt(page -> page.path("records").size()).sum();
  }

  private static List<JsonNode> query(FaultInjection injection, Map<String, ?> filter)
      throws IOException, InterruptedException {
    List<JsonNode> pages = new ArrayList<>();
    Map<String, Object> request = new HashMap<>(filter);
    do {
      pages.add(injection.operator().sendOrThrow(Call.post("/v1/audit/query", request)).json());
      request.put("after", pages.getLast().path("next").asString());
    } while (!"".equals(request.get("after")));
    return pages;
  }

  private static long storage(FaultInjection injection, String field) throws IOException, InterruptedException {
    return injection.operator().sendOrThrow(Call.post("/v1/audit/storage?action=get", Map.of())).json().path(field)
        .asLong();
  }
}
