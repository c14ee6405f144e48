package io.spike.keeper;

import io.spike.api.config.ConfigException;
import io.spike.api.config.Sources;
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
 * @param encrypter persists shards across a power loss; null for memory only
 */
public record KeeperSettings(ServerSettings common, InetSocketAddress listen, @Nullable InetSocketAddress health,
    @Nullable Encrypter encrypter) {

  private static final ServerSetting LISTEN = new ServerSetting("SPIKE_KEEPER_TLS_PORT", "--listen", ":8443");
  private static final ServerSetting HEALTH = new ServerSetting("SPIKE_KEEPER_HEALTH_PORT", "--health", null);

  private static final ServerSetting SEALER = new ServerSetting("SPIKE_KEEPER_SEALER", "--sealer", null);
  private static final ServerSetting SEALED_FILE = new ServerSetting("SPIKE_KEEPER_SEALED_FILE", "--sealed-file", null);

  /**
   * An external program that encrypts shards with a machine-bound key or a key service.
   *
   * @param program run as {@code PROGRAM seal FILE} and {@code PROGRAM open FILE}
   * @param file holds the ciphertext
   */
  public record Encrypter(Path program, Path file) {}

  private static @Nullable Encrypter encrypter(Sources sources) throws ConfigException {
    String program = sources.get(SEALER);
    String file = sources.get(SEALED_FILE);
    if (program == null && file == null) {
      return null;
    }
    if (program == null || file == null || !program.startsWith("/") || !file.startsWith("/")) {
      throw new ConfigException(
          SEALER.variable() + " and " + SEALED_FILE.variable()
              + " must be set together, and both must be absolute paths");
    }
    return new Encrypter(Path.of(program), Path.of(file));
  }

  public static final Sources.Known KNOWN = new Sources.Known(
      ServerSetting.withCommonSettings(LISTEN, HEALTH, SEALER, SEALED_FILE),
      "SPIKE_KEEPER_", List.of());

  /**
   * Flags override the environment, which overrides the file. An error is one sentence that names the flag or variable
   * at fault.
   */
  public static KeeperSettings parse(List<String> arguments, Map<String, String> environment) throws ConfigException {
    Sources sources = Sources.of(KNOWN, arguments, environment);
    return new KeeperSettings(ServerSettings.read(sources), ServerSettings.address(sources, LISTEN),
        ServerSettings.plainAddress(sources, HEALTH), encrypter(sources));
  }
}
