package io.spike.nexus.secret;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.LoginResult;
import io.spike.api.PublishedCredential;
import io.spike.api.Rotation;
import io.spike.api.RotationObservation;
import io.spike.api.RotationRule;
import io.spike.store.log.Origin;
import io.spike.store.metadata.MetadataFields;
import io.spike.store.metadata.StoredLoginTest;
import io.spike.store.metadata.StoredRotation;
import io.spike.store.secret.Secret;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class RotationStatusTest {

  private static final long HOUR = Duration.ofHours(1).toNanos();
  /** Every ten hours, waiting up to two. */
  private static final StoredRotation RULE = StoredRotation
      .of(new RotationRule("db", List.of("password"), "user", 32, 36_000, 7200), HOUR);

  private static final Secret ONE_VERSION = new Secret(1, 1, 1, 1, 10, 1, 1, 1, 60,
      List.of(new Secret.Version(1, 1, 1, 0, 0)));

  private static List<String> statesAt(StoredRotation stored, long... hours) {
    return LongStream.of(hours)
        .mapToObj(hour -> describe(stored, hour * HOUR, FixedRecords.NONE).state().wire())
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
    return new RotationStatus("a", stored,
        new SecretState(ONE_VERSION, sequence, MetadataFields.NONE.withRotation(stored), 0,
            MetadataFields.NONE, 30 * HOUR, origin, FixedRecords.NONE, false))
        .describe();
  }

  private static Rotation describe(StoredRotation stored, long now, FixedRecords related) {
    return new RotationStatus("a", stored, new SecretState(ONE_VERSION, 1, MetadataFields.NONE.withRotation(stored), 0,
        MetadataFields.NONE, now, Origin.BOOTSTRAP, related, false)).describe();
  }

  private static FixedRecords tested(LoginResult.Outcome outcome, long version) {
    return new FixedRecords(Optional.of(StoredLoginTest.NONE.finished("controller",
        RotationObservation.of(new LoginResult(outcome, version, "cause"), Duration.ofHours(1)), HOUR)));
  }

  @Test
  void okNeedsRecentLoginOfCurrentVersionUnderCurrentRule() {
    FixedRecords accepted = tested(LoginResult.Outcome.ACCEPTED, 1);
    assertThat(describe(RULE, 2 * HOUR, accepted).displayState()).isEqualTo("ok");
    assertThat(describe(RULE, 3 * HOUR, accepted).displayState()).isEqualTo("overdue");
    assertThat(describe(RULE.changed(HOUR, 1, List.of()), HOUR, accepted).displayState()).isEqualTo("untested");
    assertThat(describe(RULE, HOUR, tested(LoginResult.Outcome.ACCEPTED, 2)).displayState()).isEqualTo("untested");
    assertThat(describe(RULE, HOUR, tested(LoginResult.Outcome.UNREACHABLE, 1)).error()).contains("unreachable");
    assertThat(describe(RULE, HOUR, tested(LoginResult.Outcome.REJECTED, 1)).error()).contains("rejected");
  }

  @Test
  void revocationWithoutObservationFailsTrackedRule() {
    StoredRotation tracked = RULE
        .observed(new RotationObservation(new LoginResult(LoginResult.Outcome.ACCEPTED, 1, ""), 60, 2,
            List.of(new PublishedCredential("a", 2, 2, PublishedCredential.State.WORKING, false, null)), List.of(), "",
            List.of()));
    assertThat(describe(tracked.requested(HOUR, true).started(HOUR, Duration.ZERO).finished(HOUR, 3, false), HOUR,
        tested(LoginResult.Outcome.ACCEPTED, 1)).error()).contains("did not cover version 2");
  }

  @Test
  void scheduledRotationStartsOnlyInWindowAndLeakAtOnce() {
    StoredRotation nightly = RULE
        .withRule(new RotationRule("db", List.of("password"), "user", 32, 36_000, 0, "02:00-04:00", List.of()));
    assertThat(LongStream.range(0, 52).filter(hour -> nightly.canStart(hour * HOUR))).containsExactly(26L, 27L, 50L,
        51L);
    assertThat(statesAt(nightly, 10, 25, 27)).containsExactly("ok", "due", "overdue");
    assertThat(nightly.requested(5 * HOUR, true).canStart(5 * HOUR)).isTrue();
  }

  @Test
  void failuresBackOffUntilNextRequest() {
    StoredRotation failing = RULE.requested(HOUR, false);
    for (int i = 0; i < 20; i++) {
      failing = failing.failed(2 * HOUR, "down");
    }

    assertThat(describe(failing, 2 * HOUR, FixedRecords.NONE).state())
        .isEqualTo(Rotation.State.FAILED);
    assertThat(failing.nextAttempt(2 * HOUR)).isBetween(2 * HOUR + HOUR / 4, 4 * HOUR);
    assertThat(failing.requested(2 * HOUR, false).canStart(2 * HOUR)).isTrue();
  }
}
