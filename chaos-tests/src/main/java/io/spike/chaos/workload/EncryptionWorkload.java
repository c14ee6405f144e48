package io.spike.chaos.workload;

import io.spike.chaos.cluster.Cluster;
import io.spike.chaos.cluster.Identities;
import io.spike.chaos.cluster.Operator;
import io.spike.chaos.history.AuditModeTenant;
import io.spike.chaos.history.Event;
import io.spike.chaos.history.Recorder;
import io.spike.chaos.http.Call;
import io.spike.chaos.http.Client;
import io.spike.chaos.http.Response;
import java.io.IOException;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import tools.jackson.databind.JsonNode;

/** Rotates a transit or cipher key, encrypts with it at once, and keeps every ciphertext. Thread-safe. */
final class EncryptionWorkload {

  private static final String TENANT = AuditModeTenant.STRICT.tenant();
  private static final String TRANSIT = "/v1/" + TENANT + "/transit/";
  private static final String CIPHER_USER = "/tenant/" + TENANT + "/cipher";
  /** Longer than a node waits for a key's upload. */
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  private record Received(long time, String plaintext, Call decryption) {}

  private final Cluster cluster;
  private final Recorder recorder;
  private final boolean isTransit;
  private final Client superuser;
  private final Client user;
  private final Queue<Received> received = new ConcurrentLinkedQueue<>();

  EncryptionWorkload(Cluster cluster, Recorder recorder, boolean isTransit) {
    this.cluster = cluster;
    this.recorder = recorder;
    this.isTransit = isTransit;
    superuser = cluster.identities().client(Operator.SUPERUSER);
    user = isTransit ? superuser : cluster.identities().client(CIPHER_USER);
  }

  static void prepare(Operator operator) throws IOException, InterruptedException {
    operator.sendOrThrow(Call.post(TRANSIT + "keys/orders", Map.of()));
    operator.sendOrThrow(Call.post("/v1/acl/policy", Map.of("name", "cipher", "spiffeidPattern",
        RevocationWorkload.exactMatchPattern(Identities.spiffeId(CIPHER_USER)), "pathPattern",
        "^spike/system/cipher/exec$",
        "permissions", List.of("execute"))));
  }

  /** Returns whether both steps succeeded. */
  boolean rotateAndEncrypt(Random random) throws IOException, InterruptedException {
    Call rotation = isTransit
        ? Call.post(TRANSIT + "keys/orders/rotate", Map.of())
        : Call.post("/v1/operator/rotate", Map.of("key", "cipher", "tenant", TENANT));
    if (!send(superuser, random, rotation).isOk()) {
      return false;
    }
    byte[] bytes = new byte[18];
    random.nextBytes(bytes);
    String plaintext = Base64.getEncoder().encodeToString(bytes);
    Response response = send(user, random,
        Call.post(isTransit ? TRANSIT + "encrypt/orders" : "/v1/cipher/encrypt", Map.of("plaintext", plaintext)));
    if (response.isOk()) {
      received.add(new Received(recorder.elapsedNanos(), plaintext, decryptionOf(body(response))));
    }
    return response.isOk();
  }

  private Response send(Client client, Random random, Call call) throws IOException, InterruptedException {
    Response response = client.send(cluster.node(random.nextInt()).apiUri(), call.withTimeout(TIMEOUT));
    // Two rotations of one key can conflict.
    if (!response.isOk() && !Set.of(0, 409, 503).contains(response.status())) {
      throw new IOException(call + " failed with status " + response.status() + ": " + response.error());
    }
    return response;
  }

  private JsonNode body(Response response) {
    return isTransit ? response.json().path("data") : response.json();
  }

  private Call decryptionOf(JsonNode body) {
    return isTransit
        ? Call.post(TRANSIT + "decrypt/orders", Map.of("ciphertext", body.path("ciphertext")))
        : Call.post("/v1/cipher/decrypt", Map.of("version", body.path("version"), "nonce", body.path("nonce"),
            "ciphertext", body.path("ciphertext")));
  }

  void recordDecryptions() throws InterruptedException {
    for (Received each : received) {
      Response response = user.send(cluster.node(0).apiUri(), each.decryption.withTimeout(TIMEOUT));
      String problem = !response.isOk()
          ? "status " + response.status() + ": " + response.error()
          : body(response).path("plaintext").asString("").equals(each.plaintext) ? "" : "wrong plaintext";
      recorder.add(new Event.Ciphertext(each.time, isTransit ? "transit" : "cipher", problem));
    }
  }
}
