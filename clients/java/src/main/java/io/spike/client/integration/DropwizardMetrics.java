package io.spike.client.integration;

import com.codahale.metrics.MetricRegistry;
import io.spike.client.CallObserver;
import io.spike.client.SpikeException;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Reports a client's calls to a Dropwizard {@link MetricRegistry}: a timer {@code PREFIX.calls.ENDPOINT}, such as
 * {@code spike.client.calls.v1.store.secrets.get}, and the meters {@code PREFIX.errors.KIND} and {@code PREFIX.retries}. Thread-safe.
 */
public final class DropwizardMetrics implements CallObserver {

  private final MetricRegistry registry;
  private final String prefix;
  private final Map<String, String> timerNames = new ConcurrentHashMap<>();

  /** Uses the prefix {@code spike.client}. */
  public DropwizardMetrics(MetricRegistry registry) {
    this(registry, "spike.client");
  }

  /** Uses another prefix, to tell several clients apart in one registry. */
  public DropwizardMetrics(MetricRegistry registry, String prefix) {
    this.registry = registry;
    this.prefix = prefix;
  }

  @Override
  public void completed(String endpoint, Duration latency, int attempts, SpikeException.@Nullable Kind failure) {
    registry.timer(timerNames.computeIfAbsent(endpoint, this::timerName)).update(latency);
    if (attempts > 1) {
      registry.meter(prefix + ".retries").mark(attempts - 1L);
    }
    if (failure != null) {
      registry.meter(prefix + ".errors." + failure.name().toLowerCase(Locale.ROOT)).mark();
    }
  }

  private String timerName(String endpoint) {
    return prefix + ".calls" + endpoint.replace("?action=", ".").replace('/', '.');
  }
}
