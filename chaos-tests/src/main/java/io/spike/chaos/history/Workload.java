package io.spike.chaos.history;

/**
 * The workload that sent a request. {@code REGISTER} reads and writes a few secrets concurrently. The others check that
 * access ends once a secret is destroyed, a policy deleted, a token revoked or a tenant suspended or erased.
 */
public enum Workload {
  REGISTER, DESTROY, POLICY, TOKEN, SUSPENSION, ERASURE
}
