package io.spike.chaos.workload;

import io.spike.chaos.cluster.Identities;
import io.spike.chaos.cluster.Operator;
import io.spike.chaos.cluster.Parallel;
import io.spike.chaos.cluster.Server;
import io.spike.chaos.history.Action;
import io.spike.chaos.history.Api;
import io.spike.chaos.history.Outcome;
import io.spike.chaos.history.AuditModeTenant;
import io.spike.chaos.history.Request;
import io.spike.chaos.history.Workload;
import io.spike.chaos.http.Call;
import io.spike.chaos.http.Client;
import io.spike.chaos.http.Response;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Random;

/**
 * A fault test workload for policies, tokens and tenant suspension: grants access, uses it on every node, revokes it,
 * and immediately tries again on every node.
 */
final class RevocationWorkload {

  private static final String GUEST = "/workload/guest";
  private static final int REQUESTS_PER_CYCLE = 10;
  private static final double RATE_SHARE = 0.06;

  @FunctionalInterface
  private interface Access {
    Response send(Server node, Call call) throws InterruptedException;
  }

  private final RequestSender requests;
  private final Identities identities;
  private final Client admin;
  private final Client application;
  private int tenantNumber;

  RevocationWorkload(RequestSender requests, Client application) {
    this.requests = requests;
    this.application = application;
    identities = requests.cluster().identities();
    admin = identities.client(Operator.SUPERUSER);
  }

  /** The key of these operations is the secret's path, which only this policy covers. */
  void runPolicyCycle(Random random) throws IOException, InterruptedException {
    String name = requests.newId();
    String path = AuditModeTenant.FULL.pathPrefix() + "policies/" + name;
    Call create = Call.post("/v1/acl/policy",
        Map.of("name", name, "spiffeidPattern", exactMatchPattern(Identities.spiffeId(GUEST)),
            "pathPattern", exactMatchPattern(path), "permissions", List.of("read", "write")));
    if (tryAsAdmin(Workload.POLICY, Action.GRANT, path, create, random)) {
      Access guest = withSvid(identities.client(GUEST));
      accessWhileGranted(Workload.POLICY, path, path, guest, random);
      if (tryAsAdmin(Workload.POLICY, Action.REVOKE, path,
          Call.post("/v1/acl/policy?action=delete", Map.of("id", name)), random)) {
        accessAfterRevocation(Workload.POLICY, path, path, guest, random);
      }
    }
    requests.pacer().pause(random, REQUESTS_PER_CYCLE, RATE_SHARE);
  }

  void runTokenCycle(Random random) throws IOException, InterruptedException {
    Response login = application.send(requests.cluster().node(random.nextInt()).apiUri(),
        Call.post("/v1/auth/cert/login", Map.of()));
    if (login.isOk()) {
      String token = login.json().path("auth").path("client_token").asString();
      String name = "token-" + requests.newId();
      String path = AuditModeTenant.FULL.pathPrefix() + "tokens/" + name;
      Access holder = (node, call) -> identities.clientWithoutCertificate().send(node.tokenListenerUri(),
          call.withHeader("X-Vault-Token", token));
      accessWhileGranted(Workload.TOKEN, name, path, holder, random);
      if (requests.sendOnce(requests.cluster().node(random.nextInt()),
          requests.newRequest(Workload.TOKEN, Action.REVOKE, Api.VAULT, name),
          node -> holder.send(node, Call.post("/v1/auth/token/revoke-self", Map.of()))).is(Outcome.OK)) {
        accessAfterRevocation(Workload.TOKEN, name, path, holder, random);
      }
    }
    requests.pacer().pause(random, REQUESTS_PER_CYCLE, RATE_SHARE);
  }

  /** The first write creates the tenant. One whose state has become uncertain is abandoned. */
  void runSuspensionCycle(Random random) throws IOException, InterruptedException {
    String tenant = "suspended-" + tenantNumber;
    String path = "tenants/" + tenant + "/secret";
    accessWhileGranted(Workload.SUSPENSION, tenant, path, withSvid(application), random);
    boolean isStateKnown = tryAsAdmin(Workload.SUSPENSION, Action.REVOKE, tenant,
        Call.post("/v1/tenants?action=suspend", Map.of("name", tenant)), random);
    if (isStateKnown) {
      accessAfterRevocation(Workload.SUSPENSION, tenant, path, withSvid(application), random);
      isStateKnown = tryAsAdmin(Workload.SUSPENSION, Action.GRANT, tenant,
          Call.post("/v1/tenants?action=resume", Map.of("name", tenant)), random);
    }
    tenantNumber += isStateKnown ? 0 : 1;
    requests.pacer().pause(random, REQUESTS_PER_CYCLE, RATE_SHARE);
  }

  private boolean tryAsAdmin(Workload workload, Action action, String key, Call call, Random random)
      throws InterruptedException {
    return requests
        .sendWithRetries(admin, random.nextInt(), requests.newRequest(workload, action, Api.NATIVE, key), call)
        .is(Outcome.OK);
  }

  /** Creates the secret, so that a read succeeds exactly if it is allowed. */
  private void accessWhileGranted(Workload workload, String key, String path, Access access, Random random)
      throws IOException, InterruptedException {
    write(workload, key, path, access, random);
    readOnEveryNode(workload, key, path, access, random);
  }

  /** Reads first, because a node is most likely to be behind right after the revocation. */
  private void accessAfterRevocation(Workload workload, String key, String path, Access access, Random random)
      throws IOException, InterruptedException {
    readOnEveryNode(workload, key, path, access, random);
    write(workload, key, path, access, random);
  }

  private void write(Workload workload, String key, String path, Access access, Random random)
      throws InterruptedException {
    send(requests.newRequest(workload, Action.PUT, api(workload, random), key), path, access,
        requests.cluster().node(random.nextInt()));
  }

  private void readOnEveryNode(Workload workload, String key, String path, Access access, Random random)
      throws IOException, InterruptedException {
    Api api = api(workload, random);
    Parallel.forEach(requests.cluster().nodes(),
        node -> send(requests.newRequest(workload, Action.READ, api, key), path, access, node));
  }

  private void send(Request request, String path, Access access, Server node) throws InterruptedException {
    Call call = requests.secretCalls().toHttpCall(request, path).withRequestId(request.id());
    requests.sendOnce(node, request, _ -> access.send(node, call));
  }

  private static Api api(Workload workload, Random random) {
    return workload == Workload.TOKEN ? Api.VAULT : RegisterWorkload.randomApi(random);
  }

  private static Access withSvid(Client client) {
    return (node, call) -> client.send(node.apiUri(), call);
  }

  static String exactMatchPattern(String text) {
    return "^" + text.replace(".", "\\.") + "$";
  }
}
