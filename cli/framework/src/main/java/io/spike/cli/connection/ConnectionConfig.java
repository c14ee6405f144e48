package io.spike.cli.connection;

import io.spike.cli.command.Console;
import io.spike.cli.context.DevFile;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.client.ClientSettings;
import io.spike.identity.IdentityUnavailableException;
import io.spike.identity.OwnTrustDomain;
import io.spike.identity.Role;
import io.spike.identity.Roles;
import io.spike.identity.SvidConfig;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * How a command connects with mutual TLS: the source of its SVID (SPIFFE certificate) and the cluster's addresses. In
 * order of precedence: flags, the environment, a development cluster in {@code .spike} here or in a parent directory
 * (only if no socket or SVID file is set), Go SPIKE's defaults.
 *
 * @param roles maps SPIFFE IDs to roles
 * @param addresses of the cluster's servers (Nexus nodes)
 */
public record ConnectionConfig(SvidConfig svid, Roles roles, List<URI> addresses) {

  private static final String SOCKET = "SPIFFE_ENDPOINT_SOCKET";
  private static final String DEFAULT_ADDRESS = "https://localhost:8553";
  private static final Duration OWN_DOMAIN_TIMEOUT = Duration.ofSeconds(3);

  /** Resolves the configuration; {@code addresses} are from the command line and may be empty. */
  public static ConnectionConfig of(Console console, List<String> addresses) throws CommandException {
    DevFile devCluster = SvidConfig.isSet(console.environment()) ? null : developmentCluster(console);
    if (devCluster != null) {
      console.hint("using the development cluster of process " + devCluster.pid() + " (" + SOCKET + " is not set)");
    }
    try {
      SvidConfig svid = devCluster == null
          ? SvidConfig.from(console.environment())
          : SvidConfig.workloadApi(devCluster.socket());
      return new ConnectionConfig(svid, roles(console, devCluster),
          ClientSettings.parse(addresses(console, addresses, devCluster)));
    } catch (IllegalArgumentException e) {
      throw CommandException.usage(e.getMessage() + ".");
    }
  }

  /** With nothing configured, the error would name only Go SPIKE's default socket, which most users have never seen. */
  static CommandException noIdentity(Console console, IdentityUnavailableException cause) throws CommandException {
    boolean isConfigured = SvidConfig.isSet(console.environment()) || developmentCluster(console) != null;
    return new CommandException(ExitCode.UNAVAILABLE, cause.getMessage() + (isConfigured
        ? "."
        : ", and no other identity is configured; run 'spike login', 'spike context import DIRECTORY' or 'spike dev'."
            + " If you are setting up or restoring a cluster, run 'spike init finish'."));
  }

  /** Resolves the roles without printing which cluster is used. */
  static Roles rolesFor(Console console) throws CommandException {
    try {
      return roles(console, SvidConfig.isSet(console.environment()) ? null : developmentCluster(console));
    } catch (IllegalArgumentException e) {
      throw CommandException.usage(e.getMessage() + ".");
    }
  }

  private static Roles roles(Console console, @Nullable DevFile devCluster) {
    if (devCluster != null)
      return Roles.from(withDefaultTrustDomain(console, devCluster.trustRoot()));
    Map<String, String> environment = console.environment();
    Roles configured = Roles.from(environment);
    SvidConfig svid = SvidConfig.from(environment);
    if (!SvidConfig.isSet(environment) || !OwnTrustDomain.isNeeded(configured, svid, false))
      return configured;
    try {
      return Roles.from(OwnTrustDomain.addTo(environment, configured, svid, OWN_DOMAIN_TIMEOUT));
    } catch (IdentityUnavailableException _) {
      // A command that needs the SVID waits for it, and reports this.
      return configured;
    }
  }

  private static @Nullable DevFile developmentCluster(Console console) throws CommandException {
    try {
      return DevFile.find(console.directory()).orElse(null);
    } catch (IOException e) {
      throw CommandException.usage(e.getMessage() + ".");
    }
  }

  private static List<String> addresses(Console console, List<String> flagAddresses, @Nullable DevFile devCluster) {
    List<String> explicit = explicitAddresses(console, flagAddresses);
    if (!explicit.isEmpty())
      return explicit;
    return devCluster == null ? List.of(DEFAULT_ADDRESS) : devCluster.addresses();
  }

  /** The addresses from the command line or else the environment; may be empty. */
  static List<String> explicitAddresses(Console console, List<String> flagAddresses) {
    if (!flagAddresses.isEmpty())
      return flagAddresses;
    String list = console.variable("SPIKE_ADDR");
    if (list.isEmpty())
      list = console.variable("SPIKE_NEXUS_API_URL");
    if (list.isEmpty())
      return List.of();
    List<String> addresses = new ArrayList<>();
    for (String address : list.split(",", -1)) {
      addresses.add(address.strip());
    }
    return addresses;
  }

  /** Uses the development cluster's trust domain for unset variables. */
  private static Map<String, String> withDefaultTrustDomain(Console console, String trustDomain) {
    Map<String, String> environment = new HashMap<>(console.environment());
    environment.putIfAbsent(Roles.TRUST_ROOT, trustDomain);
    for (Role role : Role.values()) {
      environment.putIfAbsent(role.variable(), trustDomain);
    }
    return environment;
  }
}
