package io.spike.server;

import io.spike.api.config.Option;
import io.spike.identity.SvidConfig;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One server setting; the constants are those shared by all servers.
 *
 * @param variable the environment variable, also its name in a file
 * @param flag including its two hyphens
 * @param fallback the default value; null if there is none
 */
public record ServerSetting(String variable, String flag, @Nullable String fallback) implements Option {

  /** Where the Workload API listens. Go SPIKE's name and default. */
  static final ServerSetting ENDPOINT_SOCKET = new ServerSetting("SPIFFE_ENDPOINT_SOCKET", "--socket",
      SvidConfig.DEFAULT_SOCKET);
  /** How long to wait for the first identity; Go SPIKE's name, its SDK's default. */
  static final ServerSetting IDENTITY_TIMEOUT = new ServerSetting("SPIKE_SPIFFE_SOURCE_TIMEOUT", "--identity-timeout",
      "30s");
  static final ServerSetting LOG_LEVEL = new ServerSetting("SPIKE_SYSTEM_LOG_LEVEL", "--log-level", "INFO");
  static final ServerSetting LOG_FORMAT = new ServerSetting("SPIKE_SYSTEM_LOG_FORMAT", "--log-format", "text");
  /** Set by {@code spike dev}. */
  static final ServerSetting DEVELOPMENT = new ServerSetting("SPIKE_DEVELOPMENT", "--development", "false");

  private static final List<ServerSetting> COMMON = List.of(ENDPOINT_SOCKET, IDENTITY_TIMEOUT, LOG_LEVEL, LOG_FORMAT,
      DEVELOPMENT,
      new ServerSetting(SvidConfig.CERT_FILE, "--svid-cert-file", null),
      new ServerSetting(SvidConfig.KEY_FILE, "--svid-key-file", null),
      new ServerSetting(SvidConfig.BUNDLE_FILE, "--svid-bundle-file", null),
      new ServerSetting(SvidConfig.FEDERATED_BUNDLES, "--svid-federated-bundles", null),
      new ServerSetting("SPIKE_TRUST_DOMAIN", "--trust-domain", null),
      trustRoot("SPIKE_TRUST_ROOT", "--trust-root"),
      trustRoot("SPIKE_TRUST_ROOT_NEXUS", "--trust-root-nexus"),
      trustRoot("SPIKE_TRUST_ROOT_KEEPER", "--trust-root-keeper"),
      trustRoot("SPIKE_TRUST_ROOT_BOOTSTRAP", "--trust-root-bootstrap"));

  /** The trust root of a role's IDs; read by {@link io.spike.identity.Roles}, which has the default. */
  public static ServerSetting trustRoot(String variable, String flag) {
    return new ServerSetting(variable, flag, null);
  }

  public static List<ServerSetting> withCommonSettings(ServerSetting... serverSpecific) {
    return Stream.concat(COMMON.stream(), Stream.of(serverSpecific)).toList();
  }
}
