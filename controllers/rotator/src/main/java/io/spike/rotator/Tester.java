package io.spike.rotator;

import io.spike.api.LoginResult;
import io.spike.api.PublishedCredential;
import io.spike.api.PublishedCredential.State;
import io.spike.api.Rotation;
import io.spike.api.RotationObservation;
import io.spike.api.RotationTestReport;
import io.spike.api.endpoint.RotationEndpoints;
import io.spike.api.text.Printable;
import io.spike.client.SpikeClient;
import io.spike.client.SpikeException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tests a secret's credentials between rotations, and repairs its derived keys. It changes nothing at the target, and
 * tries no password that was rejected before. Thread-safe.
 */
record Tester(SpikeClient spike, String ownId, Targets targets, Duration interval) {
  private static final Logger LOG = LoggerFactory.getLogger(Tester.class);
  private static final Duration LEASE = Duration.ofMinutes(1);

  /**
   * Returns the status with the result.
   *
   * @throws SpikeException of kind CONFLICT if another controller is testing, or the rule has changed
   */
  Rotation test(Rotation seen) {
    String path = seen.path();
    String id = UUID.randomUUID().toString();
    // First, so that two controllers, or one that cannot store its result, do not repeat a wrong password.
    Rotation rotation = report(
        new RotationTestReport(path, id, LEASE.plus(targets.programTimeout(seen)).toSeconds(), null));
    long version = spike.readMetadata(path).currentVersion();
    RotationObservation found;
    try {
      found = observe(rotation);
    } catch (RotationException | SpikeException e) {
      found = RotationObservation.of(notTested(version, e), interval);
    }
    Rotation tested = report(new RotationTestReport(path, id, 0, found));
    if (found.login().outcome() != LoginResult.Outcome.ACCEPTED) {
      LOG.warn("the test of {} failed: {}", Printable.line(path), Printable.line(found.login().error()));
    } else if (!isReadOnly(rotation)) {
      new PendingValues(spike, ownId).destroyLeftovers(tested);
    }
    return tested;
  }

  private static boolean isReadOnly(Rotation rotation) {
    return Objects.requireNonNull(rotation.verification()).readOnly();
  }

  private Rotation report(RotationTestReport report) {
    return Objects.requireNonNull(spike.call(RotationEndpoints.REPORT_ROTATION_TEST, report).rotation());
  }

  private RotationObservation observe(Rotation rotation) throws RotationException {
    Accounts accounts = targets.accounts(rotation);
    SecretVersions versions = new SecretVersions(spike, rotation.path());
    CredentialList credentials = new CredentialList(rotation, accounts, versions, ownId);
    LoginResult login = tryCurrent(rotation, accounts, versions, credentials);
    // Nexus would not store the list, so a rejection would be forgotten.
    if (!isReadOnly(rotation)) {
      tryPrevious(rotation, accounts, credentials);
    }
    if (login.outcome() != LoginResult.Outcome.ACCEPTED) {
      return credentials.toObservation(login, interval, DerivedKeys.Update.NONE, List.of());
    }
    DerivedKeys derived = new DerivedKeys(spike, rotation, accounts, versions);
    DerivedKeys.Update update = isReadOnly(rotation) ? derived.compareAll() : derived.repairAll();
    if (versions.currentNumber() != login.version()) {
      versions.reload();
      credentials.addNewVersions();
    }
    return credentials.toObservation(new LoginResult(login.outcome(), versions.currentNumber(), ""), interval,
        update, List.of());
  }

  private static LoginResult tryCurrent(Rotation rotation, Accounts accounts, SecretVersions versions,
      CredentialList credentials) {
    long version = versions.currentNumber();
    if (credentials.isRejected(versions.current()) && !Objects.requireNonNull(rotation.verification()).retest()) {
      return new LoginResult(LoginResult.Outcome.REJECTED, version, "in an earlier test of the same credential",
          LoginResult.AT_TARGET);
    }
    try {
      Login login = accounts.tryCurrent(versions);
      if (login.outcome() != Login.Outcome.UNREACHABLE || !credentials.isRejected(versions.current())) {
        credentials.mark(versions.current(),
            login.failedAtTestUrl() ? State.WORKING : login.credentialState());
      }
      return login.toResult(version);
    } catch (RotationException e) {
      return notTested(version, e);
    }
  }

  /** Only those that have worked. Their logins also reset the server's count of failed ones. */
  private static void tryPrevious(Rotation rotation, Accounts accounts, CredentialList credentials) {
    // One refusal does not settle a credential that the last rotation could not confirm, for example on a replica.
    boolean hasWarnings = !Objects.requireNonNull(rotation.verification()).warnings().isEmpty();
    for (PublishedCredential each : credentials.replaced()) {
      if (hasWarnings ? each.state() == State.WORKING : CredentialList.hasWorked(each)) {
        credentials.mark(each, credentials.valuesOf(each)
            .map(values -> credentials.isRejected(values) ? State.REJECTED : accounts.tryPrevious(values))
            .orElse(State.UNTESTED));
      }
    }
  }

  private static LoginResult notTested(long version, Exception cause) {
    return new LoginResult(LoginResult.Outcome.NOT_TESTED, version, String.valueOf(cause.getMessage()));
  }
}
