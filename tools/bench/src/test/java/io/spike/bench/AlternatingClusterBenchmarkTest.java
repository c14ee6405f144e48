package io.spike.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class AlternatingClusterBenchmarkTest {

  private static final Duration SHORT = Duration.ofMillis(10);

  private final List<String> events = new ArrayList<>();

  @Test
  void clustersKeepRunningThroughAllRounds() throws Exception {
    run(2, new FakeCluster("A", true), new FakeCluster("B", true));
    assertThat(events).filteredOn(event -> !event.equals("disconnect")).containsExactly("start A", "start B", "stop B",
        "stop A");
  }

  @Test
  void eachClusterRunsItsSupportedWorkloadsAtPerWorkloadConcurrency() throws Exception {
    assertThat(run(2, new FakeCluster("A", true), new FakeCluster("B", false)))
        .allSatisfy(series -> assertThat(series.rounds()).hasSize(2))
        .extracting(Series::key, Series::inFlight).containsExactlyInAnyOrder(tuple("a-put", 3), tuple("a-get", 3),
            tuple("a-single-put", 1), tuple("a-single-get", 1), tuple("a-poll", 3), tuple("a-local-get", 1),
            tuple("a-encrypt", 3),
            tuple("a-login", 3), tuple("a-connect", 8), tuple("a-connect-p256", 8), tuple("a-mtls-connect", 8),
            tuple("a-mtls-connect-p256", 8), tuple("b-put", 3),
            tuple("b-get", 3), tuple("b-single-put", 1), tuple("b-single-get", 1), tuple("a-put-beside-connects", 1),
            tuple("a-burst", 2_000));
  }

  private static List<Series> run(int rounds, KvCluster... clusters) throws Exception {
    KvComparison comparison = new KvComparison(List.of(clusters), KvWorkload.ALONE, 10, 3, 5, Path.of(""), _ -> {});
    return comparison.whenWarm(SHORT, () -> comparison.measure(rounds, SHORT));
  }

  private final class FakeCluster implements KvCluster, KvCluster.Client {

    private final String name;
    private final boolean supportsConnect;

    FakeCluster(String name, boolean supportsConnect) {
      this.name = name;
      this.supportsConnect = supportsConnect;
    }

    @Override
    public String name() {
      return name;
    }

    @Override
    public int nodes() {
      return 3;
    }

    @Override
    public boolean supports(KvWorkload workload) {
      return supportsConnect || workload.compareTo(KvWorkload.SINGLE_GET) <= 0;
    }

    @Override
    public void start() {
      events.add("start " + name);
    }

    @Override
    public Client client() {
      return this;
    }

    @Override
    public void stop() {
      events.add("stop " + name);
    }

    @Override
    public Stream<ProcessHandle> processes() {
      return Stream.empty();
    }

    @Override
    public void close() {}

    @Override
    public void send(KvWorkload workload, int key) {
      LockSupport.parkNanos(1_000_000);
    }

    @Override
    public void disconnect() {
      events.add("disconnect");
    }
  }
}
