package io.spike.nexus.copy;

import io.spike.api.CopyPlanResponse;

/** Ends a plan at a copy that is impossible. Unlike a failure, it names paths and keys, so it is sent in the response's body. */
final class CopyRefusal extends Exception {

  private static final long serialVersionUID = 1;

  private final CopyPlanResponse.Kind kind;

  CopyRefusal(CopyPlanResponse.Kind kind, String message) {
    super(message, null, false, false);
    this.kind = kind;
  }

  CopyPlanResponse.Refusal describe() {
    return new CopyPlanResponse.Refusal(kind, String.valueOf(getMessage()));
  }
}
