package io.spike.cli.login;

import io.spike.api.Pkce;
import io.spike.cli.command.Console;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import java.util.stream.Stream;

/** Gets an ID token for {@code spike login --device} through the OAuth device authorization grant (RFC 8628). */
final class DeviceFlow {

  private static final String ENDPOINT = "device_authorization_endpoint";
  /** Both the default polling interval and its increase after {@code slow_down}. */
  private static final Duration POLL_INTERVAL_STEP = Duration.ofSeconds(5);
  private static final Duration DEFAULT_LIFETIME = Duration.ofMinutes(10);
  private static final int MAX_FAILURES = 3;

  /** Waits between polls. */
  interface Sleeper {
    void sleep(Duration time) throws InterruptedException;
  }

  private DeviceFlow() {}

  static String idToken(OidcProvider provider, Console console, Sleeper sleeper)
      throws CommandException, InterruptedException {
    // Nothing in this grant shows which provider issued the user code.
    if (provider.isUntrusted())
      throw CommandException.usage("the device flow is disabled for a tenant's own provider, which could relay another "
          + "provider's code; omit " + Login.DEVICE
          + ". In an SSH session, forward the callback port and use --no-browser.");
    if (provider.isConfidential())
      throw CommandException
          .usage("the device flow needs a public client, and this issuer's client secret is confidential; omit "
              + Login.DEVICE + ". In an SSH session, forward the callback port and use --no-browser.");
    if (!provider.hasEndpoint(ENDPOINT))
      throw CommandException
          .usage("the identity provider does not support the device flow; omit " + Login.DEVICE + ".");
    URI tokenEndpoint = provider.endpoint("token_endpoint");
    // Keycloak applies a client's PKCE requirement to this grant too. Other providers ignore the parameters.
    String verifier = BrowserFlow.randomToken();
    OAuthResponse grant = provider
        .post(provider.endpoint(ENDPOINT),
            Map.of("scope", provider.scope(), "code_challenge", Pkce.challenge(verifier), "code_challenge_method",
                "S256"))
        .requireSuccess();
    Map<String, String> pollParameters = Map.of("grant_type", "urn:ietf:params:oauth:grant-type:device_code",
        "device_code",
        grant.require("device_code"), "code_verifier", verifier);
    // The last name is Google's.
    String uriField = Stream.of("verification_uri_complete", "verification_uri", "verification_url")
        .filter(field -> !grant.get(field).isEmpty()).findFirst().orElse("verification_uri");
    console.err().println(
        "To log in, open this URL on any device, and enter or confirm the code " + grant.require("user_code") + ":");
    console.err().println("  " + OidcProvider.secureUrl(uriField, grant.require(uriField)));

    Duration interval = seconds(grant.get("interval"), POLL_INTERVAL_STEP);
    Duration remaining = seconds(grant.get("expires_in"), DEFAULT_LIFETIME);
    int failures = 0;
    while (remaining.compareTo(interval) >= 0) {
      sleeper.sleep(interval);
      remaining = remaining.minus(interval);
      try {
        OAuthResponse response = provider.post(tokenEndpoint, pollParameters);
        switch (response.get("error")) {
          case "authorization_pending" -> failures = 0;
          case "slow_down" -> interval = interval.plus(POLL_INTERVAL_STEP);
          case "expired_token" -> remaining = Duration.ZERO;
          default -> {
            // Only an outage is worth another poll.
            if (response.status() < 500)
              failures = MAX_FAILURES;
            return response.requireSuccess().require("id_token");
          }
        }
      } catch (CommandException e) {
        if (++failures >= MAX_FAILURES)
          throw e;
        interval = interval.multipliedBy(2);
      }
    }
    throw new CommandException(ExitCode.DENIED, "The code expired; run 'spike login " + Login.DEVICE + "' again.");
  }

  private static Duration seconds(String text, Duration fallback) {
    return text.matches("[1-9][0-9]{0,8}") ? Duration.ofSeconds(Long.parseLong(text)) : fallback;
  }
}
