package io.spike.chaos.workload;

import io.spike.chaos.cluster.Identities;
import io.spike.chaos.cluster.Operator;
import io.spike.chaos.cluster.Parallel;
import io.spike.chaos.cluster.Server;
import io.spike.chaos.history.Action;
import io.spike.chaos.history.Api;
import io.spike.chaos.history.Outcome;
import io.spike.chaos.history.Recording;
import io.spike.chaos.history.Request;
import io.spike.chaos.history.Workload;
import io.spike.chaos.http.Call;
import io.spike.chaos.http.Client;
import io.spike.chaos.http.Response;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Random;

/** Grants access, uses it on every node, revokes it, and immediately tries again on every node. */
final class Revocations {

  private static final String GUEST = "/workload/guest";
  private static final int REQUESTS = 10;
  private static final double SHARE = 0.06;

  @FunctionalInterface
  private interface Access {
    Response send(Server node, Call call) throws InterruptedException;
  }

  private final Requests requests;
  private final Identities identities;
  private final Client admin;
  private final Client application;
  private int tenants;

  Revocations(Requests requests, Client application) {
    this.requests = requests;
    this.application = application;
    identities = requests.cluster().identities();
    admin = identities.client(Operator.SUPERUSER);
  }

  /** The key of these operations is the secret's path, which only this policy covers. */
  void policy(Random random) throws IOException, InterruptedException {
    String name = requests.newId();
    String path = Recording.FULL.prefix() + "policies/" + name;
    Call create = Call.post("/v1/acl/policy",
        Map.of("name", name, "spiffeidPattern", exactly(Identities.spiffeId(GUEST)),
            "pathPattern", exactly(path), "permissions", List.of("read", "write")));
    if (administer(Workload.POLICY, Action.GRANT, path, create, random)) {
      Access guest = withSvid(identities.client(GUEST));
      useGranted(Workload.POLICY, path, path, guest, random);
      if (administer(Workload.POLICY, Action.REVOKE, path,
          Call.post("/v1/acl/policy?action=delete", Map.of("id", name)), random)) {
        useRevoked(Workload.POLICY, path, path, guest, random);
      }
    }
    requests.pace().pause(random, REQUESTS, SHARE);
  }

  void token(Random random) throws IOException, InterruptedException {
    Response login = application.send(requests.cluster().node(random.nextInt()).api(),
        Call.post("/v1/auth/cert/login", Map.of()));
    if (login.isOk()) {
      String token = login.json().path("auth").path("client_token").asString();
      String name = "token-" + requests.newId();
      String path = Recording.FULL.prefix() + "tokens/" + name;
      Access holder = (node, call) -> identities.clientWithoutCertificate().send(node.tokenListener(),
          call.withHeader("X-Vault-Token", token));
      useGranted(Workload.TOKEN, name, path, holder, random);
      if (requests.once(requests.cluster().node(random.nextInt()),
          requests.request(Workload.TOKEN, Action.REVOKE, Api.VAULT, name),
          node -> holder.send(node, Call.post("/v1/auth/token/revoke-self", Map.of()))).is(Outcome.OK)) {
        useRevoked(Workload.TOKEN, name, path, holder, random);
      }
    }
    requests.pace().pause(random, REQUESTS, SHARE);
  }

  /** The first write creates the tenant. One whose state has become uncertain is abandoned. */
  void suspension(Random random) throws IOException, InterruptedException {
    String tenant = "suspended-" + tenants;
    String path = "tenants/" + tenant + "/secret";
    useGranted(Workload.SUSPENSION, tenant, path, withSvid(application), random);
    boolean known = administer(Workload.SUSPENSION, Action.REVOKE, tenant,
        Call.post("/v1/tenants?action=suspend", Map.of("name", tenant)), random);
    if (known) {
      useRevoked(Workload.SUSPENSION, tenant, path, withSvid(application), random);
      known = administer(Workload.SUSPENSION, Action.GRANT, tenant,
          Call.post("/v1/tenants?action=resume", Map.of("name", tenant)), random);
    }
    tenants += known ? 0 : 1;
    requests.pace().pause(random, REQUESTS, SHARE);
  }

  private boolean administer(Workload workload, Action action, String key, Call call, Random random)
      throws InterruptedException {
    return requests.retrying(admin, random.nextInt(), requests.request(workload, action, Api.NATIVE, key), call)
        .is(Outcome.OK);
  }

  /** Creates the secret, so that a read succeeds exactly if it is allowed. */
  private void useGranted(Workload workload, String key, String path, Access access, Random random)
      throws IOException, InterruptedException {
    write(workload, key, path, access, random);
    readOnEveryNode(workload, key, path, access, random);
  }

  /** Reads first, because a node is most likely to be behind right after the revocation. */
  private void useRevoked(Workload workload, String key, String path, Access access, Random random)
      throws IOException, InterruptedException {
    readOnEveryNode(workload, key, path, access, random);
    write(workload, key, path, access, random);
  }

  private void write(Workload workload, String key, String path, Access access, Random random)
      throws InterruptedException {
    send(requests.request(workload, Action.PUT, api(workload, random), key), path, access,
        requests.cluster().node(random.nextInt()));
  }

  private void readOnEveryNode(Workload workload, String key, String path, Access access, Random random)
      throws IOException, InterruptedException {
    Api api = api(workload, random);
    Parallel.forEach(requests.cluster().nodes(),
        node -> send(requests.request(workload, Action.READ, api, key), path, access, node));
  }

  private void send(Request request, String path, Access access, Server node) throws InterruptedException {
    Call call = requests.secrets().call(request, path).withRequestId(request.id());
    requests.once(node, request, _ -> access.send(node, call));
  }

  private static Api api(Workload workload, Random random) {
    return workload == Workload.TOKEN ? Api.VAULT : Registers.api(random);
  }

  private static Access withSvid(Client client) {
    return (node, call) -> client.send(node.api(), call);
  }

  static String exactly(String text) {
    return "^" + text.replace(".", "\\.") + "$";
  }
}
