package io.spike.chaos.workload;

import io.spike.api.SecretValues;
import io.spike.chaos.history.Event;
import io.spike.chaos.history.Outcome;
import io.spike.chaos.history.Recorder;
import io.spike.client.SpikeClient;
import io.spike.client.SpikeException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.IntStream;

/** Creates secrets in batches, as folder commands do. Without check-and-set, only request IDs prevent a second write. */
final class BatchWorkload implements Activity {
  private static final int BATCH_SIZE = 8;
  private static final Duration PAUSE = Duration.ofMillis(100);

  private final SpikeClient client;
  private final Map<String, Outcome> outcomes = new LinkedHashMap<>();

  BatchWorkload(SpikeClient client) {
    this.client = client;
  }

  @Override
  public void runOnce(Random random) throws InterruptedException {
    List<String> paths = IntStream.range(0, BATCH_SIZE).mapToObj(i -> "batch/" + (outcomes.size() + i)).toList();
    List<CompletableFuture<Outcome>> results = client
        .runInBatches(paths.stream().<Function<SpikeClient, Outcome>>map(path -> each -> write(each, path)).toList());
    for (int i = 0; i < BATCH_SIZE; i++) {
      outcomes.put(paths.get(i), results.get(i).join());
    }
    Thread.sleep(PAUSE);
  }

  private static Outcome write(SpikeClient client, String path) {
    try (SecretValues values = SecretValues.of(Map.of("value", "any"))) {
      client.put(path, values);
      return Outcome.OK;
    } catch (SpikeException e) {
      return e.outcomeUnknown() ? Outcome.UNKNOWN : Outcome.REJECTED;
    }
  }

  /** The workload must have stopped. */
  void recordVersions(Recorder recorder) {
    outcomes.forEach((path, outcome) -> recorder.add(new Event.BatchedWrite(path, outcome, countVersions(path))));
  }

  private long countVersions(String path) {
    try {
      return client.metadata(path, 0).metadata().currentVersion();
    } catch (SpikeException e) {
      if (e.kind() == SpikeException.Kind.NOT_FOUND) {
        return 0;
      }
      throw e;
    }
  }
}
