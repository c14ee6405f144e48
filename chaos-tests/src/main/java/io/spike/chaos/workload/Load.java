package io.spike.chaos.workload;

import io.spike.api.Position;
import io.spike.chaos.cluster.Await;
import io.spike.chaos.cluster.Cluster;
import io.spike.chaos.cluster.Identities;
import io.spike.chaos.cluster.Operator;
import io.spike.chaos.history.Action;
import io.spike.chaos.history.Api;
import io.spike.chaos.history.AuditModeTenant;
import io.spike.chaos.history.Event;
import io.spike.chaos.history.Recorder;
import io.spike.chaos.history.Workload;
import io.spike.chaos.http.Call;
import io.spike.chaos.http.Client;
import io.spike.client.SpikeClient;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.jspecify.annotations.Nullable;

/** Starts and stops all client workloads of a fault test, and records the cluster's final state. */
public final class Load implements AutoCloseable {

  static final String APPLICATION = "/workload/application";
  private static final int WRITERS_PER_NODE = 2;

  private final Cluster cluster;
  private final Operator operator;
  private final Recorder recorder;
  private final RequestSender requests;
  private final Client application;
  private final DestroyWorkload destroyWorkload;
  private final List<Watcher> watchers = new ArrayList<>();
  private final ClientThreads clients = new ClientThreads();
  private final ClientThreads watchThreads = new ClientThreads();
  private @Nullable SpikeClient javaClient;
  private @Nullable BatchWorkload batches;

  public Load(Cluster cluster, Operator operator, Recorder recorder, String canary, int rate) {
    this.cluster = cluster;
    this.operator = operator;
    this.recorder = recorder;
    requests = new RequestSender(cluster, recorder, new SecretCalls(canary), new RequestPacer(rate));
    application = cluster.identities().client(APPLICATION);
    destroyWorkload = new DestroyWorkload(requests, application);
  }

  /** Starts all workloads except {@linkplain #startDestroying destroys}. */
  public void start(Random random) throws IOException, InterruptedException {
    Position start = createTenants(operator);
    for (String prefix : List.of("", AuditModeTenant.STRICT.pathPrefix())) {
      watchers.add(new Watcher(cluster, recorder, application, prefix, start));
      watchThreads.start(watchers.getLast(), random);
    }
    RegisterWorkload registers = new RegisterWorkload(requests, application);
    for (int node = 0; node < cluster.nodes().size(); node++) {
      for (int tenant = 0; tenant < AuditModeTenant.values().length; tenant++) {
        clients.start(registers.reader(node, tenant), random);
      }
      for (int writer = 0; writer < WRITERS_PER_NODE; writer++) {
        clients.start(registers.writer(node), random);
      }
    }
    RevocationWorkload revocations = new RevocationWorkload(requests, application);
    for (Activity activity : List.<Activity>of(revocations::runPolicyCycle, revocations::runTokenCycle,
        revocations::runSuspensionCycle)) {
      clients.start(activity, random);
    }
  }

  /** Also gives the application access, and returns the position of that. */
  static Position createTenants(Operator operator) throws IOException, InterruptedException {
    for (AuditModeTenant modeTenant : AuditModeTenant.values()) {
      operator.sendOrThrow(Call.post("/v1/tenants", Map.of("name", modeTenant.tenant())));
      Call setMode = Call.post("/v1/audit/recording",
          Map.of("tenant", modeTenant.tenant(), "mode", modeTenant.tenant()));
      // In a build with stale reads, the next node may not know the tenant yet.
      Await.until("tenant " + modeTenant.tenant() + " has its recording mode", () -> operator.send(setMode).isOk());
    }
    return Position.parse(operator.sendOrThrow(Call.post("/v1/acl/policy",
        Map.of("name", "application", "spiffeidPattern",
            RevocationWorkload.exactMatchPattern(Identities.spiffeId(APPLICATION)),
            "pathPattern", "^tenants/.*$", "permissions", List.of("read", "write", "list"))))
        .position());
  }

  /** Separate from {@link #start}, because the first destroy makes nodes erase its value and so take a snapshot. */
  public void startDestroying(Random random) {
    clients.start(destroyWorkload, random);
  }

  public void startJavaClient(Random random) {
    javaClient = cluster.identities().openJavaClient(cluster.nodes());
    clients.start(new JavaClientWorkload(javaClient, recorder), random);
  }

  /** Not together with {@link #startJavaClient}. */
  public void startBatches(Random random) {
    javaClient = cluster.identities().openJavaClient(cluster.nodes());
    batches = new BatchWorkload(javaClient);
    clients.start(batches, random);
  }

  /** Waits for the requests in flight. */
  public void stop() throws IOException, InterruptedException {
    clients.stop();
  }

  /** Records what the cluster holds. It must be healthy, and the load stopped. */
  public void recordFinalState() throws IOException, InterruptedException {
    for (String key : recorder.history().operationsByKey(Workload.DESTROY).keySet()) {
      if (!key.endsWith("/")) {
        destroyWorkload.sendToEveryNode(Action.READ, key, Api.NATIVE);
      }
    }
    if (batches != null) {
      batches.recordVersions(recorder);
    }
    FinalState state = new FinalState(cluster, operator, recorder, requests.secretCalls());
    state.recordVersions();
    // A watch only advances with events or heartbeats, so this write tells when it has caught up.
    Position end = Position.parse(operator.sendOrThrow(Call.post("/v1/secrets/write",
        Map.of("path", AuditModeTenant.STRICT.pathPrefix() + "end", "values", Map.of("end", "true")))).position());
    Await.within(Await.DEFAULT_TIMEOUT, () -> watchers.stream().allMatch(watcher -> watcher.hasReached(end)));
    watchers.forEach(watcher -> recorder.add(new Event.WatchClosed(watcher.prefix())));
    watchThreads.abort();
    new AuditLogCollector(cluster, operator, recorder).copyToHistory();
    state.recordReplicas();
  }

  @Override
  public void close() {
    clients.abort();
    watchThreads.abort();
    if (javaClient != null) {
      javaClient.close();
    }
  }
}
