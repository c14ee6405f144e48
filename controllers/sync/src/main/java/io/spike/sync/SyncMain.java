package io.spike.sync;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.spike.api.config.ConfigException;
import io.spike.api.config.Option;
import io.spike.client.ClientSettings;
import io.spike.client.SpikeClient;
import io.spike.identity.Role;
import io.spike.identity.SvidSource;
import io.spike.identity.http.PlainServer;
import io.spike.server.ServerProcess;
import io.spike.server.ServerSettings;
import java.io.File;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;

/** The entry point of {@code spike sync}, the controller that copies SPIKE secrets to Kubernetes Secrets. */
public final class SyncMain extends ServerProcess<SyncSettings> {

  private SyncMain() {
    super("sync");
  }

  /** Runs until SIGTERM, see {@link ServerProcess#run}. */
  public static void main(String[] arguments) {
    new SyncMain().run(arguments);
  }

  @Override
  protected SyncSettings readSettings(List<String> arguments, Map<String, String> environment) throws ConfigException {
    return SyncSettings.parse(arguments, environment);
  }

  @Override
  protected List<? extends Option> options() {
    return SyncSettings.KNOWN.options();
  }

  @Override
  protected ServerSettings commonSettings(SyncSettings settings) {
    return settings.common();
  }

  @Override
  protected void logSettings(SyncSettings settings, Logger log) {
    log.info(settings.common().roles().description(Role.NEXUS));
    log.info("cluster {}, namespaces and their tenants: {}", settings.bindings().cluster(),
        settings.bindings().tenantByNamespace());
    if (!settings.namespaceSelector().isEmpty()) {
      log.info("also the namespaces that match {}", settings.namespaceSelector());
    }
  }

  @Override
  protected RunningService start(SyncSettings settings, SvidSource identity, Logger log) throws IOException {
    KubernetesClient kubernetes = kubernetesClient();
    SpikeClient spike = SpikeClient
        .open(ClientSettings.of(settings.addresses(), identity, settings.common().roles()::isNexus));
    SyncMetrics metrics = new SyncMetrics(() -> identity.current().chain().getFirst().getNotAfter().toInstant());
    Leadership leadership = new Leadership(kubernetes, settings, metrics,
        () -> new Controller(settings, spike, kubernetes, metrics));
    InetSocketAddress health = settings.health();
    PlainServer probes = health == null
        ? null
        : PlainServer.start("health", health, new Probes(leadership, metrics, identity));
    leadership.start();
    return new RunningService(() -> {
      leadership.close();
      if (probes != null) {
        probes.close();
      }
      spike.close();
      kubernetes.close();
    }, identity.current().id() + " for " + kubernetes.getMasterUrl());
  }

  private static KubernetesClient kubernetesClient() throws IOException {
    // fabric8 skips a missing file and falls back to other sources.
    for (String file : System.getenv().getOrDefault("KUBECONFIG", "").split(File.pathSeparator, -1)) {
      if (!file.isBlank() && !Files.isReadable(Path.of(file))) {
        throw new IOException("cannot read " + file + ", which KUBECONFIG names");
      }
    }
    try {
      Config config = Config.autoConfigure(null);
      // The API server derives the name of the field manager from the user agent.
      config.setUserAgent(CopyFormat.FIELD_MANAGER);
      // The work queue and the leader election retry by themselves.
      config.setRequestRetryBackoffLimit(0);
      return new KubernetesClientBuilder().withConfig(config).build();
    } catch (RuntimeException e) {
      // The cause can quote the file, which contains credentials.
      throw new IOException("cannot load the Kubernetes configuration (" + e.getClass().getSimpleName()
          + "); check KUBECONFIG or the pod's service account");
    }
  }
}
