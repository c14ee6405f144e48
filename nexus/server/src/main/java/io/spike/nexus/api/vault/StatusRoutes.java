package io.spike.nexus.api.vault;

import io.spike.api.NodeRole;
import io.spike.api.SealState;
import io.spike.api.wire.JsonOutput;
import io.spike.nexus.access.Operation;
import io.spike.nexus.call.Failure;
import io.spike.nexus.cluster.Health;
import io.spike.nexus.cluster.NodeState;
import io.spike.nexus.http.HttpResponse;
import io.spike.nexus.http.Route;
import io.spike.store.cluster.Cluster;
import java.util.HexFormat;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Vault's status routes for load balancers, probes and commands; served in every state. */
final class StatusRoutes {

  /** Clients compare this version to decide which Vault features to use. */
  private static final String VAULT_VERSION_PREFIX = "1.18.0+spike.";

  private final NodeState node;

  private StatusRoutes(NodeState node) {
    this.node = node;
  }

  static Map<String, Map<String, Route<?>>> of(NodeState node) {
    StatusRoutes routes = new StatusRoutes(node);
    Route<?> health = statusRoute((_, request) -> routes.health(request));
    return Map.of(
        "sys/health", Map.of("GET", health, "HEAD", health),
        "sys/seal-status",
        Map.of("GET", statusRoute((_, _) -> VaultEnvelope.withoutEnvelope(200, routes::writeSealStatus))),
        "sys/leader",
        Map.of("GET", statusRoute((_, _) -> VaultEnvelope.withoutEnvelope(200, routes::writeLeaderStatus))),
        "sys/init", Map.of("GET",
            statusRoute((_, _) -> VaultEnvelope.withoutEnvelope(200,
                out -> out.name("initialized").bool(routes.isInitialized()))),
            "POST", statusRoute((_, _) -> VaultFailures.error(400, "api_bad_request",
                "initialization through this API is not supported: for a first installation, run 'spike bootstrap'"))));
  }

  private static Route<VaultRequest> statusRoute(Route.Handler<VaultRequest> handler) {
    return VaultRequest.anyCallerRoute(Operation.HEALTH_READ, handler).servedEvenIfNotReady();
  }

  private boolean isInitialized() {
    return node.sealState() != SealState.UNINITIALIZED;
  }

  private HttpResponse health(VaultRequest request) throws Failure {
    int status = Health.httpStatus(node);
    boolean standby = node.role() != NodeRole.LEADER;
    return VaultEnvelope.withoutEnvelope(statusCode(request, status),
        out -> out.name("initialized").bool(isInitialized()).name("sealed")
            .bool(node.sealState() != SealState.UNSEALED).name("standby").bool(standby).name("performance_standby")
            .bool(false)
            .name("replication_performance_mode").string("disabled").name("replication_dr_mode").string("disabled")
            .name("server_time_utc").number(System.currentTimeMillis() / 1000).name("version").string(version())
            .name("cluster_name").string("spike").name("cluster_id").string(clusterId()));
  }

  /** The caller can override the status code of each state. */
  private static int statusCode(VaultRequest request, int status) throws Failure {
    // A parameter without a value means true.
    boolean standbyOk = request.http().query("standbyok").filter(String::isEmpty).isPresent()
        || VaultKvApi.booleanQuery(request.http(), "standbyok");
    String name = switch (status) {
      case 200 -> "activecode";
      case 429 -> standbyOk ? "activecode" : "standbycode";
      case 501 -> "uninitcode";
      default -> "sealedcode";
    };
    long code = request.queryNumber(name);
    if (code != 0 && (code < 200 || code > 599)) {
      throw VaultRequest.invalidField(name, "expected an HTTP status code");
    }
    return code != 0 ? (int) code : name.equals("activecode") ? 200 : status;
  }

  private void writeSealStatus(JsonOutput out) {
    @Nullable
    Cluster cluster = node.logState().cluster();
    out.name("type").string("shamir").name("initialized").bool(isInitialized()).name("sealed")
        .bool(node.sealState() != SealState.UNSEALED).name("t").number(cluster == null ? 0 : cluster.root().threshold())
        .name("n").number(cluster == null ? 0 : cluster.root().shares()).name("progress").number(0).name("nonce")
        .string("").name("version").string(version()).name("build_date").string("2026-01-01T00:00:00Z")
        .name("migration").bool(false).name("cluster_name").string("spike").name("cluster_id").string(clusterId())
        .name("recovery_seal").bool(false).name("storage_type").string("raft");
  }

  private void writeLeaderStatus(JsonOutput out) {
    String address = node.leader().map(Object::toString).orElse("");
    out.name("ha_enabled").bool(true).name("is_self").bool(node.role() == NodeRole.LEADER).name("active_time")
        .string("0001-01-01T00:00:00Z").name("leader_address").string(address).name("leader_cluster_address")
        .string(address).name("performance_standby").bool(false).name("performance_standby_last_remote_wal").number(0)
        .name("raft_committed_index").number(node.logState().sequence()).name("raft_applied_index")
        .number(node.logState().sequence());
  }

  private String version() {
    return VAULT_VERSION_PREFIX + node.version().replaceAll("[^0-9A-Za-z.-]", "-");
  }

  private String clusterId() {
    @Nullable
    Cluster cluster = node.logState().cluster();
    return cluster == null
        ? ""
        : HexFormat.of().formatHex(cluster.clusterId())
            .replaceFirst("(.{8})(.{4})(.{4})(.{4})(.{12})", "$1-$2-$3-$4-$5");
  }
}
