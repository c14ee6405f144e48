package io.spike.nexus.watch;

import io.spike.api.Reason;
import io.spike.nexus.call.Failure;
import java.util.HashMap;
import java.util.Map;

/** Limits long-running responses such as watches, in total and per caller, who may run many processes. Thread-safe. */
public final class ConcurrencyLimiter {

  private final String resourceName;
  private final int max;
  private final int maxPerCaller;
  private final Map<String, Integer> activeByCaller = new HashMap<>();
  private int active;

  /** @param resourceName the limited resource, in the plural, for error messages */
  public ConcurrencyLimiter(String resourceName, int max, int maxPerCaller) {
    this.resourceName = resourceName;
    this.max = max;
    this.maxPerCaller = maxPerCaller;
  }

  /** Takes a slot or rejects immediately. */
  public synchronized void acquire(String caller) throws Failure {
    if (active >= max) {
      throw Failure.notReady(Reason.OVERLOADED,
          "this node has reached its limit of " + max + " " + resourceName + "; retry, or use another node");
    }
    if (activeByCaller.getOrDefault(caller, 0) >= maxPerCaller) {
      throw Failure.notReady(Reason.OVERLOADED,
          "this identity has reached its limit of " + maxPerCaller + " " + resourceName + " on this node");
    }
    active++;
    activeByCaller.merge(caller, 1, Integer::sum);
  }

  public synchronized void release(String caller) {
    active--;
    activeByCaller.computeIfPresent(caller, (_, count) -> count == 1 ? null : count - 1);
  }
}
