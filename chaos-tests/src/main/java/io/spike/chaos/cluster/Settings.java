package io.spike.chaos.cluster;

import static java.util.stream.Collectors.joining;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The environment variables of a fault test's servers. Timeouts keep their defaults; snapshots and background tasks are
 * frequent.
 */
public final class Settings {

  public static final Path LIBFAKETIME = Path.of("/usr/lib",
      System.getProperty("os.arch").replace("amd64", "x86_64") + "-linux-gnu", "faketime/libfaketime.so.1");

  private Settings() {}

  static Map<String, String> commonEnvironment(Path directory, String workloadApi) {
    // Names are resolved from a file, so that a server can change its address without DNS. The optimizing compiler
    // would take most of a short-lived server's CPU time.
    return new HashMap<>(Map.of("SPIFFE_ENDPOINT_SOCKET", workloadApi, "SPIKE_BUILD", "never", "SPIKE_JVM_OPTIONS",
        "-XX:TieredStopAtLevel=1 -Xms256m -Xmx512m -Djdk.net.hosts.file=%1$s/hosts -Djava.io.tmpdir=%1$s/tmp"
            .formatted(directory)));
  }

  static Map<String, String> keeperEnvironment(Server keeper) {
    Map<String, String> settings = commonEnvironment(keeper.directory(), keeper.workloadApi());
    settings.put("SPIKE_KEEPER_TLS_PORT", ":" + Server.API_PORT);
    settings.put("SPIKE_KEEPER_HEALTH_PORT", "0.0.0.0:" + Server.HEALTH_PORT);
    return settings;
  }

  static Map<String, String> nexusEnvironment(Server node, List<Server> nodes, List<Server> keepers, ClusterSpec spec)
      throws IOException {
    Map<String, String> settings = commonEnvironment(node.directory(), node.workloadApi());
    settings.put("SPIKE_NEXUS_NODE", node.name());
    settings.put("SPIKE_NEXUS_MEMBERS", nodes.stream()
        .map(member -> "%1$s@%1$s:%2$d=%3$s".formatted(member, Server.RAFT_PORT, url(member))).collect(joining(",")));
    settings.put("SPIKE_NEXUS_CLUSTER", "6f0d5a0e-52a5-4f6c-9d2e-6f1f0c2b7a11");
    settings.put("SPIKE_NEXUS_KEEPER_PEERS", urls(keepers));
    settings.put("SPIKE_NEXUS_DATA_DIR", node.disk().data().toString());
    settings.put("SPIKE_NEXUS_TLS_PORT", ":" + Server.API_PORT);
    settings.put("SPIKE_NEXUS_VAULT_PORT", "0.0.0.0:" + Server.TOKEN_PORT);
    settings.put("SPIKE_NEXUS_HEALTH_PORT", "0.0.0.0:" + Server.HEALTH_PORT);
    settings.put("SPIKE_NEXUS_AUTO_CREATE_TENANTS", "true");
    // The checkers read every version of every register after the run.
    settings.put("SPIKE_NEXUS_MAX_SECRET_VERSIONS", "1000");
    // They also need every audit record, unless the scenario sets a limit.
    settings.put("SPIKE_NEXUS_AUDIT_SIZE_LIMIT", "0");
    ClusterSpec.Compaction compaction = spec.compaction();
    settings.put("SPIKE_NEXUS_RAFT_SNAPSHOT_ENTRIES", String.valueOf(compaction.snapshotEntries()));
    settings.put("SPIKE_NEXUS_RAFT_KEPT_ENTRIES", String.valueOf(compaction.keptEntries()));
    settings.put("SPIKE_NEXUS_RAFT_SEGMENT_BYTES", String.valueOf(compaction.segmentBytes()));
    settings.put("SPIKE_NEXUS_ERASURE_INTERVAL", compaction.erasureSeconds() + "s");
    settings.put("SPIKE_NEXUS_SCRUB_INTERVAL", "20s");
    if (spec.hasArchive()) {
      settings.put("SPIKE_NEXUS_AUDIT_ARCHIVE", ArchiveServer.URL);
    }
    spec.rootRotationInterval()
        .ifPresent(interval -> settings.put("SPIKE_NEXUS_ROOT_ROTATION_INTERVAL", interval.toSeconds() + "s"));
    spec.backupInterval().ifPresent(interval -> settings.putAll(Map.of("SPIKE_BACKUP_CONTINUOUS", "true",
        "SPIKE_NEXUS_BACKUP_TARGET", ArchiveServer.URL, "SPIKE_NEXUS_BACKUP_INTERVAL", interval.toSeconds() + "s",
        "SPIKE_NEXUS_BACKUP_KEEP", "2")));
    if (spec.needsMinio()) {
      settings.put("SPIKE_NEXUS_PRUNING_DELAY", "2s");
    }
    if (spec.fakeClocks()) {
      settings.putAll(fakeClockEnvironment(node));
    }
    return settings;
  }

  private static Map<String, String> fakeClockEnvironment(Server node) throws IOException {
    Path library = node.directory().resolve(LIBFAKETIME.getFileName());
    if (!Files.exists(library)) {
      Files.copy(LIBFAKETIME, library);
    }
    return Map.of("LD_PRELOAD", library.toString(), "FAKETIME_TIMESTAMP_FILE", node.clockFile().toString(),
        "FAKETIME_CACHE_DURATION", "1",
        // If the jars' modification times moved with the clock, a restarted node would reject its AOT cache.
        "NO_FAKE_STAT", "1",
        // Without these two variables, every timed wait in the JVM returns at once.
        "FAKETIME_DONT_FAKE_MONOTONIC", "1", "FAKETIME_FORCE_MONOTONIC_FIX", "0");
  }

  static String urls(List<Server> servers) {
    return servers.stream().map(Settings::url).collect(joining(","));
  }

  private static String url(Server server) {
    return "https://" + server + ":" + Server.API_PORT;
  }
}
