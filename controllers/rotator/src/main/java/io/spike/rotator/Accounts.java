package io.spike.rotator;

import io.spike.api.PublishedCredential.State;
import java.util.List;

/** Tries a secret's credentials at its target, and changes nothing. The defaults are those of a rule without a target. */
interface Accounts {
  Accounts NONE = new Accounts() {};

  /** The database users that the operator lists for the secret; empty for other targets. */
  default List<String> users() {
    return List.of();
  }

  /** Tells a database's address from others, without naming it to the secret's readers; empty for other targets. */
  default String server() {
    return "";
  }

  /** The listed user that these values name; empty if there is none. */
  default String userOf(Values values) {
    return "";
  }

  /** Throws if the current version may not be tried. */
  default Login tryCurrent(SecretVersions versions) throws RotationException {
    return new Login(Login.Outcome.ACCEPTED, "");
  }

  /** Tries a replaced credential, and returns what is then known about it. */
  default State tryPrevious(Values previous) {
    return State.UNTESTED;
  }
}
