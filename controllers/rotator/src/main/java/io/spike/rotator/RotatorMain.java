package io.spike.rotator;

import io.spike.api.config.ConfigException;
import io.spike.api.config.Option;
import io.spike.api.text.Printable;
import io.spike.client.ClientSettings;
import io.spike.client.SpikeClient;
import io.spike.identity.Role;
import io.spike.identity.SvidSource;
import io.spike.identity.http.PlainServer;
import io.spike.server.ServerProcess;
import io.spike.server.ServerSettings;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The entry point of {@code spike rotator}. */
public final class RotatorMain extends ServerProcess<RotatorSettings> {

  private RotatorMain() {
    super("rotator");
  }

  /** Runs until SIGTERM, see {@link ServerProcess#run}. */
  public static void main(String[] arguments) {
    List<String> words = List.of(arguments);
    if (words.indexOf("check") == 0) {
      System.exit(CheckCommand.run(words.subList(1, words.size()), System.getenv()));
    }
    new RotatorMain().run(arguments);
    if (words.contains("--help") || words.contains("-h")) {
      System.out.print("\n" + CheckCommand.HELP);
    }
  }

  @Override
  protected RotatorSettings readSettings(List<String> arguments, Map<String, String> environment)
      throws ConfigException {
    return RotatorSettings.parse(arguments, environment);
  }

  @Override
  protected List<? extends Option> options() {
    return RotatorSettings.KNOWN.options();
  }

  @Override
  protected ServerSettings commonSettings(RotatorSettings settings) {
    return settings.common();
  }

  @Override
  protected void logSettings(RotatorSettings settings, Logger log) {
    log.info(settings.common().roles().description(Role.NEXUS));
    log.info("targets: {}", Objects.toString(settings.targets(), "none, so only generated values are rotated"));
  }

  @Override
  protected RunningService start(RotatorSettings settings, SvidSource identity, Logger log) throws IOException {
    SpikeClient spike = SpikeClient
        .open(ClientSettings.of(settings.addresses(), identity, settings.common().roles()::isNexus));
    RotatorMetrics metrics = new RotatorMetrics(() -> identity.current().chain().getFirst().getNotAfter().toInstant());
    String id = identity.current().id().toString();
    Logger steps = LoggerFactory.getLogger(Rotator.class);
    Rotator rotator = new Rotator(spike, id, settings.targets(), settings.revokeDelay(), settings.testInterval(),
        (path, step) -> steps.debug("{}: {}", Printable.line(path), step));
    Controller controller = new Controller(spike, new Reconciler(spike, rotator, metrics, InstantSource.system()),
        metrics, settings.resyncInterval());
    InetSocketAddress health = settings.health();
    PlainServer probes = health == null
        ? null
        : PlainServer.start("health", health,
            new Probes(() -> metrics.hasListed() && identity.current().problem().isEmpty(), metrics));
    controller.start();
    return new RunningService(() -> {
      controller.close();
      if (probes != null) {
        probes.close();
      }
      spike.close();
    }, id);
  }
}
