package io.spike.rotator;

import io.spike.api.LoginResult;
import io.spike.api.PublishedCredential;
import io.spike.api.Rotation;
import io.spike.api.RotationObservation;
import io.spike.api.RotationReportRequest;
import io.spike.api.RotationVerification;
import io.spike.api.text.Printable;
import io.spike.client.SpikeClient;
import io.spike.client.SpikeException;
import io.spike.rotator.PendingValues.Pending;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs one attempt to rotate a secret. It keeps no state of its own: any controller can resume after any step.
 * Thread-safe.
 */
final class Rotator {
  private static final Logger LOG = LoggerFactory.getLogger(Rotator.class);

  private final SpikeClient spike;
  private final Targets targets;
  private final PendingValues pendingValues;
  private final Duration revokeDelay;
  private final Duration testInterval;
  private final String ownId;
  private final BiConsumer<String, Step> listener;

  /** The steps whose results last, in order. */
  enum Step {
    STARTED, STORED, APPLIED, TESTED, PUBLISHED, REVOKED, FINISHED
  }

  /** @param listener gets the secret's path after each step */
  Rotator(SpikeClient spike, String ownId, @Nullable Path targetsFile, Duration revokeDelay, Duration testInterval,
      BiConsumer<String, Step> listener) {
    this.spike = spike;
    this.pendingValues = new PendingValues(spike, ownId);
    this.targets = new Targets(spike, pendingValues, targetsFile, revokeDelay);
    this.revokeDelay = revokeDelay;
    this.testInterval = testInterval;
    this.ownId = ownId;
    this.listener = listener;
  }

  /** For the same targets. */
  Tester tester() {
    return new Tester(spike, ownId, targets, testInterval);
  }

  /**
   * Returns the published version.
   *
   * @throws SpikeException of kind CONFLICT if another controller or writer came first
   */
  long rotate(Rotation seen) throws RotationException, InterruptedException {
    // Everything is read after this, because opening a database takes its lock.
    try (Target target = targets.open(seen)) {
      SecretVersions versions = new SecretVersions(spike, seen.path());
      Values pending = seen.id().isEmpty()
          ? Values.NONE
          : pendingValues.find(seen).map(Pending::next).orElse(Values.NONE);
      List<String> affected = target.affectedUsers(versions.current(), pending,
          new CredentialList(seen, target.accounts(), versions, ownId));
      if (seen.id().isEmpty() && !seen.revoke()) {
        new DerivedKeys(spike, seen, target.accounts(), versions).requireWritable();
      }
      Rotation rotation = spike.rotations()
          .report(RotationReportRequest.start(seen, versions.currentNumber(), target.lease()).observing(null)
              .withAffectedUsers(affected));
      if (!rotation.rule().equals(seen.rule()) || rotation.revoke() != seen.revoke()) {
        throw new RotationException.BusyException();
      }
      new Attempt(rotation, target, versions).run();
      return versions.currentNumber();
    }
  }

  /** The steps after the start. */
  private final class Attempt {
    private final Rotation rotation;
    private final Target target;
    private final SecretVersions versions;
    private final CredentialList credentials;
    private final DerivedKeys derived;

    Attempt(Rotation rotation, Target target, SecretVersions versions) {
      this.rotation = rotation;
      this.target = target;
      this.versions = versions;
      this.credentials = new CredentialList(rotation, target.accounts(), versions, ownId);
      this.derived = new DerivedKeys(spike, rotation, target.accounts(), versions);
    }

