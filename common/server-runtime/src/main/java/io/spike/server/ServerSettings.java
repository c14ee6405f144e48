package io.spike.server;

import io.spike.api.config.ConfigException;
import io.spike.api.config.Option;
import io.spike.api.config.Sources;
import io.spike.identity.Roles;
import io.spike.identity.SvidConfig;
import io.spike.identity.http.ListenAddress;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The settings shared by all servers. Immutable.
 *
 * @param svid the Workload API or the files that provide the identity
 * @param identityTimeout how long to wait for the first SVID
 * @param roles maps SPIFFE IDs to the built-in roles
 * @param logLevel the level of our own loggers, upper case
 * @param logFormat {@code text} or {@code json}
 * @param development whether {@code spike dev} started this process
 */
public record ServerSettings(SvidConfig svid, Duration identityTimeout, Roles roles, String logLevel,
    String logFormat, boolean development) {

  /** Reads them; throws with one sentence that names the flag or variable at fault. */
  public static ServerSettings read(Sources sources) throws ConfigException {
    try {
      return new ServerSettings(
          svid(sources),
          sources.duration(ServerSetting.IDENTITY_TIMEOUT),
          Roles.from(sources.byVariable()),
          sources.logLevel(ServerSetting.LOG_LEVEL),
          sources.oneOf(ServerSetting.LOG_FORMAT, List.of("text", "json")),
          sources.isTrue(ServerSetting.DEVELOPMENT));
    } catch (IllegalArgumentException e) {
      throw new ConfigException(String.valueOf(e.getMessage()));
    }
  }

  private static SvidConfig svid(Sources sources) throws ConfigException {
    SvidConfig svid = SvidConfig.from(sources.byVariable());
    String socketFlag = ServerSetting.ENDPOINT_SOCKET.flag();
    if (svid.usesFiles() && sources.nameOf(ServerSetting.ENDPOINT_SOCKET).equals(socketFlag)) {
      throw new ConfigException(socketFlag + " cannot be used with " + SvidConfig.CERT_FILE + "; remove one of them");
    }
    return svid;
  }

  /** Where to serve mTLS; a bare port binds all addresses. */
  public static InetSocketAddress address(Sources sources, Option option) throws ConfigException {
    return address(sources, option, ListenAddress.any());
  }

  /** Where to serve plain HTTP; a bare port binds loopback. Null if not set. */
  public static @Nullable InetSocketAddress plainAddress(Sources sources, Option option) throws ConfigException {
    return sources.get(option) == null ? null : address(sources, option, InetAddress.getLoopbackAddress());
  }

  private static InetSocketAddress address(Sources sources, Option option, InetAddress defaultHost)
      throws ConfigException {
    try {
      return ListenAddress.parse(sources.nameOf(option), sources.required(option), defaultHost);
    } catch (IllegalArgumentException e) {
      throw new ConfigException(String.valueOf(e.getMessage()));
    }
  }
}
