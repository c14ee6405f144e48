package io.spike.rotator;

import io.spike.api.ReadJsonResponse;
import io.spike.api.Rotation;
import io.spike.api.RotationReportRequest;
import io.spike.api.WriteJsonRequest;
import io.spike.api.wire.JsonOutput;
import io.spike.client.SpikeClient;
import io.spike.client.SpikeException;
import io.spike.rotator.PendingValues.Pending;
import java.nio.file.Path;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Runs one attempt to rotate a secret. It keeps no state of its own: any controller can resume after any step.
 * Thread-safe.
 */
final class Rotator {

  private final SpikeClient spike;
  private final Targets targets;
  private final PendingValues pendingValues;
  private final Duration revokeDelay;
  private final BiConsumer<String, Step> listener;

  /** The steps whose results last, in order. */
  enum Step {
    STARTED, STORED, APPLIED, TESTED, PUBLISHED, REVOKED, FINISHED
  }

  /** @param listener gets the secret's path after each step */
  Rotator(SpikeClient spike, String ownId, @Nullable Path targetsFile, Duration revokeDelay,
      BiConsumer<String, Step> listener) {
    this.spike = spike;
    this.pendingValues = new PendingValues(spike, ownId);
    this.targets = new Targets(spike, pendingValues, targetsFile, revokeDelay);
    this.revokeDelay = revokeDelay;
    this.listener = listener;
  }

  /**
   * Returns the published version.
   *
   * @throws SpikeException of kind CONFLICT if another controller or writer came first
   */
  long rotate(Rotation seen) throws RotationException, InterruptedException {
    String path = seen.path();
    // Everything is read after this, because opening a database takes its lock.
    try (Target target = targets.open(seen); ReadJsonResponse secret = spike.readJson(path, 0)) {
      Values current = Values.of(secret);
      target.validate(current);
      Rotation rotation = spike.rotations().report(RotationReportRequest.start(seen, secret.version(), target.lease()));
      if (!rotation.rule().equals(seen.rule())) {
        throw new RotationException.BusyException();
      }
      listener.accept(path, Step.STARTED);
      Pending pending = pendingValues.find(rotation).orElse(null);
      if (pending == null) {
        pending = pendingValues.store(rotation, target.create(current, Values.generate(rotation.rule())),
            target.previous() == Target.Previous.REVOKED ? current : Values.NONE);
        listener.accept(path, Step.STORED);
      }
      long version = current.containsAll(pending.next())
          ? secret.version()
          : applyAndPublish(path, target, current, secret.version(), pending.next());
      boolean keepsPrevious = target.previous() == Target.Previous.KEPT && !rotation.revoke();
      if (target.previous() != Target.Previous.GONE && !keepsPrevious) {
        // Gives applications time to fetch the new version.
        Thread.sleep(revokeDelay);
        target.revoke(pending.replaced(), pending.next());
        listener.accept(path, Step.REVOKED);
      }
      spike.rotations().report(RotationReportRequest.finish(rotation, version, keepsPrevious));
      listener.accept(path, Step.FINISHED);
      pendingValues.destroy(rotation, pending);
      return version;
    }
  }

  private long applyAndPublish(String path, Target target, Values current, long currentVersion, Values next)
      throws RotationException {
    target.apply(current, next);
    listener.accept(path, Step.APPLIED);
    long version;
    try (WriteJsonRequest patch = new WriteJsonRequest(path, next.writeTo(new JsonOutput()).finish(), true,
        OptionalLong.of(currentVersion))) {
      target.test(current, next);
      listener.accept(path, Step.TESTED);
      version = spike.writeJson(patch).version();
    } catch (RotationException e) {
      target.rollBack(current, next);
      throw e;
    } catch (SpikeException e) {
      // After a conflict or an unknown outcome, these may no longer be the current values. The next attempt finds out.
      if (!e.outcomeUnknown() && e.kind() != SpikeException.Kind.CONFLICT) {
        target.rollBack(current, next);
      }
      throw e;
    }
    listener.accept(path, Step.PUBLISHED);
    return version;
  }
}
