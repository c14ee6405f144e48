package io.spike.cli.connection;

import io.spike.cli.command.Console;
import io.spike.cli.context.ActiveContext;
import io.spike.cli.line.CommandException;
import io.spike.client.ClientSettings;
import io.spike.client.Credentials;
import io.spike.client.SpikeClient;
import io.spike.client.TokenSource;
import io.spike.identity.HostTrust;
import io.spike.identity.Role;
import io.spike.identity.Roles;
import io.spike.identity.Tls;
import io.spike.identity.TrustBundle;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javax.net.ssl.SSLContext;

/**
 * The settings for connecting with a login token instead of a client certificate: the addresses of the nodes' token
 * listeners, and how the nodes are authenticated: by SPIFFE ID if there is a CA bundle, and otherwise by host name.
 *
 * @param anonymous the settings without a token
 */
public record TokenConnection(List<String> addresses, ClientSettings anonymous) {

  /**
   * Reads the connection from the environment of {@code active}. Trust roots that are not set default to {@code SPIKE_TRUST_DOMAIN}, then to
   * {@code SPIKE_TRUST_ROOT}, then to the trust domain that the CA bundle names.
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
      return new TokenConnection(addresses, anonymousSettings(addresses, active.console()));
    } catch (IOException | IllegalArgumentException e) {
      throw CommandException.usage(e.getMessage() + ".");
    }
  }

  private static ClientSettings anonymousSettings(List<String> addresses, Console console)
      throws CommandException, IOException {
    String serverCa = console.variable(ActiveContext.SERVER_CA);
    if (console.variable(ActiveContext.CA_BUNDLE).isEmpty())
      return ClientSettings.of(addresses, serverCa.isEmpty()
          ? HostTrust.system(console.environment())
          : HostTrust.load(console.directory().resolve(serverCa)));
    if (!serverCa.isEmpty())
      throw CommandException.usage(ActiveContext.CA_BUNDLE + " is for a token listener that presents an SVID, and "
          + ActiveContext.SERVER_CA + " for one with an ordinary certificate; unset one of them.");
    Roles roles = roles(console);
    return ClientSettings.of(addresses,
        TrustBundle.load(roles.ids(Role.NEXUS).getFirst().trustDomain(), bundleFile(console)), roles::isNexus);
  }

  static Roles roles(Console console) throws CommandException {
    Map<String, String> environment = new HashMap<>(console.environment());
    String root = console.variable(Roles.TRUST_ROOT);
    try {
      if (console.variable(Roles.TRUST_DOMAIN).isEmpty())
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
          .usage("this command needs the cluster's trust domain; set " + Roles.TRUST_DOMAIN
              + ", or log in with --trust-root.");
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
    return anonymous.withToken(tokenSource(token));
  }

  /** For requests that the Java client does not cover. */
  SSLContext sslContext() {
    return switch (anonymous.credentials()) {
      case Credentials.Token token -> anonymous.hostTrust().map(HostTrust::context)
          .orElseGet(() -> Tls.clientWithoutSvid(token.bundle(), anonymous.isNexus()));
      case Credentials.Svid _ -> throw new IllegalStateException("a token connection has no SVID");
    };
  }
}
