package io.spike.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class AlternatingClusterBenchmarkTest {

  private static final Duration SHORT = Duration.ofMillis(10);

  private final List<String> events = new ArrayList<>();

  @Test
  void eachRoundRestartsOneClusterAtATime() throws Exception {
    run(2, new FakeCluster("A", true), new FakeCluster("B", true));
    assertThat(events).filteredOn(event -> !event.equals("disconnect")).containsExactly("start A", "stop A", "start B",
        "stop B", "start B", "stop B", "start A", "stop A");
  }

  @Test
  void eachClusterRunsItsSupportedWorkloadsAtPerWorkloadConcurrency() throws Exception {
    assertThat(run(2, new FakeCluster("A", true), new FakeCluster("B", false)))
        .allSatisfy(series -> assertThat(series.rounds()).hasSize(2))
        .extracting(Series::key, Series::inFlight).containsExactly(tuple("a-put", 3), tuple("a-get", 3),
            tuple("a-single-put", 1), tuple("a-connect", 8), tuple("b-put", 3), tuple("b-get", 3),
            tuple("b-single-put", 1));
  }

  @Test
  void clientsDisconnectBeforeEachWorkloadAndBeforeClusterStops() throws Exception {
    run(1, new FakeCluster("A", true));
    assertThat(Collections.frequency(events, "disconnect")).isEqualTo(2 * KvWorkload.values().length + 1);
    assertThat(events).endsWith("disconnect", "stop A");
  }

  private static List<Series> run(int rounds, KvCluster... clusters) throws Exception {
    return new RestartComparison(List.of(clusters), 10, 3, Path.of(""), _ -> {}).measureRounds(rounds, SHORT, SHORT);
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
    public boolean supports(KvWorkload workload) {
      return supportsConnect || workload != KvWorkload.CONNECT;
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
    public void put(int key) {
      LockSupport.parkNanos(1_000_000);
    }

    @Override
    public void get(int key) {
      put(key);
    }

    @Override
    public void getOverNewConnection(int key) {
      put(key);
    }

    @Override
    public void disconnect() {
      events.add("disconnect");
    }
  }
}
