package io.spike.bench;

import io.spike.api.SecretValues;
import io.spike.client.SpikeClient;
import java.time.Duration;
import java.util.Map;

/** Fills a temporary cluster with numbered secrets of one size. */
final class StoreFiller implements AutoCloseable {
  private static final int WRITERS = 128;
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  private final SpikeClient client;
  private final String value;
  private int written;

  StoreFiller(Cluster cluster, int valueBytes) {
    this.client = SpikeClient.open(cluster.settings().withDeadline(TIMEOUT));
    this.value = "v".repeat(valueBytes);
  }

  /** Adds secrets until there are {@code total}. */
  void fillTo(int total) throws BenchException, InterruptedException {
    Tasks.forEach(written, total, WRITERS, number -> put(client, "apps/" + number, value));
    written = Math.max(written, total);
  }

  static void put(SpikeClient client, String path, String value) {
    try (SecretValues values = SecretValues.of(Map.of("value", value))) {
      client.put(path, values);
    }
  }

  @Override
  public void close() {
    client.close();
  }
}
