package io.spike.chaos.kubernetes;

import io.spike.chaos.load.PutLoad;
import io.spike.client.ClientSettings;
import io.spike.client.SpikeClient;
import io.spike.identity.SvidSource;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/**
 * A program for the pilot pod. It writes continuously, both to the nodes and through their Service, and watches the Keepers. After
 * one line of input it stops and prints a report; at the end of input it reads back every acknowledged write.
 */
final class PodLoad {

  static final String STARTED = "started";
  static final String STOPPED = "stopped";
  static final String VERIFIED = "verified";

  private static final int WRITERS = 1;
  private static final int WARM_UP_WRITES = 10;
  private static final int WARM_UP_FAILURES = 3;
  private static final Duration PAUSE = Duration.ofMillis(200);

  private PodLoad() {}

  /** Copies this program into the pod and starts it. */
  static Shell.Script start(Pods pods) throws Exception {
    return PodProgram.start(pods, "-n spike deploy/spike-pilot", PodLoad.class,
        "https://spike-nexus:8553 http://spike-keeper-{0,1,2}.spike-keeper-headless:8601/ready");
  }

  /** Takes the Service's address, then the readiness URL of each Keeper. */
  static void main(String[] arguments) throws Exception {
    try (SvidSource identity = PodProgram.openIdentity()) {
      ClientSettings settings = PodProgram.settings(identity);
      try (SpikeClient nodes = SpikeClient.open(settings);
          SpikeClient service = SpikeClient.open(settings.withOnly(List.of(URI.create(arguments[0]))))) {
        run(nodes, service, Stream.of(arguments).skip(1).map(URI::create).toList());
      }
    }
  }

  private static void run(SpikeClient nodes, SpikeClient service, List<URI> keepers)
      throws IOException, InterruptedException {
    warmUp(nodes, "load/warm-nodes/");
    warmUp(service, "load/warm-service/");
    PutLoad direct = PutLoad.start(nodes, "load/nodes/", WRITERS, PAUSE);
    PutLoad balanced = PutLoad.start(service, "load/service/", WRITERS, PAUSE);
    long start;
    try (direct; balanced; ShardWatch shards = ShardWatch.start(keepers)) {
      start = System.nanoTime();
      IO.println(STARTED);
      IO.readln();
      IO.println(shards.report());
    }
    report("to the nodes", direct, start);
    report("through the Service", balanced, start);
    IO.println(STOPPED);
    IO.readln();
    direct.verify();
    balanced.verify();
    IO.println(VERIFIED);
  }

  /** The first requests of a new JVM are slow on a busy machine, which says nothing about a rollout. */
  private static void warmUp(SpikeClient client, String prefix) {
    try (PutLoad load = PutLoad.start(client, prefix, WRITERS, Duration.ZERO)) {
      while (load.count() < WARM_UP_WRITES) {
        if (load.failures().size() > WARM_UP_FAILURES) {
          throw new IllegalStateException("cannot write: " + load.failures());
        }
        LockSupport.parkNanos(PAUSE.toNanos());
      }
    }
  }

  private static void report(String route, PutLoad load, long start) {
    IO.println("writes %s: failed %s, acknowledged %d, longest pause %d ms".formatted(route, load.failures(),
        load.count(), load.longestGap(start).toMillis()));
  }
}
