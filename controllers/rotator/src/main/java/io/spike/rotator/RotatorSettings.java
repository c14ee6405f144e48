package io.spike.rotator;

import io.spike.api.RotationObservation;
import io.spike.api.config.ConfigException;
import io.spike.api.config.Sources;
import io.spike.client.ClientSettings;
import io.spike.server.ServerSetting;
import io.spike.server.ServerSettings;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The settings of the rotation controller.
 *
 * @param addresses the URLs of the SPIKE nodes
 * @param targets the file of databases and programs; null to only generate values
 * @param revokeDelay how long a replaced credential keeps working before it is revoked
 * @param testInterval the time between logins with a published credential
 * @param health where probes and metrics are served; null to disable
 */
record RotatorSettings(ServerSettings common, List<String> addresses, @Nullable Path targets, Duration revokeDelay,
    Duration testInterval, Duration resyncInterval, @Nullable InetSocketAddress health) {

  private static final ServerSetting ADDRESSES = new ServerSetting("SPIKE_ADDR", "--addr", null);
  private static final ServerSetting TARGETS = new ServerSetting("SPIKE_ROTATOR_TARGETS", "--targets", null);
  private static final ServerSetting REVOKE_DELAY = new ServerSetting("SPIKE_ROTATOR_REVOKE_DELAY", "--revoke-delay",
      "10s");
  private static final ServerSetting TEST_INTERVAL = new ServerSetting("SPIKE_ROTATOR_TEST_INTERVAL", "--test-interval",
      RotationObservation.DEFAULT_INTERVAL.toMinutes() + "m");
  private static final ServerSetting RESYNC = new ServerSetting("SPIKE_ROTATOR_RESYNC_INTERVAL", "--resync-interval",
      "5m");
  private static final ServerSetting HEALTH = new ServerSetting("SPIKE_ROTATOR_HEALTH_PORT", "--health-port", null);

  /** Below the time after which a database ends the idle session. */
  private static final Duration MAX_REVOKE_DELAY = Duration.ofMinutes(2);

  static final Sources.Known KNOWN = new Sources.Known(
      ServerSetting.withCommonSettings(ADDRESSES, TARGETS, REVOKE_DELAY, TEST_INTERVAL, RESYNC, HEALTH),
      "SPIKE_ROTATOR_", List.of());

  static RotatorSettings parse(List<String> arguments, Map<String, String> environment) throws ConfigException {
    Sources sources = Sources.of(KNOWN, arguments, environment);
    List<String> addresses = Stream.of(sources.required(ADDRESSES).split(",", -1)).map(String::strip).toList();
    try {
      ClientSettings.parse(addresses);
    } catch (IllegalArgumentException e) {
      throw new ConfigException(sources.nameOf(ADDRESSES) + ": " + e.getMessage());
    }
    String file = sources.get(TARGETS);
    Path targets = file == null ? null : Path.of(file);
    if (targets != null) {
      TargetsFile.read(targets);
    }
    Duration revokeDelay = sources.duration(REVOKE_DELAY);
    if (revokeDelay.compareTo(MAX_REVOKE_DELAY) > 0) {
      throw new ConfigException(sources.nameOf(REVOKE_DELAY) + " must be at most 2m");
    }
    Duration testInterval = sources.duration(TEST_INTERVAL);
    if (testInterval.toSeconds() < 1 || testInterval.compareTo(RotationObservation.MAX_INTERVAL) > 0) {
      throw new ConfigException(sources.nameOf(TEST_INTERVAL) + " must be 1s to 24h");
    }
    Duration resyncInterval = sources.duration(RESYNC);
    if (resyncInterval.toSeconds() < 1) {
      throw new ConfigException(sources.nameOf(RESYNC) + " must be at least 1s");
    }
    return new RotatorSettings(ServerSettings.read(sources), addresses, targets, revokeDelay, testInterval,
        resyncInterval,
        ServerSettings.plainAddress(sources, HEALTH));
  }
}
