package io.spike.chaos.workload;

import io.spike.api.SecretValues;
import io.spike.chaos.history.Event;
import io.spike.chaos.history.Recorder;
import io.spike.client.SpikeClient;
import io.spike.client.SpikeException;
import java.time.Duration;
import java.util.Map;
import java.util.Random;

/** Writes and reads with the Java client, which chooses the node itself, unlike the other workloads. */
record JavaClientWorkload(SpikeClient client, Recorder recorder) implements Activity {
  private static final String PATH = "java-client";
  private static final Duration PAUSE = Duration.ofMillis(500);

  @Override
  public void runOnce(Random random) throws InterruptedException {
    try (SecretValues values = SecretValues.of(Map.of("value", "any"))) {
      call(() -> client.put(PATH, values));
    }
    call(() -> client.metadata(PATH, 0));
  }

  private void call(Runnable request) throws InterruptedException {
    long start = recorder.elapsedNanos();
    String error = "";
    try {
      request.run();
    } catch (SpikeException e) {
      error = String.valueOf(e.getMessage());
    }
    recorder.add(new Event.ClientCall(start, recorder.elapsedNanos(), error));
    Thread.sleep(PAUSE);
  }
}
