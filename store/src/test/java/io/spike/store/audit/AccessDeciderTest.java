package io.spike.store.audit;

import io.spike.store.proposal.Command;
import io.spike.store.proposal.Refusal;
import io.spike.store.testing.InMemoryLogView;
import java.time.Duration;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AccessDeciderTest {

  private static final AuditEvent.AccessDenied DENIAL = new AuditEvent.AccessDenied("nexus-1", 1, 1, 1);

  private final InMemoryLogView log = new InMemoryLogView();

  @Test
  void retentionIsLimited() {
    int max = AuditEvent.RetentionChanged.MAX_DAYS;
    log.assertAccepts(new AuditEvent.RetentionChanged(0, max));
    log.assertRefuses(new AuditEvent.RetentionChanged(0, max + 1), new Refusal.Malformed());
    log.assertRefuses(new AuditEvent.RetentionChanged(-1, 0), new Refusal.Malformed());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void recordsAreRemovedOnceAfterRetention(boolean isCompacted) {
    if (isCompacted) {
      log.enableCompaction();
    }
    log.append(1, DENIAL);
    givenRetention(2, 0);
    log.time += Duration.ofDays(2).toNanos() - 1;
    log.assertRefuses(removalUpTo(1), new Refusal.NothingNew());
    log.time++;
    log.assertAccepts(removalUpTo(1));
    givenRetention(2, 1);
    log.assertRefuses(removalUpTo(1), new Refusal.NothingNew());
  }

  @Test
  void unlimitedRetentionKeepsPackedRecords() {
    log.enableCompaction();
    log.append(1, DENIAL);
    log.assertRefuses(removalUpTo(1), new Refusal.NothingNew());
  }

  @Test
  void removalIsLimitedInSize() {
    int max = RetentionState.MAX_ENTRIES_PER_REMOVAL;
    log.append(max + 1, DENIAL);
    givenRetention(1, 0);
    log.time += Duration.ofDays(1).toNanos();
    log.assertAccepts(removalUpTo(max));
    log.assertRefuses(removalUpTo(max + 1), new Refusal.Malformed());
  }

  private void givenRetention(int days, long removedUpTo) {
    log.head = new RetentionState(1, 0, days, 0, removedUpTo).encode();
  }

  private static Command removalUpTo(long last) {
    return new AuditEvent.RecordsRemoved(RetentionState.AuditKind.DENIALS,
        LongStream.rangeClosed(1, last).boxed().toList());
  }
}
