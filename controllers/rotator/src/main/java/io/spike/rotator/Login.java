package io.spike.rotator;

import io.spike.api.LoginResult;
import io.spike.api.PublishedCredential.State;

/**
 * The result of trying a credential.
 *
 * @param error the cause, which never contains a password; empty if the credential was accepted
 * @param failedAtTestUrl whether it failed at the target's {@code testUrl}, which is tried after the target itself
 */
record Login(Outcome outcome, String error, boolean failedAtTestUrl) {

  Login(Outcome outcome, String error) {
    this(outcome, error, false);
  }

  enum Outcome {
    ACCEPTED,
    /** The password itself was refused. */
    REJECTED,
    /** The password may or may not be valid: the user is disabled, or a limit, TLS or the network is in the way. */
    UNREACHABLE
  }

  LoginResult toResult(long version) {
    String route = failedAtTestUrl ? LoginResult.AT_TEST_URL : LoginResult.AT_TARGET;
    return new LoginResult(LoginResult.Outcome.valueOf(outcome.name()), version, error,
        outcome == Outcome.REJECTED ? route : "");
  }

  /** Whether the target itself accepted a credential whose stored result is a rejection. */
  static boolean wasRejectedOnlyAtTestUrl(LoginResult result) {
    // The text is a fallback for results from below feature level 7, or from a controller up to 0.3.0.
    return result.rejectedAt().isEmpty()
        ? result.error().startsWith("through testUrl: ")
        : result.rejectedAt().equals(LoginResult.AT_TEST_URL);
  }

  State credentialState() {
    return switch (outcome) {
      case ACCEPTED -> State.WORKING;
      case REJECTED -> State.REJECTED;
      case UNREACHABLE -> State.UNTESTED;
    };
  }
}
