package io.spike.cli.init.spec;

import static java.util.stream.Collectors.joining;

import io.spike.api.cluster.ProblemCode;
import io.spike.cli.context.ContextDirectory;
import io.spike.identity.Roles;
import io.spike.identity.SvidConfig;
import io.spike.identity.WorkloadApi;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** Derives the environment file of each server and companion. */
public final class ServerSettings {

  public static final String FILE = "settings.env";
  public static final String SHARD_FILE = Server.KEEPER.dataDirectory() + "/shards.sealed";
  /** The checks of {@code spike init}, and its recovery kit, would be wrong if a host overrode these. */
  public static final List<String> GENERATED_ONLY = List.of("SPIKE_NEXUS_NODE", "SPIKE_NEXUS_CLUSTER",
      "SPIKE_NEXUS_MEMBERS",
      "SPIKE_NEXUS_KEEPER_PEERS", "SPIKE_NEXUS_DATA_DIR", "SPIKE_NEXUS_BACKUP_TARGET");

  private ServerSettings() {}

  /** @param bucketFiles those of {@link BackupLocation#FILES} that the cluster has */
  public static String format(ClusterSpec spec, Host host, Server server, Set<String> bucketFiles) {
    // The hosts must be installed again when this line appears, which checks the requirement.
    String comment = server == Server.KEEPER && spec.sealer().equals(Sealer.TPM)
        ? "# The key file must come from the TPM.\n"
        : "";
    return format(spec, server.configDirectory(), comment,
        server == Server.KEEPER ? keeper(spec, host) : nexus(spec, host, bucketFiles));
  }

  public static String format(ClusterSpec spec, Companion companion) {
    return format(spec, companion.configDirectory(), "",
        Map.of("SPIKE_ADDR", String.join(",", spec.urls(Port.API)),
            WorkloadApi.ENDPOINT_VARIABLE, spec.usesSpire() ? SpireEntries.SOCKET : "",
            "SPIKE_ROTATOR_TARGETS", companion == Companion.ROTATOR ? Companion.TARGETS_FILE : ""));
  }

  private static String format(ClusterSpec spec, String directory, String comment, Map<String, String> own) {
    SortedMap<String, String> settings = new TreeMap<>(own);
    settings.put(Roles.TRUST_DOMAIN, spec.trustDomain());
    if (!spec.usesSpire()) {
      settings.put(SvidConfig.CERT_FILE, directory + "/" + ContextDirectory.CERTIFICATE);
      settings.put(SvidConfig.KEY_FILE, directory + "/" + ContextDirectory.KEY);
      settings.put(SvidConfig.BUNDLE_FILE, directory + "/" + ContextDirectory.BUNDLE);
    }
    return "# Written by 'spike init', which replaces this file. Put your own settings into " + directory + ".env.\n"
        + comment + settings.entrySet().stream().filter(setting -> !setting.getValue().isEmpty())
            .map(setting -> setting.getKey() + "=" + setting.getValue() + "\n").collect(joining());
  }

  private static Map<String, String> keeper(ClusterSpec spec, Host host) {
    return Map.of("SPIKE_KEEPER_NAME", "keeper-" + host.number(),
        "SPIKE_KEEPER_TLS_PORT", listener(host, Port.KEEPER),
        Server.KEEPER.healthVariable(), listener(host, Port.KEEPER_HEALTH),
        "SPIKE_KEEPER_SEALED_FILE", SHARD_FILE,
        Sealer.VARIABLE, spec.sealer().isKeyService() ? spec.sealer().value() : keyFile(Sealer.KEY),
        "SPIKE_KEEPER_PREVIOUS_SEALER",
        spec.sealer().isKeyService() || spec.sealerRevision().isEmpty() ? "" : keyFile(Sealer.PREVIOUS_KEY));
  }

  private static String keyFile(String name) {
    return "key-file:" + Server.KEEPER.configDirectory() + "/" + name;
  }

  private static Map<String, String> nexus(ClusterSpec spec, Host host, Set<String> bucketFiles) {
    Map<String, String> settings = new HashMap<>();
    settings.put("SPIKE_NEXUS_NODE", host.node());
    settings.put("SPIKE_NEXUS_CLUSTER", spec.group().toString());
    settings.put("SPIKE_NEXUS_MEMBERS", spec.hosts().stream()
        .map(each -> each.node() + "@" + each.name() + ":" + each.port(Port.RAFT) + "=" + each.url(Port.API))
        .collect(joining(",")));
    settings.put("SPIKE_NEXUS_KEEPER_PEERS", String.join(",", spec.urls(Port.KEEPER)));
    settings.put("SPIKE_NEXUS_DATA_DIR", Server.NEXUS.dataDirectory());
    settings.put("SPIKE_NEXUS_TLS_PORT", listener(host, Port.API));
    settings.put("SPIKE_NEXUS_VAULT_PORT", listener(host, Port.TOKEN));
    settings.put(Server.NEXUS.healthVariable(), listener(host, Port.NEXUS_HEALTH));
    settings.put("SPIKE_NEXUS_CONSOLE_URL", host.url(Port.TOKEN));
    settings.put("SPIKE_NEXUS_BACKUP_TARGET", spec.backup().target());
    settings.put("SPIKE_BACKUP_CONTINUOUS", "true");
    settings.put(BackupLocation.REGION_VARIABLE, spec.backup().region());
    BackupLocation.FILES.forEach((variable, file) -> {
      if (bucketFiles.contains(file))
        settings.put(variable, Server.NEXUS.configDirectory() + "/" + file);
    });
    if (spec.hosts().size() == 1) {
      settings.put("SPIKE_ACCEPTED_PROBLEMS", ProblemCode.NO_REDUNDANCY.wire());
    } else {
      settings.put("SPIKE_NEXUS_ZONE", host.zone());
      settings.put("SPIKE_NEXUS_KEEPER_ZONES", spec.hosts().stream().map(Host::zone).collect(joining(",")));
    }
    return settings;
  }

  private static String listener(Host host, Port port) {
    return host.listenAddress(port) + ":" + host.port(port);
  }
}
