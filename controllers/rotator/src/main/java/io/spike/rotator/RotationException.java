package io.spike.rotator;

/** A failed attempt. Its message goes into the secret's status, so it never contains a value. */
class RotationException extends Exception {

  private static final long serialVersionUID = 1L;
  static final String REVOKE_BY_HAND = "revoke it by hand, and have an administrator delete the rule with --force and set it again";

  RotationException(String message) {
    super(message, null, false, false);
  }

  /** Another controller is working on the secret, which is not a failure. */
  static final class BusyException extends RotationException {

    private static final long serialVersionUID = 1L;

    BusyException() {
      super("another controller holds the lock");
    }
  }
}
