package io.spike.store.proposal;

/** What a write does for the rotation of a secret. Any step may exceed quotas, within bounds. */
public enum RotationStep {
  NONE,
  /** Requests or resumes a rotation. */
  REQUEST,
  /** A controller's report, pending value, publication or derived key. */
  ROUTINE,
  /** The same, while a revocation is requested. */
  REVOCATION
}
