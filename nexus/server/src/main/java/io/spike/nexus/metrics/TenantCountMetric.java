package io.spike.nexus.metrics;

import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import io.spike.nexus.task.PeriodicTask;
import io.spike.nexus.task.RunCondition;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.Callable;

/** A gauge by tenant that takes long to compute. A periodic task on the leader does that, so that a scrape stays fast. Thread-safe. */
public final class TenantCountMetric implements MultiCollector {

  private static final Duration INTERVAL = Duration.ofMinutes(1);

  private final String name;
  private final String help;
  private final Callable<Map<String, Long>> count;
  private final RunCondition reportingCondition;
  private volatile Map<String, Long> counts = Map.of();

  /** @param count by the name of the tenant, which is empty for the system tenant */
  public TenantCountMetric(String name, String help, Callable<Map<String, Long>> count,
      RunCondition reportingCondition) {
    this.name = name;
    this.help = help;
    this.count = count;
    this.reportingCondition = reportingCondition;
  }

  /** @param pauseFactor how many times longer than a run the pause after it is */
  public PeriodicTask task(int pauseFactor) {
    PeriodicTask.Step step = () -> {
      long start = System.nanoTime();
      refresh();
      return INTERVAL.plusNanos(pauseFactor * (System.nanoTime() - start));
    };
    return new PeriodicTask(name, INTERVAL, step, reportingCondition, INTERVAL, INTERVAL, true);
  }

  public void refresh() throws Exception {
    counts = count.call();
  }

  @Override
  public MetricSnapshots collect() {
    GaugeSnapshot.Builder gauge = GaugeSnapshot.builder().name(name).help(help + " Reported by the leader.");
    (reportingCondition.isMet() ? counts : Map.<String, Long>of()).entrySet().stream()
        .sorted(Map.Entry.<String, Long>comparingByValue().reversed()).limit(RequestMetrics.MAX_TENANTS)
        .forEach(each -> gauge.dataPoint(ExpiryMetrics.point(each.getKey(), (double) each.getValue())));
    return new MetricSnapshots(gauge.build());
  }
}
