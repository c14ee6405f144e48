package io.spike.nexus.admission;

import io.spike.store.log.LogStore;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** How much each tenant has grown in about the last hour, through any node. Thread-safe. */
public final class TenantGrowth implements LogStore.ApplyListener {

  private static final Duration PERIOD = Duration.ofHours(1);

  private final LogStore log;
  /** Sizes that trail the real ones. */
  private final Map<Integer, Double> baselines = new ConcurrentHashMap<>();

  private TenantGrowth(LogStore log) {
    this.log = log;
  }

  /** Call before the log applies its first entry. */
  public static TenantGrowth track(LogStore log) {
    TenantGrowth growth = new TenantGrowth(log);
    growth.afterStateReplaced();
    log.addApplyListener(growth);
    return growth;
  }

  /** What a snapshot or backup brings is not recent growth. */
  @Override
  public void afterStateReplaced() {
    log.state().tenants().keySet().forEach(tenant -> baselines.put(tenant, (double) log.storedBytes(tenant)));
  }

  long of(int tenant) {
    return Math.max(0, log.storedBytes(tenant) - baselines.getOrDefault(tenant, 0.0).longValue());
  }

  void age(Duration elapsed) {
    double kept = Math.exp(-(double) elapsed.toNanos() / PERIOD.toNanos());
    for (int tenant : log.state().tenants().keySet()) {
      double size = (double) log.storedBytes(tenant);
      baselines.compute(tenant, (_, baseline) -> size - kept * Math.max(0, size - (baseline == null ? 0 : baseline)));
    }
  }
}
