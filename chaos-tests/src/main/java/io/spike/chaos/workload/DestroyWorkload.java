package io.spike.chaos.workload;

import io.spike.chaos.cluster.Parallel;
import io.spike.chaos.history.Action;
import io.spike.chaos.history.Api;
import io.spike.chaos.history.Outcome;
import io.spike.chaos.history.AuditModeTenant;
import io.spike.chaos.history.Request;
import io.spike.chaos.history.Workload;
import io.spike.chaos.http.Client;
import java.io.IOException;
import java.util.Random;

/**
 * A fault test workload that writes a secret, destroys it and tries to undelete it. In between, it lists the folder and
 * reads on every node.
 */
final class DestroyWorkload implements Activity {

  private static final int SECRETS_PER_FOLDER = 5;
  private static final int REQUESTS_PER_CYCLE = 18;
  private static final double RATE_SHARE = 0.1;

  private final RequestSender requests;
  private final Client client;
  private int secretCount;

  DestroyWorkload(RequestSender requests, Client client) {
    this.requests = requests;
    this.client = client;
  }

  @Override
  public void runOnce(Random random) throws IOException, InterruptedException {
    String folder = AuditModeTenant.of(secretCount / SECRETS_PER_FOLDER).pathPrefix() + "destroyed/"
        + secretCount / SECRETS_PER_FOLDER + "/";
    String key = folder + secretCount++;
    if (trySend(Action.PUT, key, random)) {
      sendToEveryNode(Action.LIST, folder, RegisterWorkload.randomApi(random));
      sendToEveryNode(Action.READ, key, RegisterWorkload.randomApi(random));
      if (trySend(Action.DESTROY, key, random)) {
        sendToEveryNode(Action.READ, key, RegisterWorkload.randomApi(random));
        trySend(Action.UNDELETE, key, random);
        sendToEveryNode(Action.LIST, folder, RegisterWorkload.randomApi(random));
        sendToEveryNode(Action.READ, key, RegisterWorkload.randomApi(random));
      }
    }
    requests.pacer().pause(random, REQUESTS_PER_CYCLE, RATE_SHARE);
  }

  private boolean trySend(Action action, String key, Random random) throws InterruptedException {
    return requests
        .send(client, random.nextInt(),
            requests.newRequest(Workload.DESTROY, action, RegisterWorkload.randomApi(random), key))
        .is(Outcome.OK);
  }

  void sendToEveryNode(Action action, String key, Api api) throws IOException, InterruptedException {
    Parallel.forEach(requests.cluster().nodes(), node -> {
      Request request = requests.newRequest(Workload.DESTROY, action, api, key);
      requests.sendOnce(client, node, request, requests.secretCalls().toHttpCall(request, key));
    });
  }
}
