package io.spike.cli.export;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.LogEntry;
import io.spike.api.Position;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class AuditExportBacklogTest {

  private static final int TENANTS = 4;
  private static final int ENTRIES = 200;

  @Test
  void entriesAreSentOnceInOrderAcrossSealsAndRestarts() {
    for (int seed = 0; seed < 50; seed++) {
      Random random = new Random(seed);
      List<LogEntry> log = IntStream.rangeClosed(1, ENTRIES).mapToObj(at -> Entries.of(at, random.nextInt(TENANTS)))
          .toList();
      boolean[] sealed = new boolean[TENANTS];
      List<LogEntry> sent = new ArrayList<>();
      SealedTenantBacklog backlog = new SealedTenantBacklog(Map.of(), _ -> {});
      for (long next = 1; next <= ENTRIES || !backlog.pending().isEmpty();) {
        // Tenant 0 is never sealed.
        sealed[1 + random.nextInt(TENANTS - 1)] = next <= ENTRIES && random.nextBoolean();
        SealedTenantBacklog current = random.nextInt(10) == 0
            ? new SealedTenantBacklog(backlog.pending(), _ -> {})
            : backlog;
        long end = Math.min(ENTRIES + 1, next + random.nextInt(6));
        sent.addAll(current.holdSealedEntries(page(log, sealed, next, end)));
        next = end;
        assertThat(ofTenant(sent, 0)).as("not stalled").isEqualTo(ofTenant(page(log, sealed, 1, next), 0));
        if (!current.isCatchingUp())
          current.pending().forEach((tenant, from) -> current.recordProbe(tenant, page(log, sealed, from, from + 1)));
        if (current.isCatchingUp()) {
          long to = Math.min(next, current.catchUpFrom() + 1 + random.nextInt(12));
          sent.addAll(current.catchUp(page(log, sealed, current.catchUpFrom(), to), to));
          current.dropCaughtUpTenants(next);
        }
        backlog = current;
      }
      for (int tenant = 0; tenant < TENANTS; tenant++) {
        assertThat(ofTenant(sent, tenant)).as("seed " + seed).isEqualTo(ofTenant(log, tenant));
      }
    }
  }

  @Test
  void backupRestoreDropsPendingEntriesBeyondNewLogEnd() {
    SealedTenantBacklog backlog = new SealedTenantBacklog(Map.of(1L, 5L, 2L, 9L), _ -> {});
    backlog.dropCaughtUpTenants(7);
    assertThat(backlog.pending()).isEqualTo(Map.of(1L, 5L));
  }

  @Test
  void entriesRemovedWhilePendingAreReported() {
    SealedTenantBacklog backlog = new SealedTenantBacklog(Map.of(1L, 5L), _ -> {});
    LogEntry removed = LogEntry.ofRemovedRange(5, new Position(1, 8), Entries.TIME);
    MissingDetailsCounter missing = new MissingDetailsCounter(_ -> {});

    backlog.recordProbe(1, List.of(removed));
    List<LogEntry> sent = backlog.catchUp(List.of(removed, Entries.of(9, 2), Entries.of(9, 1)), 10);
    sent.forEach(missing::recordOutput);

    assertThat(sent).containsExactly(removed, Entries.of(9, 1));
    assertThat(missing.summary()).isEqualTo("retention or the size limit removed 4 of the entries from 5 to 8");
  }

  private static List<LogEntry> page(List<LogEntry> log, boolean[] sealed, long from, long next) {
    return log.subList((int) from - 1, (int) next - 1).stream()
        .map(entry -> sealed[(int) entry.tenant()] ? entry.withWithheld(LogEntry.SEALED) : entry).toList();
  }

  private static List<LogEntry> ofTenant(List<LogEntry> entries, int tenant) {
    return entries.stream().filter(entry -> entry.tenant() == tenant).toList();
  }
}
