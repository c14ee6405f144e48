package io.spike.chaos.workload;

import io.spike.api.Position;
import io.spike.chaos.cluster.Await;
import io.spike.chaos.cluster.Cluster;
import io.spike.chaos.cluster.Operator;
import io.spike.chaos.cluster.Parallel;
import io.spike.chaos.cluster.Server;
import io.spike.chaos.history.Action;
import io.spike.chaos.history.Api;
import io.spike.chaos.history.AuditModeTenant;
import io.spike.chaos.history.Event;
import io.spike.chaos.history.Outcome;
import io.spike.chaos.history.Recorder;
import io.spike.chaos.history.Request;
import io.spike.chaos.history.Workload;
import io.spike.chaos.http.Call;
import io.spike.chaos.http.Client;
import io.spike.chaos.http.Response;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/** The clients of a site that will be lost. They write through the native API, which reports each change's log position. */
public final class SiteLoad implements AutoCloseable {

  private static final Duration STATUS_INTERVAL = Duration.ofMillis(400);
  /** Twice the shipping delay, so that some values are shipped before their removal and others with it. */
  private static final int MAX_PAUSE_MILLIS = 4000;
  private static final int WRITES_PER_SECRET = 10;

  private final Cluster cluster;
  private final Operator operator;
  private final Recorder recorder;
  private final RequestSender requests;
  private final Client application;
  private final Client superuser;
  private final List<EncryptionWorkload> engines;
  private final ClientThreads clients = new ClientThreads();
  private final AtomicLong writeCount = new AtomicLong();
  private final AtomicLong highestSafe = new AtomicLong();
  private final CountDownLatch stopping = new CountDownLatch(1);

  public SiteLoad(Cluster cluster, Operator operator, Recorder recorder, String canary, int rate) {
    this.cluster = cluster;
    this.operator = operator;
    this.recorder = recorder;
    requests = new RequestSender(cluster, recorder, new SecretCalls(canary), new RequestPacer(rate));
    application = cluster.identities().client(Load.APPLICATION);
    superuser = cluster.identities().client(Operator.SUPERUSER);
    engines = List.of(new EncryptionWorkload(cluster, recorder, /* isTransit= */ true),
        new EncryptionWorkload(cluster, recorder, /* isTransit= */ false));
  }

  public void start(Random seeds) throws IOException, InterruptedException {
    Load.createTenants(operator);
    EncryptionWorkload.prepare(operator);
    for (EncryptionWorkload engine : engines) {
      Await.until("a client has a first ciphertext", () -> engine.rotateAndEncrypt(new Random(0)));
    }
    for (Server node : cluster.nodes()) {
      clients.start(this::writeAndRead, seeds);
      clients.start(_ -> pollStatus(node), seeds);
    }
    clients.start(this::writeAndDestroy, seeds);
    clients.start(this::writeAndErase, seeds);
    for (EncryptionWorkload engine : engines) {
      clients.start(random -> {
        engine.rotateAndEncrypt(random);
        // Each new key forces an upload, and the timer must cause some too.
        pause(random.nextInt(2 * MAX_PAUSE_MILLIS));
      }, seeds);
    }
  }

  private void writeAndRead(Random random) throws InterruptedException {
    int secret = (int) (writeCount.getAndIncrement() / WRITES_PER_SECRET);
    String key = AuditModeTenant.of(secret).pathPrefix() + "written/" + secret;
    send(Workload.REGISTER, Action.PUT, key, random);
    // For audit records to compact.
    send(Workload.REGISTER, Action.READ, key, random);
    requests.pacer().pause(random, 2, 1.0 / cluster.nodes().size());
  }

  private void writeAndDestroy(Random random) throws InterruptedException {
    String key = AuditModeTenant.STRICT.pathPrefix() + "destroyed/" + requests.newId();
    if (send(Workload.DESTROY, Action.PUT, key, random) && pause(random.nextInt(MAX_PAUSE_MILLIS))) {
      send(Workload.DESTROY, Action.DESTROY, key, random);
    }
  }

  private void writeAndErase(Random random) throws InterruptedException {
    String tenant = "erased-" + requests.newId();
    String key = "tenants/" + tenant + "/secret";
    // The first write creates the tenant.
    Request put = requests.newRequest(Workload.ERASURE, Action.PUT, Api.NATIVE, key);
    if (requests.send(superuser, random.nextInt(), put).is(Outcome.OK) && pause(random.nextInt(2 * MAX_PAUSE_MILLIS))) {
      requests.sendWithRetries(superuser, random.nextInt(),
          requests.newRequest(Workload.ERASURE, Action.DESTROY, Api.NATIVE, key),
          Call.post("/v1/tenants?action=erase", Map.of("name", tenant, "confirm", tenant)));
    }
  }

  private boolean send(Workload workload, Action action, String key, Random random) throws InterruptedException {
    return requests.send(application, random.nextInt(), requests.newRequest(workload, action, Api.NATIVE, key))
        .is(Outcome.OK);
  }

  /** Returns false as soon as the load stops. */
  private boolean pause(long millis) throws InterruptedException {
    return !stopping.await(millis, TimeUnit.MILLISECONDS);
  }

  private void pollStatus(Server node) throws InterruptedException {
    Response status = superuser.send(node.apiUri(), Call.get("/v1/cluster"));
    String position = status.isOk() ? status.json().path("continuousBackup").path("safePosition").asString("") : "";
    long safe = position.isEmpty() ? 0 : Position.parse(position).sequence();
    if (highestSafe.getAndAccumulate(safe, Math::max) < safe) {
      recorder.add(new Event.Safe(recorder.elapsedNanos(), node.name(), safe));
    }
    Thread.sleep(STATUS_INTERVAL);
  }

  /** Waits until a node calls everything safe that has been acknowledged by now. */
  public void awaitSafe() throws IOException, InterruptedException {
    long position = Position.parse(operator.sendOrThrow(Operator.LINEARIZABLE_READ).position()).sequence();
    if (!Await.within(Await.DEFAULT_TIMEOUT, () -> highestSafe.get() >= position)) {
      throw new IOException("position " + position + " did not become safe: " + operator.status());
    }
  }

  /** Returns as soon as a client has a ciphertext under a new version of a random key. */
  public void useNewKey(Random random) throws IOException, InterruptedException {
    EncryptionWorkload engine = engines.get(random.nextInt(engines.size()));
    Await.until("a new key version is in use", () -> engine.rotateAndEncrypt(random));
  }

  /** Waits for the requests in flight, so that no retry reaches the next site. */
  public void stop() throws IOException, InterruptedException {
    requests.stopRetrying();
    stopping.countDown();
    clients.stop();
  }

  public void recordRestoredState() throws IOException, InterruptedException {
    new FinalState(cluster, operator, recorder, requests.secretCalls()).recordVersions();
    for (Workload workload : List.of(Workload.DESTROY, Workload.ERASURE)) {
      for (String key : recorder.history().operationsByKey(workload).keySet()) {
        Response read = operator.send(SecretCalls.read(key, 1));
        if (read.isOk()) {
          recorder.add(new Event.StoredVersion(key, 1, requests.secretCalls().data(read.json())));
        } else if (read.status() != 404 && read.status() != 410) {
          throw new IOException("cannot tell whether " + key + " was restored: " + read.error());
        }
      }
    }
    Parallel.forEach(engines, EncryptionWorkload::recordDecryptions);
  }

  @Override
  public void close() {
    clients.abort();
  }
}
