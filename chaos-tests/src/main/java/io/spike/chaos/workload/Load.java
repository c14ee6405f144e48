package io.spike.chaos.workload;

import io.spike.api.Position;
import io.spike.chaos.cluster.Await;
import io.spike.chaos.cluster.Cluster;
import io.spike.chaos.cluster.Identities;
import io.spike.chaos.cluster.Operator;
import io.spike.chaos.history.Action;
import io.spike.chaos.history.Api;
import io.spike.chaos.history.Event;
import io.spike.chaos.history.Recorder;
import io.spike.chaos.history.Recording;
import io.spike.chaos.history.Workload;
import io.spike.chaos.http.Call;
import io.spike.chaos.http.Client;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;

/** Starts and stops all client workloads of a fault test, and records the cluster's final state. */
public final class Load implements AutoCloseable {

  private static final String APPLICATION = "/workload/application";
  private static final int WRITERS_PER_NODE = 2;

  private final Cluster cluster;
  private final Operator operator;
  private final Recorder recorder;
  private final Requests requests;
  private final Client application;
  private final Destroys destroys;
  private final List<Watcher> watchers = new ArrayList<>();
  private final Clients clients = new Clients();
  private final Clients watching = new Clients();

  public Load(Cluster cluster, Operator operator, Recorder recorder, String canary, int rate) {
    this.cluster = cluster;
    this.operator = operator;
    this.recorder = recorder;
    requests = new Requests(cluster, recorder, new SecretCalls(canary), new Pace(rate));
    application = cluster.identities().client(APPLICATION);
    destroys = new Destroys(requests, application);
  }

  /** Starts all workloads except {@linkplain #startDestroying destroys}. */
  public void start(Random random) throws IOException, InterruptedException {
    for (Recording recording : Recording.values()) {
      operator.require(Call.post("/v1/tenants", Map.of("name", recording.tenant())));
      Call setMode = Call.post("/v1/audit/recording", Map.of("tenant", recording.tenant(), "mode", recording.tenant()));
      // In a build with stale reads, the next node may not know the tenant yet.
      Await.until("tenant " + recording.tenant() + " has its recording mode", () -> operator.send(setMode).isOk());
    }
    Position start = Position.parse(operator.require(Call.post("/v1/acl/policy",
        Map.of("name", "application", "spiffeidPattern", Revocations.exactly(Identities.spiffeId(APPLICATION)),
            "pathPattern", "^tenants/.*$", "permissions", List.of("read", "write", "list"))))
        .position());
    for (String prefix : List.of("", Recording.STRICT.prefix())) {
      watchers.add(new Watcher(cluster, recorder, application, prefix, start));
      watching.start(watchers.getLast(), random);
    }
    Registers registers = new Registers(requests, application);
    for (int node = 0; node < cluster.nodes().size(); node++) {
      for (int tenant = 0; tenant < Recording.values().length; tenant++) {
        clients.start(registers.reader(node, tenant), random);
      }
      for (int writer = 0; writer < WRITERS_PER_NODE; writer++) {
        clients.start(registers.writer(node), random);
      }
    }
    Revocations revocations = new Revocations(requests, application);
    for (Activity activity : List.<Activity>of(revocations::policy, revocations::token,
        revocations::suspension)) {
      clients.start(activity, random);
    }
  }

  /** Separate from {@link #start}, because the first destroy makes nodes erase its value and so take a snapshot. */
  public void startDestroying(Random random) {
    clients.start(destroys, random);
  }

  /** Waits for the requests in flight. */
  public void stop() throws IOException, InterruptedException {
    clients.stop();
  }

  /** Records what the cluster holds. It must be healthy, and the load stopped. */
  public void recordFinalState() throws IOException, InterruptedException {
    for (String key : recorder.history().byKey(Workload.DESTROY).keySet()) {
      if (!key.endsWith("/")) {
        destroys.onEveryNode(Action.READ, key, Api.NATIVE);
      }
    }
    FinalState state = new FinalState(cluster, operator, recorder, requests.secrets());
    state.recordVersions();
    // A watch only advances with events or heartbeats, so this write tells when it has caught up.
    Position end = Position.parse(operator.require(Call.post("/v1/secrets/write",
        Map.of("path", Recording.STRICT.prefix() + "end", "values", Map.of("end", "true")))).position());
    Await.within(Await.LIMIT, () -> watchers.stream().allMatch(watcher -> watcher.hasReached(end)));
    watchers.forEach(watcher -> recorder.add(new Event.WatchClosed(watcher.prefix())));
    watching.abort();
    new AuditLog(cluster, operator, recorder).record();
    state.recordReplicas();
  }

  @Override
  public void close() {
    clients.abort();
    watching.abort();
  }
}
