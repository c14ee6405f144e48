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
import java.util.List;
import java.util.function.Supplier;

/** The controller's metrics. Labels never name a secret. */
final class RotatorMetrics {

  private final PrometheusRegistry registry = new PrometheusRegistry();
  final KnownRules rules = new KnownRules();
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
            gauge.call(rules.count(state.wire()), state.wire());
          }
          List.of(Rotation.WAITING, Rotation.UNTESTED).forEach(state -> gauge.call(rules.count(state), state));
        }).register(registry);
  }

  void setStates(List<Rotation> all) {
    rules.setAll(all);
    lastListing.set((double) Instant.now().getEpochSecond());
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
