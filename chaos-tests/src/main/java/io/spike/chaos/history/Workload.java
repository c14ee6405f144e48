package io.spike.chaos.history;

/** The workload that sent a request. */
public enum Workload {
  REGISTER, DESTROY, POLICY, TOKEN, SUSPENSION
}
