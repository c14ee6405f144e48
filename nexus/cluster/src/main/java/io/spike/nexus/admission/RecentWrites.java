package io.spike.nexus.admission;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The bytes that each account has recently written through this node. They decay exponentially, so an account that is
 * kept below N bytes writes about N per period. Thread-safe.
 */
final class RecentWrites {

  private final Map<Account, Double> bytes = new ConcurrentHashMap<>();
  private final Duration period;

  RecentWrites(Duration period) {
    this.period = period;
  }

  long of(Account account) {
    return bytes.getOrDefault(account, 0.0).longValue();
  }

  void add(Account account, long written) {
    bytes.merge(account, (double) written, Double::sum);
  }

  void age(Duration elapsed) {
    double kept = Math.exp(-(double) elapsed.toNanos() / period.toNanos());
    bytes.replaceAll((_, recent) -> recent * kept);
    bytes.values().removeIf(recent -> recent < 1);
  }
}
