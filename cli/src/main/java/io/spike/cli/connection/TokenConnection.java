package io.spike.cli.connection;

import io.spike.cli.command.Console;
import io.spike.cli.context.ActiveContext;
import io.spike.cli.line.CommandException;
import io.spike.client.ClientSettings;
import io.spike.client.SpikeClient;
import io.spike.client.TokenSource;
import io.spike.identity.Role;
import io.spike.identity.Roles;
import io.spike.identity.TrustBundle;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The settings for connecting with a login token instead of a client certificate: the addresses of the nodes' token
 * listeners, and the CA bundle and SPIFFE IDs by which the nodes are authenticated.
 */
public record TokenConnection(List<String> addresses, TrustBundle bundle, Roles roles) {

  /**
   * Reads the connection from the environment of {@code active}. Trust roots that are not set default to {@code SPIKE_TRUST_ROOT}, then
   * to the trust domain that the CA bundle names.
   *
   * @param flagAddresses the values of {@code --addr}
   */
  public static TokenConnection of(ActiveContext active, List<String> flagAddresses) throws CommandException {
    List<String> addresses = ConnectionConfig.explicitAddresses(active.console(), flagAddresses);
    if (addresses.isEmpty())
      throw CommandException
          .usage(ActiveContext.TOKEN + " is set, but there is no address; set SPIKE_ADDR to the token listener.");
    try {
      var _ = ClientSettings.parse(addresses);
      Roles roles = roles(active.console());
      return new TokenConnection(addresses,
          TrustBundle.load(roles.ids(Role.NEXUS).getFirst().trustDomain(), bundleFile(active.console())), roles);
    } catch (IOException | IllegalArgumentException e) {
      throw CommandException.usage(e.getMessage() + ".");
    }
  }

  static Roles roles(Console console) throws CommandException {
    Map<String, String> environment = new HashMap<>(console.environment());
    String root = console.variable(Roles.TRUST_ROOT);
    try {
      ActiveContext.setDefaultTrustRoots(environment,
          root.isEmpty() ? TrustBundle.trustDomainOf(bundleFile(console)).orElse("") : root);
      return Roles.from(environment);
    } catch (IOException | IllegalArgumentException e) {
      throw CommandException.usage(e.getMessage() + ".");
    }
  }

  private static Path bundleFile(Console console) throws CommandException {
    String name = console.variable(ActiveContext.CA_BUNDLE);
    if (name.isEmpty())
      throw CommandException
          .usage(ActiveContext.TOKEN + " is set, but there is no CA bundle; set " + ActiveContext.CA_BUNDLE
              + " to a PEM file with the CA certificates of the cluster's trust domain.");
    return console.directory().resolve(name);
  }

  /** Validates a token from the environment or the token file. */
  static TokenSource tokenSource(String token) throws CommandException {
    try {
      return TokenSource.of(token);
    } catch (IllegalArgumentException e) {
      throw CommandException.usage(e.getMessage() + "; check " + ActiveContext.TOKEN + ", or run 'spike login'.");
    }
  }

  /** Opens a client for a short command; {@code token} is empty for logging in. */
  public SpikeClient open(String token) throws CommandException {
    return SpikeClient.open(settings(token).withOneShot());
  }

  ClientSettings settings(String token) throws CommandException {
    return ClientSettings.of(addresses, bundle, roles::isNexus).withToken(tokenSource(token));
  }
}
