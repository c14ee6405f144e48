package io.spike.rotator;

import io.spike.api.Reason;
import io.spike.api.Rotation;
import io.spike.api.RotationHoldersResponse;
import io.spike.api.RotationReportRequest;
import io.spike.api.RotationVerification;
import io.spike.api.text.Printable;
import io.spike.client.SpikeClient;
import io.spike.client.SpikeException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Decides whether a secret's test or rotation should run now, runs it, and reports a failure. Thread-safe. */
final class Reconciler {

  private static final Logger LOG = LoggerFactory.getLogger(Reconciler.class);
  private static final Duration AFTER_CONFLICT = Duration.ofSeconds(1);
  private static final Duration AFTER_OUTAGE = Duration.ofSeconds(10);
  private static final Duration WHILE_FROZEN = Duration.ofSeconds(30);
  private static final Duration MIN_HOLDER_CHECK = Duration.ofSeconds(10);
  private static final Duration MAX_HOLDER_CHECK = Duration.ofMinutes(5);

  private final SpikeClient spike;
  private final Rotator rotator;
  private final RotatorMetrics metrics;
  private final InstantSource clock;

  Reconciler(SpikeClient spike, Rotator rotator, RotatorMetrics metrics, InstantSource clock) {
    this.spike = spike;
    this.rotator = rotator;
    this.metrics = metrics;
    this.clock = clock;
  }

  /** Returns when to look at the secret again; empty to wait for a change. */
  Optional<Instant> reconcile(String path) throws InterruptedException {
    try {
      Rotation rotation = spike.rotations().get(path).orElse(null);
      // Before the test too, so that the watch reports the changes that it misses.
      metrics.rules.set(path, rotation);
      if (rotation != null && isDue(nextTest(rotation))) {
        rotation = test(rotation);
      }
      metrics.rules.set(path, rotation);
      if (rotation == null) {
        return Optional.empty();
      }
      return isDue(rotation.nextAttempt())
          ? Optional.of(clock.instant().plus(attempt(rotation)))
          : nextWork(rotation).map(next -> isDue(next) ? clock.instant().plus(AFTER_CONFLICT) : next);
    } catch (SpikeException e) {
      if (e.kind() == SpikeException.Kind.NOT_FOUND) {
        metrics.rules.set(path, null);
        return Optional.empty();
      }
      if (e.kind() == SpikeException.Kind.CONFLICT) {
        return Optional.of(clock.instant().plus(AFTER_CONFLICT));
      }
      if (e.reason() == Reason.FROZEN) {
        LOG.debug("{} waits, because the cluster is frozen for a planned move", Printable.line(path));
        return Optional.of(clock.instant().plus(WHILE_FROZEN));
      }
      LOG.warn("cannot read or report the rotation of {}: {}", Printable.line(path), e.getMessage());
      // The next listing finds the rule again if access returns.
      return e.kind() == SpikeException.Kind.DENIED
          ? Optional.empty()
          : Optional.of(clock.instant().plus(AFTER_OUTAGE));
    }
  }

  /** The time of the next test or attempt. */
  static Optional<Instant> nextWork(Rotation rotation) {
    return Stream.concat(Stream.ofNullable(nextTest(rotation)), Stream.ofNullable(rotation.nextAttempt()))
        .min(Comparator.naturalOrder());
  }

  private static @Nullable Instant nextTest(Rotation rotation) {
    RotationVerification verification = rotation.verification();
    return verification == null ? null : verification.nextTest();
  }

  private boolean isDue(@Nullable Instant time) {
    return time != null && !time.isAfter(clock.instant());
  }

  /** No test may hold up a revocation. */
  private Rotation test(Rotation rotation) {
    try {
      return rotator.tester().test(rotation);
    } catch (SpikeException e) {
      if (!rotation.revoke()) {
        throw e;
      }
      return rotation;
    }
  }

  /** Returns the time until the next check. */
  private Duration attempt(Rotation rotation) throws InterruptedException {
    try {
      Duration wait = waitForHolders(rotation);
      if (wait.isZero()) {
        long version = rotator.rotate(rotation);
        metrics.attempts.labelValues("rotated").inc();
        LOG.info("rotated {} to version {}", Printable.line(rotation.path()), version);
      }
      return wait;
    } catch (RotationException.BusyException _) {
      return AFTER_CONFLICT;
    } catch (RotationException e) {
      return reportFailure(rotation, String.valueOf(e.getMessage()));
    } catch (SpikeException e) {
      if (e.kind() == SpikeException.Kind.CONFLICT || e.reason() == Reason.FROZEN) {
        throw e;
      }
      return reportFailure(rotation, e.kind() == SpikeException.Kind.DENIED
          ? "the controller needs the read, write and execute permissions on this path and on "
              + PendingValues.pathOf(rotation.path())
              + ", and neither may be bound to another workload; grant it the folder with 'spike access grant --as rotator'"
          : "a request to SPIKE failed: " + e.getMessage());
    }
  }

  /** A scheduled rotation would invalidate the previous credential, so it waits for those who still use it. */
  Duration waitForHolders(Rotation rotation) {
    Instant dueAt = rotation.dueAt();
    if (dueAt == null || rotation.oldestValidVersion() == 0 || !rotation.id().isEmpty()
        || rotation.requested() > rotation.completed()) {
      return Duration.ZERO;
    }
    Duration left = Duration.between(clock.instant(), dueAt.plusSeconds(rotation.rule().maxWaitSeconds()));
    if (!left.isPositive()) {
      return Duration.ZERO;
    }
    RotationHoldersResponse found = spike.rotations().holders(rotation.path());
    if (found.holders().isEmpty() && !found.incomplete()) {
      return Duration.ZERO;
    }
    LOG.debug("{} waits for {} readers of its previous version", Printable.line(rotation.path()),
        found.holders().size());
    long waited = Duration.between(dueAt, clock.instant()).toSeconds();
    return Collections.min(List.of(left,
        Duration.ofSeconds(Math.clamp(waited, MIN_HOLDER_CHECK.toSeconds(), MAX_HOLDER_CHECK.toSeconds()))));
  }

  private Duration reportFailure(Rotation seen, String error) {
    LOG.warn("cannot rotate {}: {}", Printable.line(seen.path()), Printable.line(error));
    metrics.attempts.labelValues("failed").inc();
    metrics.rules.setFailed(seen.path());
    // The attempt may have started the rotation, which gave it an ID.
    spike.rotations().get(seen.path()).filter(now -> now.version() == seen.version())
        .ifPresent(now -> spike.rotations().report(RotationReportRequest.fail(now, error)));
    return AFTER_CONFLICT;
  }
}
