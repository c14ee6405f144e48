package io.spike.chaos.workload;

import io.spike.chaos.history.Action;
import io.spike.chaos.history.Api;
import io.spike.chaos.history.Event.Operation;
import io.spike.chaos.history.Outcome;
import io.spike.chaos.history.AuditModeTenant;
import io.spike.chaos.history.Request;
import io.spike.chaos.history.Workload;
import io.spike.chaos.http.Client;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicIntegerArray;

/**
 * Concurrent reads, puts, check-and-sets and patches on one secret per tenant (a register), for the linearizability
 * check. Each client keeps to its node, so that a node that has lost its quorum still gets requests. Thread-safe.
 */
final class RegisterWorkload {

  static final String FOLDER = "registers/";
  /** After this many writes a new key takes over, which bounds the search for a linearization. */
  private static final int WRITES_PER_KEY = 150;
  private static final List<Action> WRITE_ACTIONS = List.of(Action.PUT, Action.CAS, Action.CAS, Action.PATCH);
  private static final List<String> FIELDS = List.of("a", "b");
  /** One client's share of the total request rate. */
  private static final double READER_SHARE = 0.047;
  private static final double WRITER_SHARE = 0.05;

  private final RequestSender requests;
  private final Client client;
  private final AtomicIntegerArray writes = new AtomicIntegerArray(AuditModeTenant.values().length);
  private final Map<String, Long> lastSeenVersions = new ConcurrentHashMap<>();

  RegisterWorkload(RequestSender requests, Client client) {
    this.requests = requests;
    this.client = client;
  }

  /**
   * Each reader keeps to one tenant, because reads in the strict audit mode wait for a quorum and would hold up the
   * others.
   */
  Activity reader(int node, int tenant) {
    return random -> {
      send(node,
          requests.newRequest(Workload.REGISTER, Action.READ, randomApi(random), key(tenant, writes.get(tenant))));
      requests.pacer().pause(random, 1, READER_SHARE);
    };
  }

  Activity writer(int node) {
    return random -> {
      int tenant = random.nextInt(writes.length());
      String key = key(tenant, writes.getAndIncrement(tenant));
      Action action = WRITE_ACTIONS.get(random.nextInt(WRITE_ACTIONS.size()));
      String id = requests.newId();
      Map<String, String> data = Map.of(Request.REQUEST_ID_FIELD, id, FIELDS.get(random.nextInt(FIELDS.size())), id);
      send(node, new Request(Workload.REGISTER, action, randomApi(random), key, id,
          lastSeenVersions.getOrDefault(key, 0L), data));
      requests.pacer().pause(random, 1, WRITER_SHARE);
    };
  }

  private void send(int node, Request request) throws InterruptedException {
    Operation operation = requests.send(client, node, request);
    lastSeenVersions.merge(request.key(), operation.result().version(), Math::max);
    if (operation.is(Outcome.NOT_SENT) || operation.is(Outcome.UNKNOWN)) {
      Thread.sleep(200);
    }
  }

  private static String key(int tenant, int writes) {
    return AuditModeTenant.of(tenant).pathPrefix() + FOLDER + writes / WRITES_PER_KEY;
  }

  static Api randomApi(Random random) {
    return random.nextBoolean() ? Api.NATIVE : Api.VAULT;
  }
}
