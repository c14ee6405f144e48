package io.spike.keeper;

import io.spike.api.config.ConfigException;
import io.spike.api.config.Option;
import io.spike.api.wire.AuditStream;
import io.spike.identity.Role;
import io.spike.identity.SvidSource;
import io.spike.server.ServerProcess;
import io.spike.server.ServerSettings;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;

/** The entry point of {@code spike keeper}, the server that holds one Shamir shard of the root key. */
public final class KeeperMain extends ServerProcess<KeeperSettings> {

  private KeeperMain() {
    super(Role.KEEPER);
  }

  /** Serves until SIGTERM, see {@link ServerProcess#run}. */
  public static void main(String[] arguments) {
    new KeeperMain().run(arguments);
  }

  @Override
  protected KeeperSettings readSettings(List<String> arguments, Map<String, String> environment)
      throws ConfigException {
    return KeeperSettings.parse(arguments, environment);
  }

  @Override
  protected List<? extends Option> options() {
    return KeeperSettings.KNOWN.options();
  }

  @Override
  protected ServerSettings commonSettings(KeeperSettings settings) {
    return settings.common();
  }

  @Override
  protected void logSettings(KeeperSettings settings, Logger log) {
    for (Role role : new Role[]{Role.KEEPER, Role.NEXUS, Role.BOOTSTRAP}) {
      log.info(settings.common().roles().description(role));
    }
  }

  @Override
  protected RunningService start(KeeperSettings settings, SvidSource identity, Logger log) throws IOException {
    AuditStream auditStream = AuditStream.toStandardOutput(true);
    KeeperServer server = KeeperServer.start(settings.listen(), settings.health(), identity,
        settings.common().roles(), auditStream, settings.sealer());
    return new RunningService(() -> {
      server.close();
      auditStream.close();
    }, identity.current().id() + " on port " + server.port());
  }
}
