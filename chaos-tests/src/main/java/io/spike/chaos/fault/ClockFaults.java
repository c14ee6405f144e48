package io.spike.chaos.fault;

import io.spike.chaos.cluster.Server;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;

/** Faults that make a node's wall clock jump forward or back. */
final class ClockFaults {

  /** Offsets are powers of two, from two seconds to over two hours. */
  private static final int MAX_EXPONENT = 13;

  private ClockFaults() {}

  static void jump(FaultInjection injection, Server node, int direction) throws IOException, InterruptedException {
    Duration offset = Duration.ofSeconds(direction * (1L << injection.random().nextInt(1, MAX_EXPONENT + 1)));
    injection.addDetail("%+d s".formatted(offset.toSeconds()));
    node.setClockOffset(offset);
    injection.holdFault();
    Duration observed = Duration.between(Instant.now(), injection.environment().monitor().clock(node));
    node.setClockOffset(Duration.ZERO);
    FaultInjection.requireEffect(observed.multipliedBy(direction).compareTo(offset.abs().dividedBy(4)) > 0,
        "the clock of " + node + " is off by " + observed);
  }
}
