package io.spike.chaos.workload;

import io.spike.chaos.cluster.Parallel;
import io.spike.chaos.history.Action;
import io.spike.chaos.history.Api;
import io.spike.chaos.history.Outcome;
import io.spike.chaos.history.Recording;
import io.spike.chaos.history.Request;
import io.spike.chaos.history.Workload;
import io.spike.chaos.http.Client;
import java.io.IOException;
import java.util.Random;

/** Writes a secret, destroys it and tries to undelete it. In between, it lists the folder and reads on every node. */
final class Destroys implements Activity {

  private static final int PER_FOLDER = 5;
  private static final int REQUESTS = 18;
  private static final double SHARE = 0.1;

  private final Requests requests;
  private final Client client;
  private int count;

  Destroys(Requests requests, Client client) {
    this.requests = requests;
    this.client = client;
  }

  @Override
  public void runOnce(Random random) throws IOException, InterruptedException {
    String folder = Recording.of(count / PER_FOLDER).prefix() + "destroyed/" + count / PER_FOLDER + "/";
    String key = folder + count++;
    if (succeeds(Action.PUT, key, random)) {
      onEveryNode(Action.LIST, folder, Registers.api(random));
      onEveryNode(Action.READ, key, Registers.api(random));
      if (succeeds(Action.DESTROY, key, random)) {
        onEveryNode(Action.READ, key, Registers.api(random));
        succeeds(Action.UNDELETE, key, random);
        onEveryNode(Action.LIST, folder, Registers.api(random));
        onEveryNode(Action.READ, key, Registers.api(random));
      }
    }
    requests.pace().pause(random, REQUESTS, SHARE);
  }

  private boolean succeeds(Action action, String key, Random random) throws InterruptedException {
    return requests
        .send(client, random.nextInt(), requests.request(Workload.DESTROY, action, Registers.api(random), key))
        .is(Outcome.OK);
  }

  void onEveryNode(Action action, String key, Api api) throws IOException, InterruptedException {
    Parallel.forEach(requests.cluster().nodes(), node -> {
      Request request = requests.request(Workload.DESTROY, action, api, key);
      requests.once(client, node, request, requests.secrets().call(request, key));
    });
  }
}
