package io.spike.server;

import io.spike.api.config.ConfigException;
import io.spike.api.config.DnsCache;
import io.spike.api.config.ForeignAgents;
import io.spike.api.config.ForeignVariables;
import io.spike.api.config.Option;
import io.spike.api.platform.Platform;
import io.spike.api.text.Printable;
import io.spike.api.wire.ProcessOutput;
import io.spike.api.wire.StandardError;
import io.spike.identity.OwnTrustDomain;
import io.spike.identity.Role;
import io.spike.identity.Roles;
import io.spike.identity.SvidSource;
import io.spike.store.crypto.ProcessHardening;
import io.spike.store.crypto.SecretBytes;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The base of a server process: settings, logging, hardening, identity, exit codes and shutdown on SIGTERM. Subclasses
 * supply the server-specific parts.
 *
 * @param <C> the server's settings
 */
public abstract class ServerProcess<C> {

  private static final String LOGBACK_CONFIG_PROPERTY = "logback.configurationFile";
  /** EX_CONFIG, after which systemd does not restart a server. It cannot be 1, with which a crashed JVM exits. */
  private static final int EXIT_CONFIG = 78;
  private static final int EXIT_FAILED = 2;

  private final @Nullable Role role;
  private final String name;

  /** A server with this role, whose name is also the command's. */
  protected ServerProcess(Role role) {
    this.role = role;
    this.name = role.name().toLowerCase(Locale.ROOT);
  }

  /** A process that has no built-in role and holds no keys. It uses the first SVID that it gets. */
  protected ServerProcess(String name) {
    this.role = null;
    this.name = name;
  }

  /** A running server; {@code description} is its identity and address, for display. */
  public record RunningService(Runnable stop, String description) {}

  /** Reads the settings; throws with one sentence that names the flag or variable at fault. */
  protected abstract C readSettings(List<String> arguments, Map<String, String> environment) throws ConfigException;

  /** The settings that {@code --help} lists. */
  protected List<? extends Option> options() {
    return ServerSetting.withCommonSettings();
  }

  protected abstract ServerSettings commonSettings(C settings);

  /** Logs noteworthy settings before anything can fail. */
  protected abstract void logSettings(C settings, Logger log);

  /** Starts the server; this class closes {@code identity}. */
  protected abstract RunningService start(C settings, SvidSource identity, Logger log) throws IOException;

  /**
   * Serves until SIGTERM. If startup fails, prints one sentence to standard error and exits with 78 for a bad argument
   * or variable, and with 2 if a later attempt may succeed.
   */
  protected final void run(String[] arguments) {
    if (ServerHelp.isRequested(List.of(arguments))) {
      System.out.print(ServerHelp.of(name, options()));
      return;
    }
    DnsCache.limit();
    int code = serveUntilStopped(List.of(arguments), System.getenv());
    if (code != 0) {
      System.exit(code);
    }
  }

  private int serveUntilStopped(List<String> arguments, Map<String, String> environment) {
    try {
      ForeignAgents.refuse(environment);
      C settings = readSettings(arguments, environment);
      if (!Platform.CURRENT.isLinux() && !commonSettings(settings).development()) {
        throw new ConfigException("production servers need Linux, which protects their memory; "
            + "on this system, use 'spike dev' or set SPIKE_DEVELOPMENT=true");
      }
      startLogging(commonSettings(settings));
      Logger log = LoggerFactory.getLogger(getClass());
      ForeignVariables.warnings(environment).forEach(log::warn);
      ProcessHardening.forbidCoreFiles();
      Map<String, String> completed = withOwnTrustDomain(environment, commonSettings(settings), log);
      serve(completed.equals(environment) ? settings : readSettings(arguments, completed), log);
      return 0;
    } catch (ConfigException e) {
      System.err.println("spike " + name + ": " + Printable.line(String.valueOf(e.getMessage())));
      return e.getCause() instanceof IOException ? EXIT_FAILED : EXIT_CONFIG;
    } catch (IOException | UncheckedIOException | IllegalArgumentException | IllegalStateException e) {
      System.err.println("spike " + name + ": " + Printable.line(String.valueOf(e.getMessage())));
      return EXIT_FAILED;
    } catch (InterruptedException _) {
      return EXIT_FAILED;
    }
  }

  private Map<String, String> withOwnTrustDomain(Map<String, String> environment, ServerSettings common, Logger log)
      throws IOException {
    if (!OwnTrustDomain.isNeeded(common.roles(), common.svid(), role != null)) {
      return environment;
    }
    log.info("{} is not set; reading the trust domain from {}", Roles.TRUST_DOMAIN, common.svid());
    // Unlike a single fetch, this waits until the SVID is issued.
    common.svid().open(common.identityTimeout(), _ -> true).close();
    return OwnTrustDomain.addTo(environment, common.roles(), common.svid(), common.identityTimeout());
  }

  /** Must run before the first logger is created: Logback reads its configuration once. */
  private void startLogging(ServerSettings common) {
    StandardError.install();
    System.setProperty("SPIKE_SYSTEM_LOG_LEVEL", common.logLevel());
    System.setProperty("SPIKE_SYSTEM_LOG_FORMAT", common.logFormat());
    if (System.getProperty(LOGBACK_CONFIG_PROPERTY) == null) {
      System.setProperty(LOGBACK_CONFIG_PROPERTY, "io/spike/" + name + "/logback.xml");
    }
  }

  private void serve(C settings, Logger log) throws IOException, InterruptedException {
    ServerSettings common = commonSettings(settings);
    if (role != null) {
      // If memory cannot be locked, fail now instead of at the first key.
      SecretBytes.copyOf(new byte[1]).close();
    }
    logSettings(settings, log);
    log.info("loading the SVID from {}", common.svid());
    SvidSource identity = common.svid().open(common.identityTimeout(),
        id -> role == null || common.roles().has(id, role));
    if (!common.development()) {
      ProcessHardening.forbidDumping();
    }
    RunningService server;
    try {
      server = start(settings, identity, log);
    } catch (IOException | RuntimeException e) {
      identity.close();
      throw e;
    }
    CountDownLatch stopped = new CountDownLatch(1);
    Runtime.getRuntime().addShutdownHook(Thread.ofPlatform().name(name + "-stop").unstarted(() -> {
      try {
        server.stop().run();
        identity.close();
        log.info("stopped");
      } catch (RuntimeException | Error e) {
        log.error("the shutdown failed", e);
      }
      ProcessOutput.drain();
      stopped.countDown();
    }));
    log.info("ready {} {}", name, server.description());
    stopped.await();
  }
}
