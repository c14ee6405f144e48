package io.spike.nexus.secret;

import io.spike.api.Rotation;
import io.spike.nexus.log.Clocks;
import io.spike.store.metadata.StoredRotation;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Describes a stored rotation rule at one moment. Times are in nanoseconds since 1970. */
final class RotationStatus {

  /** How late a controller may be before the rule is overdue. */
  private static final long GRACE = Duration.ofMinutes(10).toNanos();

  private RotationStatus() {}

  /** @param isLive whether the secret has a current version */
  static Rotation of(String path, StoredRotation stored, boolean isLive, RotationBlock block, long now) {
    boolean isBlocked = block != RotationBlock.NONE;
    Rotation.State state = switch (block) {
      case NONE -> state(stored, now);
      case RESTORE -> Rotation.State.OVERDUE;
      case REHEARSAL -> Rotation.State.PAUSED;
    };
    // Without a next attempt, no version of the controller opens the target.
    return new Rotation(path, stored.rule(), isLive ? state : Rotation.State.PAUSED,
        time(stored.rotatedAt()), stored.publishedVersion(), stored.oldestValidVersion(), time(stored.dueAt()),
        time(isLive && !isBlocked ? stored.nextAttempt() : 0), stored.lastRequest(), stored.completedRequest(),
        stored.isRevocationRequested(), stored.id(), stored.failures(), isBlocked ? block.message : stored.error(),
        block == RotationBlock.RESTORE);
  }

  private static Rotation.State state(StoredRotation stored, long now) {
    if (stored.failures() > 0) {
      return Rotation.State.FAILED;
    }
    if (stored.isRunning() || stored.isRequested()) {
      return now > stored.nextAttempt() + GRACE
          ? Rotation.State.OVERDUE
          : stored.isRunning() ? Rotation.State.RUNNING : Rotation.State.REQUESTED;
    }
    if (!stored.canStart(now)) {
      return Rotation.State.OK;
    }
    long maxWait = stored.hasOtherValidCredentials() ? TimeUnit.SECONDS.toNanos(stored.rule().maxWaitSeconds()) : 0;
    return now > stored.dueAt() + maxWait + GRACE ? Rotation.State.OVERDUE : Rotation.State.DUE;
  }

  private static @Nullable Instant time(long nanos) {
    return nanos == 0 ? null : Clocks.instant(nanos);
  }
}
