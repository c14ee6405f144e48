package io.spike.cli.login;

import com.nimbusds.oauth2.sdk.ParseException;
import com.nimbusds.oauth2.sdk.TokenRequest;
import com.nimbusds.oauth2.sdk.device.DeviceAuthorizationRequest;
import com.nimbusds.oauth2.sdk.device.DeviceAuthorizationSuccessResponse;
import com.nimbusds.oauth2.sdk.device.DeviceCodeGrant;
import com.nimbusds.oauth2.sdk.pkce.CodeChallenge;
import com.nimbusds.oauth2.sdk.pkce.CodeChallengeMethod;
import com.nimbusds.oauth2.sdk.pkce.CodeVerifier;
import io.spike.cli.command.Console;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import java.net.URI;
import java.time.Duration;
import java.util.Objects;
import net.minidev.json.JSONObject;

/** Gets an ID token for {@code spike login --device} through the OAuth device authorization grant (RFC 8628). */
final class DeviceFlow {

  private static final String ENDPOINT = "device_authorization_endpoint";
  /** Both the default polling interval and its increase after {@code slow_down}. */
  private static final Duration POLL_INTERVAL_STEP = Duration.ofSeconds(5);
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
    CodeVerifier verifier = new CodeVerifier();
    DeviceAuthorizationSuccessResponse grant = parseGrant(provider.post(
        new DeviceAuthorizationRequest.Builder(provider.clientId()).endpointURI(provider.endpoint(ENDPOINT))
            .scope(provider.scope())
            .customParameter("code_challenge", CodeChallenge.compute(CodeChallengeMethod.S256, verifier).getValue())
            .customParameter("code_challenge_method", CodeChallengeMethod.S256.getValue()).build().toHTTPRequest()));
    TokenRequest poll = new TokenRequest.Builder(tokenEndpoint, provider.clientId(),
        new DeviceCodeGrant(grant.getDeviceCode())).customParameter("code_verifier", verifier.getValue()).build();
    URI page = Objects.requireNonNullElse(grant.getVerificationURIComplete(), grant.getVerificationURI());
    console.err()
        .println("To log in, open this URL on any device, and enter or confirm the code " + grant.getUserCode() + ":");
    console.err().println("  " + OidcProvider.secureUrl("verification_uri", page.toString()));

    Duration interval = grant.getInterval() > 0 ? Duration.ofSeconds(grant.getInterval()) : POLL_INTERVAL_STEP;
    Duration remaining = Duration.ofSeconds(grant.getLifetime());
    int failures = 0;
    while (remaining.compareTo(interval) >= 0) {
      sleeper.sleep(interval);
      remaining = remaining.minus(interval);
      try {
        OidcProvider.Response response = provider.post(poll.toHTTPRequest());
        switch (response.errorCode()) {
          case "authorization_pending" -> failures = 0;
          case "slow_down" -> interval = interval.plus(POLL_INTERVAL_STEP);
          case "expired_token" -> remaining = Duration.ZERO;
          default -> {
            // Only an outage is worth another poll.
            if (response.status() < 500)
              failures = MAX_FAILURES;
            return response.idToken();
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

  private static DeviceAuthorizationSuccessResponse parseGrant(OidcProvider.Response response) throws CommandException {
    JSONObject fields = response.requireSuccess();
    // The second name is Google's.
    fields.putIfAbsent("verification_uri", fields.get("verification_url"));
    try {
      return DeviceAuthorizationSuccessResponse.parse(fields);
    } catch (ParseException | IllegalArgumentException _) {
      throw OidcProvider
          .providerError(response.source() + " lacks a valid device_code, user_code, verification_uri or expires_in");
    }
  }
}
