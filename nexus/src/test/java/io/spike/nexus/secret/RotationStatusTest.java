package io.spike.nexus.secret;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.Rotation;
import io.spike.api.RotationRule;
import io.spike.store.log.Origin;
import io.spike.store.metadata.MetadataFields;
import io.spike.store.metadata.StoredRotation;
import java.time.Duration;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class RotationStatusTest {

  private static final long HOUR = Duration.ofHours(1).toNanos();
  /** Every ten hours, waiting up to two. */
  private static final StoredRotation RULE = StoredRotation
      .of(new RotationRule("db", List.of("password"), "user", 32, 36_000, 7200), HOUR);

  private static List<String> statesAt(StoredRotation stored, long... hours) {
    return LongStream.of(hours)
        .mapToObj(hour -> RotationStatus.of("a", stored, true, RotationBlock.NONE, hour * HOUR).state().wire())
        .toList();
  }

  @Test
  void scheduleBecomesOverdueWithoutController() {
    assertThat(statesAt(RULE, 10, 11, 12)).containsExactly("ok", "due", "overdue");
  }

  @Test
  void waitForHoldersIsNotOverdue() {
    StoredRotation rotated = RULE.started(11 * HOUR, Duration.ZERO).finished(11 * HOUR, 2, true);
    assertThat(statesAt(rotated, 20, 21, 23, 24)).containsExactly("ok", "due", "due", "overdue");
  }

  @Test
  void dueRuleWaitsAfterEachRestoreUntilResumed() {
    Origin restored = new Origin(100, 20 * HOUR, 0);
    assertThat(describe(RULE, 99, restored).nextAttempt()).isNull();
    assertThat(describe(RULE, 101, restored).waiting()).as("other metadata changed").isTrue();
    assertThat(describe(RULE.requested(25 * HOUR, false), 99, restored).waiting()).as("a clock was ahead").isTrue();

    StoredRotation resumed = RULE.resumed(21 * HOUR);
    assertThat(describe(resumed, 101, restored)).isEqualTo(describe(RULE, 99, Origin.BOOTSTRAP));
    assertThat(describe(resumed, 101, new Origin(200, 22 * HOUR, 0)).waiting()).isTrue();
  }

  private static Rotation describe(StoredRotation stored, long sequence, Origin origin) {
    SecretState secret = new SecretState(null, sequence, MetadataFields.NONE, 0, MetadataFields.NONE, 30 * HOUR,
        origin);
    return RotationStatus.of("a", stored, true, RotationBlock.of(stored, secret), secret.time());
  }

  @Test
  void failuresBackOffUntilNextRequest() {
    StoredRotation failing = RULE.requested(HOUR, false);
    for (int i = 0; i < 20; i++) {
      failing = failing.failed(2 * HOUR, "down");
    }

    assertThat(RotationStatus.of("a", failing, true, RotationBlock.NONE, 2 * HOUR).state())
        .isEqualTo(Rotation.State.FAILED);
    assertThat(failing.nextAttempt()).isBetween(2 * HOUR + HOUR / 4, 4 * HOUR);
    assertThat(failing.requested(2 * HOUR, false).canStart(2 * HOUR)).isTrue();
  }
}
