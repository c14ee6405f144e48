package io.spike.rotator;

import io.spike.api.PublishedCredential.State;

/**
 * The result of trying a credential.
 *
 * @param error the cause, which never contains a password; empty if the credential was accepted
 */
record Login(Outcome outcome, String error) {

  enum Outcome {
    ACCEPTED,
    /** The password itself was refused. */
    REJECTED,
    /** The password may or may not be valid: the user is disabled, or a limit, TLS or the network is in the way. */
    UNREACHABLE
  }

  State credentialState() {
    return switch (outcome) {
      case ACCEPTED -> State.WORKING;
      case REJECTED -> State.REJECTED;
      case UNREACHABLE -> State.UNTESTED;
    };
  }
}
