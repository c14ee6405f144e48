package io.spike.rotator;

import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.core.metrics.Gauge;
import io.prometheus.metrics.core.metrics.GaugeWithCallback;
import io.prometheus.metrics.expositionformats.PrometheusTextFormatWriter;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.spike.api.Rotation;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The controller's metrics. Labels never name a secret. */
final class RotatorMetrics {

  private final PrometheusRegistry registry = new PrometheusRegistry();
  private final Map<String, String> states = new ConcurrentHashMap<>();
  private final Gauge lastListing = Gauge.builder().name("spike_rotator_last_listing_timestamp_seconds")
      .help("Time of the last successful listing of rules, in Unix seconds; 0 before the first.").withoutExemplars()
      .register(registry);

  final Counter attempts = Counter.builder().name("spike_rotator_attempts_total").help("Attempts to rotate a secret.")
      .labelNames("result").withoutExemplars().register(registry);

  RotatorMetrics(Supplier<Instant> svidExpiry) {
    GaugeWithCallback.builder().name("spike_svid_expiry_seconds")
        .help("Expiry time of this process's SVID, in Unix seconds.")
        .callback(gauge -> gauge.call((double) svidExpiry.get().getEpochSecond())).register(registry);
    GaugeWithCallback.builder().name("spike_rotator_rules").help("Rotation rules that the controller sees.")
        .labelNames("state").callback(gauge -> {
          for (Rotation.State state : Rotation.State.values()) {
            gauge.call(Collections.frequency(states.values(), state.wire()), state.wire());
          }
          gauge.call(Collections.frequency(states.values(), Rotation.WAITING), Rotation.WAITING);
        }).register(registry);
  }

  void setStates(List<Rotation> all) {
    Map<String, String> listed = all.stream().collect(Collectors.toMap(Rotation::path, Rotation::displayState));
    states.keySet().retainAll(listed.keySet());
    states.putAll(listed);
    lastListing.set((double) Instant.now().getEpochSecond());
  }

  /** @param state null if the secret has no rule */
  void setState(String path, @Nullable String state) {
    states.compute(path, (_, _) -> state);
  }

  boolean hasRule(String path) {
    return states.containsKey(path);
  }

  boolean hasListed() {
    return lastListing.get() > 0;
  }

  byte[] scrape() throws IOException {
    ByteArrayOutputStream text = new ByteArrayOutputStream();
    PrometheusTextFormatWriter.create().write(text, registry.scrape());
    return text.toByteArray();
  }
}
