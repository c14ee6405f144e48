package io.spike.nexus;

import io.spike.api.config.ConfigException;
import io.spike.api.config.Option;
import io.spike.api.wire.AuditStream;
import io.spike.identity.Role;
import io.spike.identity.SvidSource;
import io.spike.nexus.config.NexusConfig;
import io.spike.nexus.tls.HandshakeProvider;
import io.spike.raft.model.Halt;
import io.spike.server.ServerProcess;
import io.spike.server.ServerSettings;
import io.spike.store.memory.MemoryBudget;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.bridge.SLF4JBridgeHandler;

/** The entry point of {@code spike nexus}, which runs one secret store server (a Nexus node) as its own process. */
public final class NexusMain extends ServerProcess<NexusConfig> {

  private static final Duration STOP_TIMEOUT = Duration.ofMinutes(1);
  /** Loading Bouncy Castle takes as much CPU as hundreds of handshakes save, and must not delay recovery. */
  private static final Duration HANDSHAKE_PROVIDER_DELAY = Duration.ofSeconds(30);

  private NexusMain() {
    super(Role.NEXUS);
  }

  /** Serves until SIGTERM, see {@link ServerProcess#run}. */
  public static void main(String[] arguments) {
    new NexusMain().run(arguments);
  }

  @Override
  protected NexusConfig readSettings(List<String> arguments, Map<String, String> environment) throws ConfigException {
    return NexusConfig.read(arguments, environment);
  }

  @Override
  protected List<? extends Option> options() {
    return NexusConfig.options();
  }

  @Override
  protected ServerSettings commonSettings(NexusConfig config) {
    return config.common();
  }

  @Override
  protected void logSettings(NexusConfig config, Logger log) {
    for (Role role : Role.values()) {
      log.info(config.roles().description(role));
    }
    if (config.isLite()) {
      log.info("serving only the cipher API (SPIKE_NEXUS_BACKEND_STORE=lite)");
    }
    if (config.isBackendUnsupported()) {
      log.warn(
          "ignoring SPIKE_NEXUS_BACKEND_STORE='{}': this node always keeps secrets encrypted in its "
              + "replicated store",
          config.backendStore());
    }
  }

  @Override
  protected RunningService start(NexusConfig config, SvidSource identity, Logger log) throws IOException {
    Optional<String> tooSmall = MemoryBudget.PROCESS.refusal();
    if (tooSmall.isPresent()) {
      throw new IOException(tooSmall.get());
    }
    MemoryBudget.PROCESS.warning().ifPresent(log::warn);
    // Ratis' Netty logs through java.util.logging.
    SLF4JBridgeHandler.removeHandlersForRootLogger();
    SLF4JBridgeHandler.install();
    AuditStream auditStream = AuditStream.toStandardOutput(config.auditResources());
    RestartingNode node = new RestartingNode(() -> NexusNode.start(config, identity, auditStream));
    HeapUsageMonitor.start(log::warn);
    installHandshakeProviderLater(log);
    return new RunningService(() -> {
      if (config.statefulSet() != null) {
        node.awaitRemoval();
        haltIfStillRunningAfter(STOP_TIMEOUT);
      }
      node.close();
      auditStream.close();
    }, config.node() + " as " + identity.current().id() + " at "
        + config.self().address() + ", data in " + config.dataDirectory());
  }

  private static void installHandshakeProviderLater(Logger log) {
    CompletableFuture.delayedExecutor(HANDSHAKE_PROVIDER_DELAY.toSeconds(), TimeUnit.SECONDS).execute(() -> {
      try {
        HandshakeProvider.install();
      } catch (RuntimeException | LinkageError e) {
        log.warn("TLS handshakes are slower, because Bouncy Castle cannot be loaded; check the bcprov jar in lib/", e);
      }
    });
  }

  /** The pod's grace period is long enough for a removal, which is too long to wait for a shutdown that hangs. */
  private static void haltIfStillRunningAfter(Duration timeout) {
    CompletableFuture.delayedExecutor(timeout.toSeconds(), TimeUnit.SECONDS).execute(
        () -> Halt.PROCESS.exit("the shutdown did not finish in " + timeout.toSeconds() + " s",
            new TimeoutException()));
  }
}
