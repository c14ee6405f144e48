package io.spike.nexus.watch;

import io.spike.api.Reason;
import io.spike.nexus.call.Failure;
import java.util.HashMap;
import java.util.Map;

/** How many answers go on at a time, in all and of one caller, who may have many processes. Thread-safe. */
public final class ConcurrencyLimiter {

  private final String what;
  private final int most;
  private final int maxPerCaller;
  private final Map<String, Integer> callers = new HashMap<>();
  private int taken;

  /** @param what is counted, in the plural */
  public ConcurrencyLimiter(String what, int most, int maxPerCaller) {
    this.what = what;
    this.most = most;
    this.maxPerCaller = maxPerCaller;
  }

  /** Takes one, or refuses at once. */
  public synchronized void take(String caller) throws Failure {
    if (taken >= most) {
      throw Failure.notReady(Reason.OVERLOADED, "this node has " + most + " " + what + " already, and takes no more");
    }
    if (callers.getOrDefault(caller, 0) >= maxPerCaller) {
      throw Failure.notReady(Reason.OVERLOADED,
          "this identity has " + maxPerCaller + " " + what + " on this node already, and gets no more");
    }
    taken++;
    callers.merge(caller, 1, Integer::sum);
  }

  /** Gives one back. */
  public synchronized void leave(String caller) {
    taken--;
    callers.computeIfPresent(caller, (_, count) -> count == 1 ? null : count - 1);
  }
}
