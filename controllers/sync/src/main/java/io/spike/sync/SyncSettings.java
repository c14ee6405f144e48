package io.spike.sync;

import io.spike.api.config.ConfigException;
import io.spike.api.config.Sources;
import io.spike.api.kubernetes.KubernetesNames;
import io.spike.client.ClientSettings;
import io.spike.server.ServerSetting;
import io.spike.server.ServerSettings;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The settings of the controller that copies SPIKE secrets to Kubernetes Secrets.
 *
 * @param addresses the URLs of the SPIKE nodes
 * @param namespaceSelector selects more namespaces, which their labels bind; empty for none
 * @param takeoverDelay how long another installation has to show that it still manages a Secret
 * @param rollout whether to restart opted-in workloads when their Secret changes
 * @param health where probes and metrics are served; null to disable
 * @param namespace of the Lease
 * @param lease the name of the Lease used for leader election
 * @param identity this replica's name in the Lease
 */
record SyncSettings(ServerSettings common, List<String> addresses, NamespaceBindings bindings, String namespaceSelector,
    Duration takeoverDelay, boolean rollout,
    MetadataAllowlist metadataKeys, Duration resyncInterval,
    @Nullable InetSocketAddress health, String namespace, String lease, String identity) {

  private static final ServerSetting ADDRESSES = new ServerSetting("SPIKE_ADDR", "--addr", null);
  private static final ServerSetting CLUSTER = new ServerSetting("SPIKE_SYNC_CLUSTER", "--cluster", null);
  private static final ServerSetting BINDINGS = new ServerSetting("SPIKE_SYNC_BINDINGS", "--bindings", null);
  private static final ServerSetting SELECTOR = new ServerSetting("SPIKE_SYNC_NAMESPACE_SELECTOR",
      "--namespace-selector", null);
  private static final ServerSetting TAKEOVER_DELAY = new ServerSetting("SPIKE_SYNC_TAKEOVER_DELAY", "--takeover-delay",
      "1m");
  private static final ServerSetting ROLLOUT = new ServerSetting("SPIKE_SYNC_ROLLOUT", "--rollout", "false");
  private static final ServerSetting METADATA_KEYS = new ServerSetting("SPIKE_SYNC_METADATA_KEYS", "--metadata-keys",
      "app,app.kubernetes.io/*");
  private static final ServerSetting RESYNC = new ServerSetting("SPIKE_SYNC_RESYNC_INTERVAL", "--resync-interval",
      "1m");
  private static final ServerSetting HEALTH = new ServerSetting("SPIKE_SYNC_HEALTH_PORT", "--health-port", null);
  private static final ServerSetting NAMESPACE = new ServerSetting("SPIKE_SYNC_NAMESPACE", "--namespace", null);
  private static final ServerSetting LEASE = new ServerSetting("SPIKE_SYNC_LEASE", "--lease", "spike-sync");
  private static final ServerSetting IDENTITY = new ServerSetting("SPIKE_SYNC_IDENTITY", "--identity", null);

  static final Sources.Known KNOWN = new Sources.Known(
      ServerSetting.withCommonSettings(ADDRESSES, CLUSTER, BINDINGS, SELECTOR, TAKEOVER_DELAY, ROLLOUT, METADATA_KEYS,
          RESYNC, HEALTH, NAMESPACE,
          LEASE,
          IDENTITY),
      "SPIKE_SYNC_", List.of());

  static SyncSettings parse(List<String> arguments, Map<String, String> environment) throws ConfigException {
    Sources sources = Sources.of(KNOWN, arguments, environment);
    String identity = sources.get(IDENTITY);
    String selector = Objects.requireNonNullElse(sources.get(SELECTOR), "").strip();
    SyncSettings settings = new SyncSettings(ServerSettings.read(sources), addresses(sources),
        bindings(sources, selector),
        selector, atLeastOneSecond(sources, TAKEOVER_DELAY),
        sources.isTrue(ROLLOUT), metadataKeys(sources),
        atLeastOneSecond(sources, RESYNC), ServerSettings.plainAddress(sources, HEALTH),
        requireValid(sources, NAMESPACE, KubernetesNames::isDnsLabel, "a namespace name"),
        requireValid(sources, LEASE, KubernetesNames::isSubdomain, "a Lease name"),
        identity == null ? UUID.randomUUID().toString() : identity);
    // Never fall back to ~/.kube/config: its current context may be any cluster.
    if (Stream.of("KUBERNETES_SERVICE_HOST", "KUBECONFIG")
        .allMatch(name -> environment.getOrDefault(name, "").isBlank())) {
      throw new ConfigException("no Kubernetes cluster is configured; run in a pod, or set KUBECONFIG");
    }
    return settings;
  }

  private static List<String> addresses(Sources sources) throws ConfigException {
    List<String> addresses = Stream.of(sources.required(ADDRESSES).split(",", -1)).map(String::strip).toList();
    try {
      ClientSettings.parse(addresses);
      return addresses;
    } catch (IllegalArgumentException e) {
      throw new ConfigException(sources.nameOf(ADDRESSES) + ": " + e.getMessage());
    }
  }

  private static NamespaceBindings bindings(Sources sources, String selector) throws ConfigException {
    String cluster = requireValid(sources, CLUSTER, name -> !name.contains("/"), "one path segment");
    String pairs = sources.get(BINDINGS);
    if (pairs == null) {
      if (selector.isEmpty()) {
        throw new ConfigException(sources.nameOf(BINDINGS) + " or " + sources.nameOf(SELECTOR) + " must be set");
      }
      return NamespaceBindings.none(cluster);
    }
    try {
      return NamespaceBindings.parse(cluster, pairs);
    } catch (IllegalArgumentException e) {
      throw new ConfigException(sources.nameOf(BINDINGS) + ": " + e.getMessage());
    }
  }

  private static MetadataAllowlist metadataKeys(Sources sources) throws ConfigException {
    try {
      return MetadataAllowlist.parse(sources.required(METADATA_KEYS));
    } catch (IllegalArgumentException e) {
      throw new ConfigException(sources.nameOf(METADATA_KEYS) + ": " + e.getMessage());
    }
  }

  private static Duration atLeastOneSecond(Sources sources, ServerSetting setting) throws ConfigException {
    Duration interval = sources.duration(setting);
    if (interval.toSeconds() < 1) {
      throw new ConfigException(sources.nameOf(setting) + " must be at least 1s");
    }
    return interval;
  }

  private static String requireValid(Sources sources, ServerSetting setting, Predicate<String> isValid, String expected)
      throws ConfigException {
    String value = sources.required(setting);
    if (!isValid.test(value)) {
      throw new ConfigException(sources.nameOf(setting) + " is '" + value + "', which is not " + expected);
    }
    return value;
  }
}
