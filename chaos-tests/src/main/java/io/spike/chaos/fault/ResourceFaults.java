package io.spike.chaos.fault;

import io.spike.chaos.cluster.Parallel;
import io.spike.chaos.cluster.Server;
import io.spike.testkit.CpuLimit;
import java.io.IOException;

/** Faults that leave a process running, but without CPU time or without a reader for its log. */
final class ResourceFaults {
  /** Less than a node needs for the lowest request rate. */
  private static final int THROTTLED_PERCENT = 12;

  private ResourceFaults() {}

  static void starve(FaultInjection injection, Server node) throws IOException, InterruptedException {
    int percent = injection.random().nextInt(2, 11);
    injection.addDetail(percent + "% of a processor");
    try (CpuLimit limit = new CpuLimit(node.pid(), percent)) {
      injection.holdFaultForHealthCheck();
      FaultInjection.requireEffect(limit.hasThrottled(), node + " was not throttled");
    }
  }

  static void throttleAll(FaultInjection injection) throws IOException, InterruptedException {
    long firstTerm = highestTerm(injection);
    Parallel.forEach(injection.cluster().nodes(), node -> {
      try (CpuLimit limit = new CpuLimit(node.pid(), THROTTLED_PERCENT)) {
        injection.holdFault();
        FaultInjection.requireEffect(limit.hasThrottled(), node + " was not throttled");
      }
    });
    // Unlike the changes of leader, the terms include elections that nobody or the same node won.
    injection.addDetail((highestTerm(injection) - firstTerm) + " elections");
  }

  private static long highestTerm(FaultInjection injection) throws IOException, InterruptedException {
    double term = -1;
    for (Server node : injection.cluster().nodes()) {
      term = Math.max(term, injection.environment().monitor().metric(node, "spike_raft_term"));
    }
    if (term < 0) {
      throw new IOException("no node reports its term");
    }
    return (long) term;
  }

  static void blockLog(FaultInjection injection, Server node) throws IOException, InterruptedException {
    node.signalLogReader("STOP");
    try {
      FaultInjection.requireEffect(node.fillLogPipe(), "the output of " + node + " is still being read");
      injection.holdFaultForHealthCheck();
    } finally {
      node.signalLogReader("CONT");
    }
  }
}
