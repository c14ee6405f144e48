package io.spike.dev;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The environment variables of a development cluster's processes and clients. Stateless. */
final class Environment {

  private static final List<String> TRUST_ROOTS = List.of("SPIKE_TRUST_ROOT", "SPIKE_TRUST_ROOT_NEXUS",
      "SPIKE_TRUST_ROOT_KEEPER", "SPIKE_TRUST_ROOT_BOOTSTRAP", "SPIKE_TRUST_ROOT_PILOT",
      "SPIKE_TRUST_ROOT_LITE_WORKLOAD");

  private Environment() {}

  /** One trust root for all roles; the caller owns the map. */
  static Map<String, String> trustRoots(String trustRoot) {
    Map<String, String> variables = new TreeMap<>();
    TRUST_ROOTS.forEach(name -> variables.put(name, trustRoot));
    return variables;
  }

  static Map<String, String> keeper(ClusterLayout.Keeper keeper, String socket, String trustRoot) {
    Map<String, String> variables = common(socket, trustRoot);
    variables.put("SPIKE_KEEPER_TLS_PORT", "127.0.0.1:" + keeper.port());
    return variables;
  }

  static Map<String, String> nexus(ClusterLayout layout, ClusterLayout.Nexus node, Path data, String socket,
      String trustRoot) {
    Map<String, String> variables = common(socket, trustRoot);
    variables.putAll(shamirVariables(layout));
    variables.put("SPIKE_NEXUS_TLS_PORT", "127.0.0.1:" + node.apiPort());
    variables.put("SPIKE_NEXUS_HEALTH_PORT", Integer.toString(node.healthPort()));
    variables.put("SPIKE_NEXUS_DATA_DIR", data.toString());
    variables.put("SPIKE_NEXUS_NODE", node.name());
    variables.put("SPIKE_NEXUS_MEMBERS", layout.members());
    variables.put("SPIKE_NEXUS_CLUSTER", layout.group().toString());
    // On every node, because any of them can issue a token or validate a role's TTL.
    variables.put("SPIKE_NEXUS_TOKEN_TTL", "24h");
    // The audit stream is stored in the data directory, which must not contain secret names.
    variables.put("SPIKE_NEXUS_AUDIT_RESOURCES", "false");
    // The default share of the volume does not suit a disk that all nodes share with everything else.
    variables.put("SPIKE_NEXUS_AUDIT_SIZE_LIMIT", "1GiB");
    // A development cluster is disposable.
    variables.put("SPIKE_ACCEPTED_PROBLEMS",
        "no-backup,backup-on-data-disk,sealed-after-restart,no-redundancy,zones-not-checked");
    return variables;
  }

  /** For the node that accepts Vault clients, which present no certificate. */
  static Map<String, String> vault(int port) {
    return Map.of("SPIKE_NEXUS_VAULT_PORT", "127.0.0.1:" + port,
        "SPIKE_NEXUS_CONSOLE_URL", "https://localhost:" + port);
  }

  private static Map<String, String> shamirVariables(ClusterLayout layout) {
    return Map.of("SPIKE_NEXUS_KEEPER_PEERS", layout.keeperPeers(), "SPIKE_NEXUS_SHAMIR_SHARES",
        Integer.toString(layout.keepers().size()), "SPIKE_NEXUS_SHAMIR_THRESHOLD",
        Integer.toString(layout.threshold()));
  }

  /** The node's zone variables. Zones are assigned round-robin, starting with zone-1. */
  static Map<String, String> zones(ClusterLayout layout, ClusterLayout.Nexus node, int count) {
    List<String> names = layout.nodes().stream().map(ClusterLayout.Nexus::name).toList();
    return Map.of("SPIKE_NEXUS_ZONE", zone(names.indexOf(node.name()), count), "SPIKE_NEXUS_KEEPER_ZONES",
        IntStream.range(0, layout.keepers().size()).mapToObj(keeper -> zone(keeper, count))
            .collect(Collectors.joining(",")));
  }

  private static String zone(int index, int count) {
    return "zone-" + (index % count + 1);
  }

  private static Map<String, String> common(String socket, String trustRoot) {
    Map<String, String> variables = trustRoots(trustRoot);
    variables.put("SPIFFE_ENDPOINT_SOCKET", socket);
    variables.put("SPIKE_DEVELOPMENT", "true");
    // Otherwise glibc keeps one arena per thread for RocksDB's and Netty's allocations.
    variables.put("MALLOC_ARENA_MAX", "2");
    return variables;
  }
}
