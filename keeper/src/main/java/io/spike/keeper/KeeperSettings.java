package io.spike.keeper;

import io.spike.api.config.ConfigException;
import io.spike.api.config.Sources;
import io.spike.keeper.sealer.SealerAddress;
import io.spike.keeper.sealer.SealerSettings;
import io.spike.server.ServerSetting;
import io.spike.server.ServerSettings;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The settings of a Keeper, the server that holds one shard of the root key. Immutable.
 *
 * @param listen where the two routes are served
 * @param health where {@code GET /health} is served over plain HTTP; null to disable
 * @param encrypter {@code sealer}, if that is an external program
 * @param sealer saves shards across a power loss; null for memory only
 */
public record KeeperSettings(ServerSettings common, InetSocketAddress listen, @Nullable InetSocketAddress health,
    @Nullable Encrypter encrypter, @Nullable SealerSettings sealer) {

  private static final ServerSetting LISTEN = new ServerSetting("SPIKE_KEEPER_TLS_PORT", "--listen", ":8443");
  private static final ServerSetting HEALTH = new ServerSetting("SPIKE_KEEPER_HEALTH_PORT", "--health", null);

  /** With an external program as the sealer, or with none. */
  public KeeperSettings(ServerSettings common, InetSocketAddress listen, @Nullable InetSocketAddress health,
      @Nullable Encrypter encrypter) {
    this(common, listen, health, encrypter, encrypter == null
        ? null
        : new SealerSettings(new SealerAddress.Program(encrypter.program()), null, "", encrypter.file()));
  }

  /**
   * An external program that encrypts shards with a machine-bound key or a key service.
   *
   * @param program run as {@code PROGRAM seal FILE} and {@code PROGRAM open FILE}
   * @param file holds the ciphertext
   */
  public record Encrypter(Path program, Path file) {}

  public static final Sources.Known KNOWN = new Sources.Known(
      ServerSetting.withCommonSettings(LISTEN, HEALTH, SealerSettings.SEALER, SealerSettings.PREVIOUS,
          SealerSettings.FILE, SealerSettings.NAME),
      "SPIKE_KEEPER_", List.of());

  /**
   * Flags override the environment, which overrides the file. An error is one sentence that names the flag or variable
   * at fault.
   */
  public static KeeperSettings parse(List<String> arguments, Map<String, String> environment) throws ConfigException {
    Sources sources = Sources.of(KNOWN, arguments, environment);
    SealerSettings sealer = SealerSettings.read(sources);
    Encrypter encrypter = sealer != null && sealer.current() instanceof SealerAddress.Program(Path program)
        ? new Encrypter(program, sealer.file())
        : null;
    return new KeeperSettings(ServerSettings.read(sources), ServerSettings.address(sources, LISTEN),
        ServerSettings.plainAddress(sources, HEALTH), encrypter, sealer);
  }
}
