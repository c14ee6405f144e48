package io.spike.cli.login;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.spike.api.LoginOptionsAnswer;
import io.spike.api.MixUpDefense;
import io.spike.cli.command.Console;
import io.spike.cli.connection.ExternalHttp;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.identity.ExternalTls;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** An OpenID Connect provider, as a public client sees it. Redirects are not followed. */
final class OidcProvider implements AutoCloseable {

  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final long MAX_RESPONSE_BYTES = 1 << 20;

  private final HttpClient client;
  private final LoginOptionsAnswer settings;
  private final OAuthResponse metadata;

  private OidcProvider(HttpClient client, LoginOptionsAnswer settings, OAuthResponse metadata) {
    this.client = client;
    this.settings = settings;
    this.metadata = metadata;
  }

  static OidcProvider discover(LoginOptionsAnswer settings, Console console)
      throws CommandException, InterruptedException {
    URI url = secureUrl("issuer", settings.issuer().replaceFirst("/$", "") + "/.well-known/openid-configuration");
    HttpClient.Builder builder = ExternalHttp.clientFor(url, console).version(HttpClient.Version.HTTP_1_1);
    try {
      if (!settings.caBundle().isEmpty()) {
        builder.sslContext(ExternalTls.trusting(settings.caBundle()));
      } else if (url.getScheme().equals("https")) {
        builder.sslContext(ExternalTls.context(null, null, console.environment()));
      }
    } catch (IOException e) {
      throw CommandException.usage(e.getMessage() + ".");
    }
    HttpClient client = builder.build();
    try {
      OAuthResponse metadata = send(client, HttpRequest.newBuilder(url)).requireSuccess();
      if (!metadata.get("issuer").equals(settings.issuer()))
        throw providerError(
            "its issuer is '" + metadata.get("issuer") + "', but Nexus expects '" + settings.issuer() + "'");
      return new OidcProvider(client, settings, metadata);
    } catch (CommandException | InterruptedException e) {
      client.shutdownNow();
      throw e;
    }
  }

  String issuer() {
    return settings.issuer();
  }

  /** Whether the provider might relay another one's login. */
  boolean isUntrusted() {
    return settings.untrusted();
  }

  /** Whether only Nexus has the client secret. */
  boolean isConfidential() {
    return settings.confidential();
  }

  boolean supportsIssParameter() {
    return metadata.get(MixUpDefense.ISS_SUPPORTED).equals("true");
  }

  String scope() {
    return Stream.concat(Stream.of("openid"), settings.scopes().stream()).distinct().collect(Collectors.joining(" "));
  }

  boolean hasEndpoint(String endpoint) {
    return !metadata.get(endpoint).isEmpty();
  }

  /** The URL of an endpoint in the discovery document. */
  URI endpoint(String name) throws CommandException {
    return secureUrl(name, metadata.require(name));
  }

  /** Encodes the client ID and {@code parameters} for a query or a form. */
  String encodeForm(Map<String, String> parameters) {
    Map<String, String> all = new TreeMap<>(parameters);
    all.put("client_id", settings.clientId());
    return all.entrySet().stream().map(each -> each.getKey() + "=" + URLEncoder.encode(each.getValue(), UTF_8))
        .collect(Collectors.joining("&"));
  }

  /** Returns the response, also if it is an error. */
  OAuthResponse post(URI endpoint, Map<String, String> parameters) throws CommandException, InterruptedException {
    Map<String, String> form = new TreeMap<>(parameters);
    if (!settings.clientSecret().isEmpty())
      form.put("client_secret", settings.clientSecret());
    return send(client, HttpRequest.newBuilder(endpoint).header("Content-Type", "application/x-www-form-urlencoded")
        .POST(BodyPublishers.ofString(encodeForm(form))));
  }

  private static OAuthResponse send(HttpClient client, HttpRequest.Builder builder)
      throws CommandException, InterruptedException {
    HttpRequest request = builder.header("Accept", "application/json").build();
    String reason;
    try {
      // A request's own timeout would not cover the response body.
      HttpResponse<byte[]> response = client
          .sendAsync(request, BodyHandlers.limiting(BodyHandlers.ofByteArray(), MAX_RESPONSE_BYTES))
          .get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
      return OAuthResponse.fromJson(request.uri().toString(), response.statusCode(), response.body());
    } catch (ExecutionException e) {
      reason = Objects.requireNonNullElse(Objects.requireNonNullElse(e.getCause(), e).getMessage(), "cannot connect");
    } catch (TimeoutException _) {
      reason = "no response within " + TIMEOUT.toSeconds() + " s";
    }
    throw new CommandException(ExitCode.UNAVAILABLE,
        "The request to the identity provider at " + request.uri() + " failed: " + reason + ".");
  }

  /** Accepts https, and http for a literal loopback host. A name that resolves to loopback now might not later. */
  static URI secureUrl(String name, String text) throws CommandException {
    try {
      URI url = new URI(text);
      String host = url.getHost();
      if (host != null && ("https".equals(url.getScheme())
          || ("http".equals(url.getScheme()) && host.matches("localhost|127(\\.\\d{1,3}){3}|\\[::1]"))))
        return url;
    } catch (URISyntaxException _) {
      // Reported below.
    }
    throw providerError("its " + name + " '" + text + "' is not an https URL, or an http URL on loopback");
  }

  static CommandException providerError(String problem) {
    return new CommandException(ExitCode.UNAVAILABLE, "Cannot log in with the identity provider: " + problem + ".");
  }

  @Override
  public void close() {
    client.shutdownNow();
  }
}