    void run() throws RotationException, InterruptedException {
      done(Step.STARTED);
      credentials.forgetRevoked();
      Pending pending = findOrCreatePending();
      if (!adoptPublished(pending)) {
        // A later attempt must not adopt the earlier reset if the repeated one is incomplete.
        pending = recordReset(pending);
        applyAndPublish(pending.next());
        pending = recordReset(pending);
      }
      done(Step.PUBLISHED);
      versions.reload();
      credentials.addNewVersions();
      credentials.mark(versions.current(), PublishedCredential.State.WORKING);
      DerivedKeys.Update update = derived.updateOthers(versions.currentNumber());
      // While this rotation is unfinished, nothing replaces the credential that the stale keys hold.
      if (!update.error().isEmpty() && !rotation.revoke()) {
        throw new RotationException(update.error());
      }
      boolean keepsPrevious = target.previous() == Target.Previous.KEPT && !rotation.revoke();
      if (target.previous() != Target.Previous.GONE && !keepsPrevious) {
        // Gives applications time to fetch the new version.
        Thread.sleep(revokeDelay);
        target.revoke(pending.replaced(), pending.next(), credentials);
        done(Step.REVOKED);
      }
      target.confirmReplaced(pending.next(), credentials);
      finish(update, keepsPrevious || credentials.replaced().stream().anyMatch(PublishedCredential::mayLogIn));
      pendingValues.destroy(rotation, pending.version());
    }

    private Pending findOrCreatePending() throws RotationException {
      Values current = versions.current();
      Pending pending = pendingValues.find(rotation).orElse(null);
      if (pending == null || !target.accepts(pending.next())) {
        pending = pendingValues.store(rotation, target.create(current, Values.generate(rotation.rule()), credentials),
            target.previous() == Target.Previous.REVOKED ? current : Values.NONE, versions.currentNumber());
        done(Step.STORED);
      } else if (pending.replacedVersion() != 0) {
        credentials.keepUnreadableAfter(pending.replacedVersion());
        if (target.previous() == Target.Previous.REVOKED) {
          versions.remember(pending.replacedVersion(), pending.replaced());
        }
      }
      return pending;
    }

    private void applyAndPublish(Values next) throws RotationException {
      Values current = versions.current();
      try {
        target.apply(current, next);
        done(Step.APPLIED);
        target.test(current, next);
        done(Step.TESTED);
        versions.publish(derived.withOwn(next));
      } catch (RotationException | SpikeException e) {
        // After a conflict or an unknown outcome, these may no longer be the current values. The next attempt finds out.
        boolean isUncertain = e instanceof SpikeException failure
            && (failure.outcomeUnknown() || failure.kind() == SpikeException.Kind.CONFLICT);
        if (!isUncertain && mayHaveWorked(current)) {
          target.rollBack(current, next);
        }
        throw e;
      }
    }

    /** Applying a published credential again would end the connections of the applications that have switched to it. */
    private boolean adoptPublished(Pending pending) throws RotationException {
      return versions.currentNumber() == pending.replacedVersion() + 1 && versions.current().containsAll(pending.next())
          && target.adoptReset(pending.next(), pending.resetServer());
    }

    private Pending recordReset(Pending pending) {
      if (target.resetServer().equals(pending.resetServer())) {
        return pending;
      }
      try {
        return pendingValues.storeResetServer(rotation, pending, target.resetServer());
      } catch (SpikeException e) {
        // This must not delay a revocation. Without the record, a resumed attempt repeats the reset.
        LOG.debug("{}: cannot record the reset: {}", Printable.line(rotation.path()), e.kind());
        return pending;
      }
    }

    /** A rollback must not revive a revoked password, or set one that a writer chose since the last test. */
    private boolean mayHaveWorked(Values current) {
      RotationVerification tested = rotation.verification();
      return !credentials.isRejected(current) && (tested == null || tested.examinedVersion() == 0
          || tested.credentials().stream().anyMatch(each -> each.mayLogIn() && credentials.hasValues(each, current)));
    }

    private void finish(DerivedKeys.Update update, boolean keepsPrevious) {
      long version = versions.currentNumber();
      target.warnings()
          .forEach(warning -> LOG.warn("{}: {}", Printable.line(rotation.path()), Printable.line(warning)));
      spike.rotations()
          .report(RotationReportRequest.finish(rotation, version, keepsPrevious)
              .observing(rotation.verification() == null
                  ? null
                  : credentials.toObservation(new LoginResult(LoginResult.Outcome.ACCEPTED, version, ""), testInterval,
                      update,
                      target.warnings().stream().limit(RotationObservation.MAX_ITEMS).toList())));
      done(Step.FINISHED);
    }

    private void done(Step step) {
      listener.accept(rotation.path(), step);
    }
  }
}
