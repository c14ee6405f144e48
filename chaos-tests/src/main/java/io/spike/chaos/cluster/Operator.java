package io.spike.chaos.cluster;

import io.spike.api.wire.RecoveryText;
import io.spike.chaos.history.Outcome;
import io.spike.chaos.http.Call;
import io.spike.chaos.http.Client;
import io.spike.chaos.http.Response;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Administers the cluster through its API, retrying on every node as an operator's CLI would. Thread-safe. */
public final class Operator {

  public static final String SUPERUSER = "/spike/pilot/role/superuser";
  /** Needs the node to be unsealed, in contact with the leader and caught up. */
  public static final Call LINEARIZABLE_READ = Call.post("/v1/tenants?action=list", Map.of());
  private static final Duration TIMEOUT = Duration.ofSeconds(10);
  private static final Duration BACKOFF = Duration.ofMillis(200);

  private final Cluster cluster;
  private final AtomicInteger attempts = new AtomicInteger();
  private volatile Map<String, JsonNode> shards = Map.of();

  public Operator(Cluster cluster) {
    this.cluster = cluster;
  }

  /** Returns the first definite response, or throws if there is none in time. */
  public Response send(Call call) throws IOException, InterruptedException {
    return send(SUPERUSER, call);
  }

  private Response send(String role, Call call) throws IOException, InterruptedException {
    Call repeatable = call.withRequestId(UUID.randomUUID().toString()).withTimeout(TIMEOUT);
    long deadline = System.nanoTime() + Await.DEFAULT_TIMEOUT.toNanos();
    while (true) {
      Response response = cluster.identities().client(role).send(cluster.node(attempts.getAndIncrement()).apiUri(),
          repeatable);
      if (response.isOk() || response.outcome() == Outcome.REJECTED) {
        return response;
      }
      if (System.nanoTime() - deadline > 0) {
        throw failure(call, response);
      }
      Thread.sleep(BACKOFF);
    }
  }

  /** Like {@link #send}, but throws if the request is rejected. */
  public Response sendOrThrow(Call call) throws IOException, InterruptedException {
    return sendOrThrow(SUPERUSER, call);
  }

  Response sendOrThrow(String role, Call call) throws IOException, InterruptedException {
    Response response = send(role, call);
    if (!response.isOk()) {
      throw failure(call, response);
    }
    return response;
  }

  private static IOException failure(Call call, Response response) {
    return new IOException(call + " failed with status " + response.status() + ": " + response.error());
  }

  public JsonNode status() throws IOException, InterruptedException {
    return sendOrThrow(Call.get("/v1/cluster")).json();
  }

  /** Why the cluster is not fully healthy, or an empty list. */
  public List<String> healthProblems() throws InterruptedException {
    List<String> problems = new ArrayList<>();
    Client client = cluster.identities().client(SUPERUSER);
    for (Server node : cluster.nodes()) {
      Response read = client.send(node.apiUri(), LINEARIZABLE_READ);
      if (!read.isOk()) {
        return List.of(node + " does not serve reads: " + read.error());
      }
    }
    Server node = cluster.node(attempts.getAndIncrement());
    Response status = client.send(node.apiUri(), Call.get("/v1/cluster"));
    Response members = client.send(node.apiUri(), Call.get("/v1/cluster/members"));
    if (!status.isOk() || !members.isOk()) {
      return List.of(node + " does not report the status: " + (status.isOk() ? members : status).error());
    }
    addServersNotInState(status.json().path("keepers"), "holds-shard", problems);
    addServersNotInState(members.json().path("members"), "voter", problems);
    if (members.json().path("members").size() != cluster.nodes().size()) {
      problems.add("the members are not " + cluster.nodes() + ": " + members.text());
    }
    return problems;
  }

  private static void addServersNotInState(JsonNode servers, String state, List<String> problems) {
    servers.valueStream().filter(server -> !server.path("state").asString("").equals(state))
        .forEach(server -> problems.add(server.toString()));
  }

  /** The first page of log entries of one kind, and the newest sequence number. */
  public JsonNode readLog(String kind, long from) throws IOException, InterruptedException {
    return sendOrThrow(Call.post("/v1/audit/log", Map.of("from", from, "kind", kind))).json();
  }

  /** Exports the recovery shards. Required after bootstrap, and to complete a root key rotation. */
  public void exportShards() throws IOException, InterruptedException {
    JsonNode exported = sendOrThrow("/spike/pilot/role/recover", Call.post("/v1/operator/recover", Map.of())).json();
    shards = Map.of("1", exported.path("shards").path("1"), "3", exported.path("shards").path("3"));
  }

  /** Writes the exported shards as the CLI reads them. */
  public Path writeShards(Path file) throws IOException {
    return Files.write(file, shards.entrySet().stream()
        .map(shard -> RecoveryText.print(Integer.parseInt(shard.getKey()),
            JsonMapper.shared().treeToValue(shard.getValue(), byte[].class)))
        .map(text -> new String(text, StandardCharsets.US_ASCII)).toList());
  }

  /** Unseals the cluster with the exported shards. */
  public void unsealWithRecoveryShards() throws IOException, InterruptedException {
    unsealWith(shards.entrySet().stream()
        .map(shard -> Map.<String, Object>of("id", Integer.parseInt(shard.getKey()), "shard", shard.getValue()))
        .toList());
  }

  /** Unseals the cluster with the lines that holders have decrypted. */
  public void unsealWithHolderShards(List<String> lines) throws IOException, InterruptedException {
    unsealWith(lines.stream().map(line -> line.split(":", -1)).map(fields -> {
      byte[] value = HexFormat.of().parseHex(fields[2]);
      return Map.<String, Object>of("id", Integer.parseInt(fields[1]), "label", fields[3], "shard",
          IntStream.range(0, value.length).map(i -> Byte.toUnsignedInt(value[i])).boxed().toList());
    }).toList());
  }

  private void unsealWith(List<Map<String, Object>> requests) throws IOException, InterruptedException {
    // The leader collects the shards, so they are submitted again if it changes meanwhile.
    Await.until("the recovery shards have unsealed the cluster", () -> {
      for (Map<String, Object> request : requests) {
        Response response = send("/spike/pilot/role/restore", Call.post("/v1/operator/restore", request));
        if (response.isOk() && response.json().path("restored").asBoolean(false)) {
          return true;
        }
      }
      return status().path("nodes").valueStream().anyMatch(node -> node.path("seal").asString("").equals("unsealed"));
    });
  }
}
